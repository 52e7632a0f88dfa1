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
public final class SnapshotReadings {
    private static final int WINDOW_BYTES = 16 << 20;

    /// The total wait for slow readers, per encoding. Even learners of equal speed drift apart at each GC pause.
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final int windowBytes;
    private final long patienceNanos;

    /// The newest encoding of each tree.
    private final Map<SnapshotSource, Reading> readings = Collections.synchronizedMap(new IdentityHashMap<>());

    public SnapshotReadings() {
        this(WINDOW_BYTES, PATIENCE_NANOS);
    }

    SnapshotReadings(int windowBytes, long patienceNanos) {
        this.windowBytes = windowBytes;
        this.patienceNanos = patienceNanos;
    }

    /// Thread-safe; may block.
    Reading.Reader open(SnapshotSource source) {
        while (true) {
            Reading reading = readings.computeIfAbsent(source, Reading::new);
            Reading.Reader reader = reading.join();
            if (reader != null) {
                return reader;
            }
            readings.remove(source, reading);
        }
    }

    final class Reading {
        private final SnapshotSource source;
        private final SnapshotEncoder encoder;
        private final List<Reader> readers = new ArrayList<>();

        /// The first chunks, for readers that join later. Cleared once they exceed the window.
        private final List<byte[]> beginning = new ArrayList<>();

        private long encodedBytes;
        private long waitedNanos;

        private Reading(SnapshotSource source) {
            this.source = source;
            encoder = SnapshotEncoder.stream(source);
        }

        /// Returns null if the first chunks are no longer available.
        private synchronized @Nullable Reader join() {
            if (encodedBytes > windowBytes) {
                return null;
            }
            var reader = new Reader();
            reader.queue.addAll(beginning);
            readers.add(reader);
            return reader;
        }

        private synchronized void leave(Reader reader) {
            readers.remove(reader);
            if (readers.isEmpty()) {
                readings.remove(source, this);
            }
            notifyAll();
        }

        /// Returns null at the end, or when a reader that was left behind has drained its queue.
        private synchronized byte @Nullable [] next(Reader reader) throws InterruptedException {
            while (reader.queue.isEmpty() && !reader.leftBehind && encoder.hasNext()) {
                if (waitedNanos < patienceNanos && readers.stream().anyMatch(this::lags)) {
                    long began = System.nanoTime();
                    TimeUnit.NANOSECONDS.timedWait(this, patienceNanos - waitedNanos);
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
            beginning.add(chunk);
            if (encodedBytes > windowBytes) {
                beginning.clear();
            }
        }

        /// Not thread-safe.
        final class Reader {
            private final Deque<byte[]> queue = new ArrayDeque<>();
            private long takenBytes;
            private boolean leftBehind;
            private @Nullable SnapshotEncoder own;

            /// The next chunk, which must not be modified; null after the last one.
            byte @Nullable [] next() throws InterruptedIOException {
                if (own == null) {
                    byte[] shared = nextShared();
                    if (shared != null || !leftBehind) {
                        return shared;
                    }
                    own = SnapshotEncoder.stream(source);
                    // The same tree gives the same chunks.
                    for (long skipped = 0; skipped < takenBytes; ) {
                        skipped += own.nextInPlace().size();
                    }
                }
                return own.hasNext() ? own.next() : null;
            }

            private byte @Nullable [] nextShared() throws InterruptedIOException {
                try {
                    return Reading.this.next(this);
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
