package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The latest changes to this server's tree, without gaps, for replay to watchers that were briefly
/// disconnected. Limited by size in bytes.
///
/// Changes are encoded into segments, which are evicted whole. As objects, tens of thousands of changes would
/// be copied by every young garbage collection.
public final class RecentChanges {
    private static final int MAX_SEGMENT_BYTES = 1 << 16;

    /// Limits the share of the history that one eviction discards.
    private static final int MIN_SEGMENTS = 16;

    private final long maxBytes;
    private final int segmentBytes;
    private final ArrayDeque<Segment> segments = new ArrayDeque<>();
    private long bytes;

    /// The last evicted segment, kept for reuse.
    private @Nullable Segment spare;

    /// All changes after this zxid are retained.
    private Zxid since;

    /// The zxid at which the tree was last replaced by a restored older state.
    private Zxid restoredAt = Zxid.ZERO;

    /// @param maxBytes the size limit; 0 disables the history
    /// @param since the zxid after which the history starts
    public RecentChanges(long maxBytes, Zxid since) {
        this.maxBytes = maxBytes;
        this.segmentBytes = (int) Math.min(MAX_SEGMENT_BYTES, maxBytes / MIN_SEGMENTS);
        this.since = since;
    }

    /// A sequence of changes, each encoded as:
    ///
    /// ```
    /// long zxid, byte type, int length of the path, path
    /// ```
    private static final class Segment {
        private static final int HEADER_BYTES = Long.BYTES + Byte.BYTES + Integer.BYTES;

        final ByteBuffer bytes;

        /// Two ACLs per change: the znode's and the parent's.
        final List<List<Acl>> acls = new ArrayList<>();

        /// The segment keeps its ACLs in memory after their znodes are gone, so each distinct one counts.
        private final Set<List<Acl>> counted = Collections.newSetFromMap(new IdentityHashMap<>(2));

        long aclBytes;

        long lastZxid;

        Segment(int capacity) {
            bytes = ByteBuffer.allocate(capacity);
        }

        void add(long zxid, Change change, byte[] path) {
            bytes.putLong(zxid)
                    .put((byte) change.type().code())
                    .putInt(path.length)
                    .put(path);
            add(change.acl());
            add(change.parentAcl());
            lastZxid = zxid;
        }

        private void add(List<Acl> acl) {
            acls.add(acl);
            if (!MemoryCost.isOpen(acl) && !acl.isEmpty() && counted.add(acl)) {
                aclBytes += MemoryCost.ofAcl(acl);
            }
        }

        void clear() {
            bytes.clear();
            acls.clear();
            counted.clear();
            aclBytes = 0;
        }

        void after(long zxid, List<Change> found) {
            ByteBuffer in = bytes.duplicate().flip();
            for (int i = 0; in.hasRemaining(); i += 2) {
                boolean wanted = in.getLong() > zxid;
                EventType type =
                        Invariant.requireNonNull(EventType.of(in.get()), "unknown event type in the change history");
                int length = in.getInt();
                if (wanted) {
                    byte[] path = new byte[length];
                    in.get(path);
                    found.add(new Change(type, new String(path, StandardCharsets.UTF_8), acls.get(i), acls.get(i + 1)));
                } else {
                    in.position(in.position() + length);
                }
            }
        }
    }

    /// Clears the history, because the tree was replaced by the state at `zxid`.
    public void reset(Zxid zxid) {
        segments.clear();
        bytes = 0;
        since = zxid;
    }

    /// Records that the tree was restored at `zxid`. Znodes may have reverted to much older versions.
    public void markRestored(Zxid zxid) {
        restoredAt = zxid;
    }

    /// Whether the tree was restored after `zxid`. If so, the zxids of znodes do not show what a client has
    /// missed.
    public boolean wasRestoredAfter(long zxid) {
        return zxid < restoredAt.value();
    }

    /// Appends the changes of the next txn.
    public void add(Zxid zxid, List<Change> changes) {
        if (!isEnabled()) {
            since = changes.isEmpty() ? since : zxid;
            return;
        }
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            byte[] path = change.path().getBytes(StandardCharsets.UTF_8);
            Segment segment = segmentFor(Segment.HEADER_BYTES + path.length);
            bytes -= segment.aclBytes;
            segment.add(zxid.value(), change, path);
            bytes += segment.aclBytes;
        }
        while (bytes > maxBytes) {
            Segment oldest = segments.removeFirst();
            bytes -= oldest.bytes.capacity() + oldest.aclBytes;
            since = new Zxid(oldest.lastZxid);
            if (oldest.bytes.capacity() == segmentBytes) {
                oldest.clear();
                spare = oldest;
            }
        }
    }

    private Segment segmentFor(int length) {
        Segment segment = segments.peekLast();
        if (segment == null || segment.bytes.remaining() < length || segment.aclBytes > maxBytes / MIN_SEGMENTS) {
            segment = emptySegment(length);
            segments.addLast(segment);
            bytes += segment.bytes.capacity();
        }
        return segment;
    }

    private Segment emptySegment(int length) {
        Segment reusable = spare;
        if (reusable == null || length > segmentBytes) {
            return new Segment(Math.max(segmentBytes, length));
        }
        spare = null;
        return reusable;
    }

    /// Whether the history is enabled.
    public boolean isEnabled() {
        return maxBytes > 0;
    }

    /// Whether all changes after `zxid` are retained.
    public boolean hasAllAfter(long zxid) {
        return zxid >= since.value();
    }

    /// Returns the retained changes after `zxid`, oldest first.
    public List<Change> after(long zxid) {
        ArrayDeque<Segment> later = new ArrayDeque<>();
        for (Segment segment : segments.reversed()) {
            if (segment.lastZxid <= zxid) {
                break;
            }
            later.addFirst(segment);
        }
        List<Change> found = new ArrayList<>();
        later.forEach(segment -> segment.after(zxid, found));
        return found;
    }
}
