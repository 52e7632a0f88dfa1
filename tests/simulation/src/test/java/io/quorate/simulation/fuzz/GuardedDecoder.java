package io.quorate.simulation.fuzz;

import com.sun.management.ThreadMXBean;
import io.quorate.protocol.MalformedException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// Runs a decoder, and checks which exceptions it throws and how much it allocates.
final class GuardedDecoder {
    /// The allocation allowed for any input: an exception with its stack trace and message, and fixed-size
    /// buffers.
    static final long CONSTANT_BYTES = 64 * 1024;

    /// The allocation allowed per input byte. Vectors expand the most: an empty string of four bytes becomes a
    /// reference, a short string of five bytes becomes a `String` with its array, and a list copies its
    /// references.
    static final long BYTES_PER_BYTE = 64;

    /// A factor for the allocation limits. Jazzer allocates memory when it instruments string comparisons.
    private static final long SLACK = Long.getLong("quorate.fuzz.slack", 1);

    /// Measure several times, because the first run also allocates for class loading and lambda linking.
    private static final int MEASUREMENTS = 4;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private GuardedDecoder() {}

    /// Returns the decoded value, or null if the decoder throws a {@link MalformedException}. Other exceptions
    /// propagate. May decode several times.
    static <T> @Nullable T decodeOrNull(byte[] input, Callable<T> decoding) throws Exception {
        return decodeWithin(CONSTANT_BYTES + BYTES_PER_BYTE * input.length, MalformedException.class, decoding);
    }

    /// Like {@link #decodeOrNull}, with another allocation limit and another documented exception.
    static <T> @Nullable T decodeWithin(long allowedBytes, Class<? extends Exception> documented, Callable<T> decoding)
            throws Exception {
        long minBytes = Long.MAX_VALUE;
        for (int i = 0; i < MEASUREMENTS; i++) {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            T read = read(documented, decoding);
            minBytes = Math.min(minBytes, THREADS.getCurrentThreadAllocatedBytes() - before);
            if (minBytes <= SLACK * allowedBytes) {
                return read;
            }
        }
        throw new AssertionError(minBytes + " bytes were allocated, at most " + SLACK * allowedBytes + " are allowed");
    }

    private static <T> @Nullable T read(Class<? extends Exception> documented, Callable<T> decoding) throws Exception {
        try {
            return decoding.call();
        } catch (Exception e) {
            if (!documented.isInstance(e)) {
                throw e;
            }
            String message = e.getMessage();
            if (message == null || message.isBlank()) {
                throw new AssertionError("rejected without a message", e);
            }
            return null;
        }
    }
}
