package io.quorate.protocol.client;

import io.quorate.model.SessionId;

/// The reply to a {@link ConnectRequest}. A timeout of 0 means that the session has expired or was rejected.
public record ConnectResponse(
        int timeoutMillis, SessionId session, byte[] password, boolean hasReadOnlyFlag, boolean readOnly) {
    public static ConnectResponse rejected(boolean hasReadOnlyFlag, boolean readOnly) {
        return new ConnectResponse(0, SessionId.NONE, new byte[16], hasReadOnlyFlag, readOnly);
    }
}
