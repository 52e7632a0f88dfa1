package io.quorate.migrate;

/// The migration stops at an unexpected state. The message is for the user.
final class MigrationAborted extends Exception {
    private static final long serialVersionUID = 1;

    MigrationAborted(String sentences) {
        super(sentences);
    }
}
