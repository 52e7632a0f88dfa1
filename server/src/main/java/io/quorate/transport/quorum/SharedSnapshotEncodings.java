package io.quorate.transport.quorum;

import io.quorate.protocol.snapshot.SnapshotEncoder;
import io.quorate.protocol.snapshot.SnapshotSource;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Lets learners that receive the same tree at the same time share one encoding. The fastest reader encodes the
/// next chunk and queues it for the others. A reader that falls too far behind continues with its own encoder,
/// so a slow learner costs the others little time and bounded memory.
public final class SharedSnapshotEncodings {
    private static final int WINDOW_BYTES =
            (int) Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 32);

    /// The total wait for slow readers, per encoding. Even learners of equal speed drift apart at each GC pause.
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final int windowBytes;
    private final long maxWaitNanos;

    /// The newest encoding of each tree.
    private final Map<SnapshotSource, Encoding> encodings = Collections.synchronizedMap(new IdentityHashMap<>());

    public SharedSnapshotEncodings() {
        this(WINDOW_BYTES, MAX_WAIT_NANOS);
    }

    SharedSnapshotEncodings(int windowBytes, long maxWaitNanos) {
        this.windowBytes = windowBytes;
        this.maxWaitNanos = maxWaitNanos;
    }

    /// Thread-safe; may block.
    Encoding.Reader open(SnapshotSource source) {
        while (true) {
            Encoding encoding = encodings.computeIfAbsent(source, Encoding::new);
            Encoding.Reader reader = encoding.join();
            if (reader != null) {
                return reader;
            }
            encodings.remove(source, encoding);
        }
    }

    final class Encoding {
        private final SnapshotSource source;
        private final SnapshotEncoder encoder;
        private final List<Reader> readers = new ArrayList<>();

        /// The first chunks, for readers that join later. Cleared once they exceed the window.
        private final List<byte[]> firstChunks = new ArrayList<>();

        private long encodedBytes;
        private long waitedNanos;

        private Encoding(SnapshotSource source) {
            this.source = source;
            encoder = SnapshotEncoder.forStream(source);
        }

        /// Returns null if the first chunks are no longer available.
        private synchronized @Nullable Reader join() {
            if (encodedBytes > windowBytes) {
                return null;
            }
            var reader = new Reader();
            reader.queue.addAll(firstChunks);
            readers.add(reader);
            return reader;
        }

        private synchronized void leave(Reader reader) {
            readers.remove(reader);
            if (readers.isEmpty()) {
                encodings.remove(source, this);
            }
            notifyAll();
        }

        /// Returns null at the end, or when a reader that was left behind has drained its queue.
        private synchronized byte @Nullable [] next(Reader reader) throws InterruptedException {
            while (reader.queue.isEmpty() && !reader.leftBehind && encoder.hasNext()) {
                if (waitedNanos < maxWaitNanos && readers.stream().anyMatch(this::lags)) {
                    long began = System.nanoTime();
                    TimeUnit.NANOSECONDS.timedWait(this, maxWaitNanos - waitedNanos);
                    waitedNanos += System.nanoTime() - began;
                } else {
                    encode();
                }
            }
            byte[] chunk = reader.queue.poll();
            reader.takenBytes += chunk == null ? 0 : chunk.length;
            notifyAll();
            return chunk;
        }

        private boolean lags(Reader reader) {
            return encodedBytes - reader.takenBytes > windowBytes;
        }

        private void encode() {
            readers.forEach(reader -> reader.leftBehind = lags(reader));
            readers.removeIf(reader -> reader.leftBehind);
            byte[] chunk = encoder.next();
            readers.forEach(reader -> reader.queue.add(chunk));
            encodedBytes += chunk.length;
            firstChunks.add(chunk);
            if (encodedBytes > windowBytes) {
                firstChunks.clear();
            }
        }

        /// Not thread-safe.
        final class Reader {
            private final Deque<byte[]> queue = new ArrayDeque<>();
            private long takenBytes;
            private boolean leftBehind;
            private @Nullable SnapshotEncoder ownEncoder;

            /// The next chunk, which must not be modified; null after the last one.
            byte @Nullable [] next() throws InterruptedIOException {
                if (ownEncoder == null) {
                    byte[] shared = nextShared();
                    if (shared != null || !leftBehind) {
                        return shared;
                    }
                    ownEncoder = SnapshotEncoder.forStream(source);
                    // The same tree gives the same chunks.
                    for (long skipped = 0; skipped < takenBytes; ) {
                        skipped += ownEncoder.nextInPlace().size();
                    }
                }
                return ownEncoder.hasNext() ? ownEncoder.next() : null;
            }

            private byte @Nullable [] nextShared() throws InterruptedIOException {
                try {
                    return Encoding.this.next(this);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException("interrupted while waiting for another learner");
                }
            }

            void close() {
                leave(this);
            }
        }
    }
}
