package io.quorate.acceptance.differential;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;

/// Variants of the handshake with which a client resumes its session.
enum Handshake {
    PLAIN,
    WITHOUT_READ_ONLY_FLAG,
    READ_ONLY_ALLOWED,
    MAX_TIMEOUT,
    OF_ANOTHER_VERSION,
    WITH_A_WRONG_PASSWORD,
    WITH_A_SHORT_PASSWORD,
    WITH_A_LONG_PASSWORD,
    UNKNOWN_SESSION,
    FUTURE_ZXID;

    private static final int USUAL_TIMEOUT_MILLIS = 60_000;
    private static final SessionId UNKNOWN = new SessionId(0x0166_0000_0000_4711L);

    ConnectRequest request(SessionId session, byte[] password, long seen) {
        return new ConnectRequest(
                this == OF_ANOTHER_VERSION ? 7 : 0,
                new Zxid(this == FUTURE_ZXID ? Long.MAX_VALUE : seen),
                this == MAX_TIMEOUT ? Integer.MAX_VALUE : USUAL_TIMEOUT_MILLIS,
                this == UNKNOWN_SESSION ? UNKNOWN : session,
                shown(password),
                this != WITHOUT_READ_ONLY_FLAG,
                this == READ_ONLY_ALLOWED);
    }

    private byte[] shown(byte[] password) {
        return switch (this) {
            case WITH_A_WRONG_PASSWORD -> new byte[password.length];
            case WITH_A_SHORT_PASSWORD -> new byte[3];
            case WITH_A_LONG_PASSWORD -> java.util.Arrays.copyOf(password, password.length + 1);
            case UNKNOWN_SESSION -> UNKNOWN.password();
            default -> password;
        };
    }
}
