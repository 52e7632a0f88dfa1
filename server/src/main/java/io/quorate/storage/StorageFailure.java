package io.quorate.storage;

import java.nio.file.AccessDeniedException;

/// The disk failed, or its data is unusable. The message is one sentence for the operator.
///
/// The caller must end the process with {@link #exitCode()}: after a failed write or sync, only recovery can
/// determine what is durable. A failed background snapshot or purge is not fatal, as no acknowledged write
/// depends on it.
public final class StorageFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final String NEEDS_PERMISSION =
            "; the server's user must be able to read and write it: use chown or chmod";

    /// The cause, with ZooKeeper's exit code for it.
    public enum Kind {
        LOG(1),
        UNUSABLE_DATA(1),
        /// An intact record is longer than `jute.maxbuffer` allows.
        OVERSIZED_RECORD(1),
        /// The disk cannot return the content of a file.
        READ_ERROR(3),
        DIRECTORY(3),
        SNAPSHOT(10),
        TRUNCATION(13);

        private final int exitCode;

        Kind(int exitCode) {
            this.exitCode = exitCode;
        }
    }

    private final Kind kind;

    public StorageFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public StorageFailure(Kind kind, String message, Throwable cause) {
        super(message + ": " + cause + (cause instanceof AccessDeniedException ? NEEDS_PERMISSION : ""), cause);
        this.kind = kind;
    }

    /// A failure of the kind {@link Kind#UNUSABLE_DATA}.
    public static StorageFailure unusable(String message) {
        return new StorageFailure(Kind.UNUSABLE_DATA, message);
    }

    public Kind kind() {
        return kind;
    }

    /// Whether files have lost their content, so that only another copy helps.
    public boolean isDamage() {
        return kind == Kind.UNUSABLE_DATA || kind == Kind.READ_ERROR;
    }

    public int exitCode() {
        return kind.exitCode;
    }
}
