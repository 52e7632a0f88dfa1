package io.quorate.replica;

/// Which client operations a server reports for the audit log.
public enum Audit {
    NOTHING,
    /// Writes, including failed ones.
    CHANGES,
    /// Writes and reads.
    READS_AS_WELL
}
