package io.quorate.migrate;

/// The migration stops at an unexpected state. The message is for the user.
final class MigrationAborted extends Exception {
    MigrationAborted(String sentences) {
        super(sentences);
    }
}
