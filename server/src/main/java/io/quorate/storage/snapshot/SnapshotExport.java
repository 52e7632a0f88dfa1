package io.quorate.storage.snapshot;

import java.io.InputStream;

/// An open snapshot file for download. It remains readable even if the file is purged.
///
/// @param name the file name
/// @param content the caller must close it
public record SnapshotExport(String name, long sizeBytes, InputStream content) {}
