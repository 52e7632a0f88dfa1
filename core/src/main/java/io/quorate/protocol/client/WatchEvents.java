package io.quorate.protocol.client;

import io.quorate.protocol.JuteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Watch events in the order in which they fired, shared by all their receivers. The replica adds events until its
/// effects are drained. From then on, the instance is immutable.
public final class WatchEvents {
    /// A receiver keeps all events in memory, even if it gets only a few.
    private static final int MAX_BYTES = 128 << 10;

    private static final int EVENT_BYTES = 128;

    /// The events as frames.
    public static final class Frames {
        private final byte[] bytes;
        private final int[] offsets;

        private Frames(List<ServerMessage.Notification> events) {
            JuteWriter out = new JuteWriter();
            int[] ends = new int[events.size() + 1];
            for (int i = 0; i < events.size(); i++) {
                int begin = out.beginBuffer();
                ClientCodec.writeMessage(events.get(i), out);
                out.endBuffer(begin);
                ends[i + 1] = out.size();
            }
            bytes = out.toByteArray();
            offsets = ends;
        }

        /// Writes the frames from index `from` up to `to`, exclusive. Stops before that once `out` has `enoughBytes`.
        ///
        /// @return the index after the last frame that was written
        public int write(int from, int to, JuteWriter out, int enoughBytes) {
            int found = Arrays.binarySearch(offsets, from + 1, to, offsets[from] + enoughBytes - out.size());
            int end = found >= 0 ? found : -found - 1;
            out.writeBytes(bytes, offsets[from], offsets[end] - offsets[from]);
            return end;
        }
    }

    private final List<ServerMessage.Notification> events = new ArrayList<>(2);
    private int[] receivers = new int[2];
    private long bytes;

    /// Encoded lazily. It is immutable, so a race between two threads is harmless.
    private @Nullable Frames frames;

    /// The memory of one event, with its frame.
    public static long bytesOf(ServerMessage.Notification event) {
        return EVENT_BYTES + 2L * event.path().length();
    }

    /// Returns the event's index.
    public int add(ServerMessage.Notification event) {
        if (events.size() == receivers.length) {
            receivers = Arrays.copyOf(receivers, 2 * receivers.length);
        }
        events.add(event);
        bytes += bytesOf(event);
        return events.size() - 1;
    }

    public void countReceiver(int index) {
        receivers[index]++;
    }

    public boolean isFull() {
        return bytes >= MAX_BYTES;
    }

    public int size() {
        return events.size();
    }

    public ServerMessage.Notification get(int index) {
        return events.get(index);
    }

    public int receivers(int index) {
        return receivers[index];
    }

    public long bytes() {
        return bytes;
    }

    public Frames frames() {
        Frames encoded = frames;
        if (encoded == null) {
            encoded = new Frames(events);
            frames = encoded;
        }
        return encoded;
    }
}
