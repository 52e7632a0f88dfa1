package io.quorate.transport.clients;

import java.util.IdentityHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// The memory that the unread output of all clients takes. Thread-safe.
///
/// Most of that output is *shared*: a reply refers to the tree's value, and all watchers get the same event. However
/// many clients wait for such output, it takes no more memory than the *turnover* since the oldest was produced: the
/// events that have fired, and the values that may have left the tree. The rest is *own* memory.
public final class OutputMemory {
    private final long maxBytes;
    private volatile long limitBytes;

    private final AtomicLong ownBytes = new AtomicLong();
    private final AtomicLong sharedBytes = new AtomicLong();

    /// The part of the own memory that the sockets have not taken yet.
    private final AtomicLong encodedBytes = new AtomicLong();

    private final AtomicLong turnover = new AtomicLong();

    /// How many replies have each list of names. The watchers of a parent all ask for the same list.
    private final IdentityHashMap<byte[], Integer> lists = new IdentityHashMap<>();

    OutputMemory(long maxBytes) {
        this.maxBytes = maxBytes;
        limitBytes = maxBytes;
    }

    /// Lowers the limit while a large tree leaves less memory than that.
    public void setSpareBytes(long bytes) {
        limitBytes = Math.min(maxBytes, bytes);
    }

    /// Call after the messages of the same effects have been sent.
    public void addTurnover(long bytes) {
        turnover.addAndGet(bytes);
    }

    public long ownBytes() {
        return ownBytes.get();
    }

    /// Shared output counts once for each client.
    long waitingBytes() {
        return ownBytes.get() + sharedBytes.get();
    }

    long turnover() {
        return turnover.get();
    }

    public long limitBytes() {
        return limitBytes;
    }

    void add(long own, long shared, long encoded) {
        ownBytes.addAndGet(own + encoded);
        sharedBytes.addAndGet(shared);
        encodedBytes.addAndGet(encoded);
    }

    /// @param replies 1 for a new reply with this list, and -1 for one that is gone
    synchronized void countList(byte[] names, int replies) {
        int before = lists.getOrDefault(names, 0);
        if (before + replies == 0) {
            lists.remove(names);
        } else {
            lists.put(names, before + replies);
        }
        ownBytes.addAndGet((long) names.length * (Integer.signum(before + replies) - Integer.signum(before)));
    }

    /// An upper bound of the memory, if no client had output from before this turnover.
    long bytesSince(long oldestTurnover) {
        return ownBytes.get() + Math.min(sharedBytes.get(), turnover.get() - oldestTurnover);
    }

    /// Whether so many sockets are full that each should get only small pieces.
    boolean hasMuchEncoded() {
        return encodedBytes.get() > limitBytes / 8;
    }
}
