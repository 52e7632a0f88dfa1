package io.quorate.runtime.lifecycle;

/// Why a server cannot start or continue, apart from storage failures. The exit codes are ZooKeeper's.
public enum FailureKind {
    UNEXPECTED(1),
    INVALID_CONFIGURATION(2),
    SNAPSHOT(10),
    QUORUM_PORT(14);

    private final int exitCode;

    FailureKind(int exitCode) {
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
