package io.quorate.storage;

import io.quorate.protocol.snapshot.SnapshotEncoder.Sections;

/// How snapshots are written, under the name that the type had in 0.1.0. It exists for programs that construct a
/// `ServerConfig.Storage` with it; new code uses `io.quorate.storage.snapshot.SnapshotForm`.
public record SnapshotForm(Compression compression, Sections sections) {
    /// ZooKeeper's default.
    public static final SnapshotForm PLAIN = new SnapshotForm(Compression.NONE, Sections.ALL);

    /// Has the same constants as the `Compression` of the newer type.
    public enum Compression {
        NONE,
        GZIP,
        SNAPPY
    }
}
