package io.quorate.protocol.snapshot;

/// The layout and constants of a snapshot.
///
/// ```
/// file      int magic, int version, long database              the database is -1 and never checked
/// both      int sessions, { long session, int timeoutMillis }...
///           int lists, { long index, vector<ACL> }...
///           { ustring path, buffer data, long index, stat }...  the root first, its path empty
///           ustring "/"
/// stream    ustring "BenWasHere"
/// file      seal
///           [ long zxid, int version, long digest, seal ]
///           [ long last zxid, seal ]
///
/// seal      long Adler-32 of everything before it, ustring "/"
/// ```
///
/// ZooKeeper before 3.6 stops after the first seal, and before 3.9 after the second. Each section can also be
/// disabled. The third int after a seal identifies the section: it is either the version of a digest, which is
/// never 0, or the upper half of an Adler-32, which is always 0.
final class SnapshotFormat {
    static final int MAGIC = 0x5A4B534E;
    static final int VERSION = 2;
    static final long DATABASE = -1;
    static final int HEADER_BYTES = 16;

    static final int SESSION_BYTES = 12;
    static final String SEAL_MARK = "/";
    static final int SEAL_BYTES = 13;
    static final String END_OF_ZNODES = "/";
    static final String SIGNATURE = "BenWasHere";

    /// The ACL index of znodes that have no ACL. It is not in the table.
    static final long NO_ACL_INDEX = -1;

    static final long FIRST_ACL_INDEX = 1;

    private SnapshotFormat() {}
}
