package io.quorate.protocol.client;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;

/// The first frame that a client sends.
///
/// @param hasReadOnlyFlag whether the trailing flag was sent. Clients older than 3.4 omit it, and the reply
///     must then omit it too
public record ConnectRequest(
        int protocolVersion,
        Zxid lastZxidSeen,
        int timeoutMillis,
        SessionId session,
        byte[] password,
        boolean hasReadOnlyFlag,
        boolean readOnly) {}
