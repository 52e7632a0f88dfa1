package io.quorate.storage.snapshot;

import io.quorate.protocol.snapshot.SnapshotEncoder.Sections;

/// The format in which snapshots are written. Existing files are recognized by name and content.
///
/// @param compression `zookeeper.snapshot.compression.method`
/// @param sections the sections after the znodes (`zookeeper.digest.enabled`,
///     `zookeeper.serializeLastProcessedZxid.enabled`)
public record SnapshotForm(Compression compression, Sections sections) {
    /// ZooKeeper's default.
    public static final SnapshotForm PLAIN = new SnapshotForm(Compression.NONE, Sections.ALL);

    /// Identified by the suffix of the file name.
    public enum Compression {
        NONE(""),
        GZIP(".gz"),
        SNAPPY(".snappy");

        private final String suffix;

        Compression(String suffix) {
            this.suffix = suffix;
        }

        public String suffix() {
            return suffix;
        }

        public static Compression of(String name) {
            return name.endsWith(GZIP.suffix) ? GZIP : name.endsWith(SNAPPY.suffix) ? SNAPPY : NONE;
        }
    }
}
