package io.quorate.replica;

/// Why this server closes a client connection. Only some reasons are sent to the client; operators find the
/// others in the log and in the metrics.
public enum DisconnectReason {
    /// The client closed its session and was sent the reply.
    CLOSED_BY_CLIENT,
    /// The session expired or was closed from elsewhere.
    SESSION_ENDED,
    /// The client tried to resume a session that no longer exists, or sent a wrong password. It was sent a rejection.
    SESSION_REFUSED,
    /// The session was resumed on a newer connection to this server.
    SESSION_RESUMED,
    /// The session has moved to another server.
    SESSION_MOVED,
    /// There is no quorum, or this server is not part of it.
    NOT_SERVING,
    /// There is no leader, and the client or its session does not allow read-only mode.
    READ_ONLY,
    /// The client has seen a newer zxid than this server has.
    CLIENT_AHEAD,
    /// The opcode is unknown or not allowed for clients. The client was sent an error.
    UNKNOWN_OPERATION,
    /// The credentials are invalid. The client was sent an error, unless they could not be decoded.
    AUTH_FAILED,
    /// Authentication is required, and the client has not authenticated. It was sent an error.
    AUTH_MISSING,
    /// An operator has refused the client, or moves it to another server.
    OPERATOR,
    /// The client asked for an ensemble with a different name.
    WRONG_ENSEMBLE,
    /// The memory limit leaves no room for the client's new session, watches or credentials.
    MEMORY
}
