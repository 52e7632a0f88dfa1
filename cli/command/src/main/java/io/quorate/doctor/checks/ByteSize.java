package io.quorate.doctor.checks;

/// Formats sizes in bytes.
public final class ByteSize {
    /// The default of the start scripts.
    public static final long DEFAULT_HEAP_BYTES = 1000L << 20;

    private ByteSize() {}

    public static String text(long bytes) {
        if (bytes < 10 << 10) {
            return bytes + " bytes";
        }
        if (bytes < 10 << 20) {
            return (bytes >> 10) + " KB";
        }
        if (bytes < 10L << 30) {
            return (bytes >> 20) + " MB";
        }
        return (bytes >> 30) + " GB";
    }
}
