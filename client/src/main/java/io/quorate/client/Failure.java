package io.quorate.client;

import org.jspecify.annotations.Nullable;

/// Why a call failed: errors of servers, and those of the client itself. `label` is the name in ZooKeeper's own
/// client.
public enum Failure {
    SYSTEM_ERROR(-1, "SystemError"),
    RUNTIME_INCONSISTENCY(-2, "RuntimeInconsistency"),
    DATA_INCONSISTENCY(-3, "DataInconsistency"),
    CONNECTION_LOSS(-4, "ConnectionLoss"),
    MARSHALLING_ERROR(-5, "MarshallingError"),
    UNIMPLEMENTED(-6, "Unimplemented"),
    OPERATION_TIMEOUT(-7, "OperationTimeout"),
    /// Also the reply to a write or a watch for which the memory limit of the servers leaves no room.
    BAD_ARGUMENTS(-8, "BadArguments"),
    NEW_CONFIG_NO_QUORUM(-13, "NewConfigNoQuorum"),
    RECONFIG_IN_PROGRESS(-14, "ReconfigInProgress"),
    NO_NODE(-101, "NoNode"),
    NO_AUTH(-102, "NoAuth"),
    BAD_VERSION(-103, "BadVersion"),
    NO_CHILDREN_FOR_EPHEMERALS(-108, "NoChildrenForEphemerals"),
    NODE_EXISTS(-110, "NodeExists"),
    NOT_EMPTY(-111, "Directory not empty"),
    SESSION_EXPIRED(-112, "Session expired"),
    INVALID_CALLBACK(-113, "Invalid callback"),
    INVALID_ACL(-114, "InvalidACL"),
    AUTH_FAILED(-115, "AuthFailed"),
    SESSION_MOVED(-118, "Session moved"),
    NOT_READ_ONLY(-119, "Not a read-only call"),
    EPHEMERAL_ON_LOCAL_SESSION(-120, "Ephemeral node on local session"),
    NO_WATCHER(-121, "No such watcher"),
    REQUEST_TIMEOUT(-122, "RequestTimeout"),
    RECONFIG_DISABLED(-123, "Reconfig is disabled"),
    SESSION_CLOSED_REQUIRE_AUTH(-124, "Session closed because client failed to authenticate"),
    QUOTA_EXCEEDED(-125, "Quota has exceeded"),
    THROTTLED_OP(-127, "Op throttled due to high load");

    private final int code;
    private final String label;

    Failure(int code, String label) {
        this.code = code;
        this.label = label;
    }

    public int code() {
        return code;
    }

    public String label() {
        return label;
    }

    /// Null for an unknown code, perhaps of a newer server.
    public static @Nullable Failure of(int code) {
        for (Failure failure : values()) {
            if (failure.code == code) {
                return failure;
            }
        }
        return null;
    }
}
