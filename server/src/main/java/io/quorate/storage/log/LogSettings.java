package io.quorate.storage.log;

/// The part of `StorageSettings` that the log needs.
public interface LogSettings {
    long preallocBytes();

    long logSizeLimitBytes();

    boolean forceSync();

    int maxRecordBytes();
}
