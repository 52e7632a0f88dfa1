package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.SessionId;
import io.quorate.model.StoredStat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A mutable draft of a {@link Tree}, used while a txn is applied or a snapshot is loaded. Keeps the digest,
/// counters and indexes consistent with the znodes. Not thread-safe, and cannot be reused.
final class TreeEdit {
    private Znode root;
    private OrderedMap<SessionId, Integer> sessions = OrderedMap.empty();
    private OrderedMap<SessionId, OrderedMap<String, Boolean>> ephemerals = OrderedMap.empty();
    private OrderedMap<String, Boolean> containers = OrderedMap.empty();
    private OrderedMap<String, Boolean> ttls = OrderedMap.empty();
    private OrderedMap<String, Boolean> quotas = OrderedMap.empty();
    private AclTable acls = AclTable.EMPTY;
    private long digest;
    private int znodeCount;
    private int ephemeralCount;
    private long dataSize;

    /// The {@linkplain MemoryCost logical size} of all znodes, and the part of it for ephemerals and containers.
    private long znodeBytes;

    private long transientBytes;
    private long ttlsCreated;
    private long ttlsDeleted;

    /// A cached trail, which may belong to a different root.
    private @Nullable ZnodeTrail lastTrail;

    /// Starts an empty edit. The caller sets the root at the end.
    TreeEdit() {
        root = Znode.at("", new ZnodeContent(null, null, StoredStat.ZERO));
    }

    TreeEdit(Tree tree) {
        root = tree.root();
        sessions = tree.sessions();
        ephemerals = tree.ephemerals();
        containers = tree.containers();
        ttls = tree.ttls();
        quotas = tree.quotas();
        acls = tree.acls();
        digest = tree.treeDigest();
        znodeCount = tree.exactZnodeCount();
        ephemeralCount = tree.ephemeralCount();
        dataSize = tree.approximateDataSize();
        znodeBytes = tree.znodeBytes();
        transientBytes = znodeBytes - tree.persistentBytes();
        ttlsCreated = tree.ttlsCreated();
        ttlsDeleted = tree.ttlsDeleted();
        lastTrail = tree.lastTrail();
    }

    Znode root() {
        return root;
    }

    /// Returns the trail to the znode at `path` in the current draft, or null if there is none.
    @Nullable
    ZnodeTrail trailTo(String path) {
        return ZnodeTrail.to(root, path, lastTrail);
    }

    private void advanceTo(ZnodeTrail trail) {
        lastTrail = trail;
        root = trail.root();
    }

    /// The trail to the most recently changed znode, or null.
    @Nullable
    ZnodeTrail lastTrail() {
        return lastTrail;
    }

    /// Sets the root. The caller must already have counted its znodes.
    void setRoot(Znode other) {
        root = other;
    }

    OrderedMap<SessionId, Integer> sessions() {
        return sessions;
    }

    OrderedMap<SessionId, OrderedMap<String, Boolean>> ephemerals() {
        return ephemerals;
    }

    OrderedMap<String, Boolean> ephemeralsOf(SessionId session) {
        OrderedMap<String, Boolean> owned = ephemerals.get(session);
        return owned == null ? OrderedMap.empty() : owned;
    }

    /// Removes and returns the ephemeral paths of `session` from the index. Does not delete the znodes.
    OrderedMap<String, Boolean> removeEphemeralIndex(SessionId session) {
        OrderedMap<String, Boolean> owned = ephemeralsOf(session);
        ephemerals = ephemerals.without(session);
        return owned;
    }

    OrderedMap<String, Boolean> containers() {
        return containers;
    }

    OrderedMap<String, Boolean> ttls() {
        return ttls;
    }

    OrderedMap<String, Boolean> quotas() {
        return quotas;
    }

    AclTable acls() {
        return acls;
    }

    long digest() {
        return digest;
    }

    int znodeCount() {
        return znodeCount;
    }

    int ephemeralCount() {
        return ephemeralCount;
    }

    long dataSize() {
        return dataSize;
    }

    long znodeBytes() {
        return znodeBytes;
    }

    long transientBytes() {
        return transientBytes;
    }

    long ttlsCreated() {
        return ttlsCreated;
    }

    long ttlsDeleted() {
        return ttlsDeleted;
    }

    List<Acl> intern(List<Acl> acl) {
        return acls.intern(acl);
    }

    void addSession(SessionId session, int timeoutMillis) {
        sessions = sessions.with(session, timeoutMillis);
    }

    void removeSession(SessionId session) {
        sessions = sessions.without(session);
    }

    /// Replaces the content of the last znode of `trail`, which is at `path`, and returns the new znode.
    @SuppressWarnings("ReferenceEquality") // ACLs are interned
    Znode replace(ZnodeTrail trail, String path, ZnodeContent content) {
        Znode before = trail.last();
        Znode after = before.withContent(path, content);
        digest += after.digest() - before.digest();
        dataSize += after.dataLength() - before.dataLength();
        addBytes(
                after,
                MemoryCost.ofContent(after.dataLength(), after.storedAcl())
                        - MemoryCost.ofContent(before.dataLength(), before.storedAcl()));
        if (after.storedAcl() != before.storedAcl()) {
            acls = acls.counting(after.storedAcl(), 1).counting(before.storedAcl(), -1);
        }
        advanceTo(trail.with(after));
        return after;
    }

    /// Adds a childless znode to the last znode of `toParent`, and sets the parent's `history`.
    void insert(ZnodeTrail toParent, ChildPath path, Znode child, ChildHistory history) {
        replaceChildren(toParent, path, toParent.last().children().withAt(toParent.positionOf(path), child), history);
        register(path.full(), child);
        if (child.isTtl()) {
            ttlsCreated++;
        }
    }

    /// Removes `child`, if not null, from the last znode of `toParent`, and sets the parent's `history`.
    void remove(ZnodeTrail toParent, ChildPath path, @Nullable Znode child, ChildHistory history) {
        replaceChildren(toParent, path, toParent.last().children().withoutAt(toParent.positionOf(path)), history);
        if (child != null) {
            unregisterSubtree(path.full(), child);
        }
    }

    private void replaceChildren(ZnodeTrail toParent, ChildPath path, Children children, ChildHistory history) {
        Znode before = toParent.last();
        Znode after = before.withChildren(children, history, path.parent());
        digest += after.digest() - before.digest();
        onChildrenChanged(before.children(), children);
        advanceTo(toParent.with(after));
    }

    /// Counts a znode that gets its first child or loses its last.
    void onChildrenChanged(Children before, Children after) {
        if (before.isEmpty() != after.isEmpty()) {
            znodeBytes += before.isEmpty() ? MemoryCost.PARENT_BYTES : -MemoryCost.PARENT_BYTES;
        }
    }

    private void addBytes(Znode znode, long bytes) {
        znodeBytes += bytes;
        if (znode.isEphemeral() || znode.isContainer()) {
            transientBytes += bytes;
        }
    }

    /// Adds (`sign` is 1) or subtracts (-1) the memory of a znode, without its children.
    private void count(String path, Znode znode, int sign) {
        long bytes = MemoryCost.ofZnode(
                MemoryCost.utf8Length(path), znode.name().length(), znode.dataLength(), znode.storedAcl());
        if (znode.isEphemeral() || znode.isContainer() || znode.isTtl()) {
            bytes += MemoryCost.ofIndexEntry(path);
        }
        addBytes(znode, sign * bytes);
        acls = acls.counting(znode.storedAcl(), sign);
    }

    /// Adds a new znode at `path` to the digest, counters and indexes.
    void register(String path, Znode znode) {
        digest += znode.digest();
        dataSize += sizeOf(path, znode);
        count(path, znode, 1);
        znodeCount++;
        if (znode.isEphemeral()) {
            SessionId owner = znode.owner();
            ephemerals = ephemerals.with(owner, ephemeralsOf(owner).with(path, true));
            ephemeralCount++;
        } else if (znode.isContainer()) {
            containers = containers.with(path, true);
        } else if (znode.isTtl()) {
            ttls = ttls.with(path, true);
        }
        String quotaPrefix = Quota.prefixOfLimits(path);
        if (quotaPrefix != null) {
            quotas = quotas.with(quotaPrefix, true);
            znodeBytes += MemoryCost.ofIndexEntry(quotaPrefix);
        }
    }

    /// Like {@link #register}, for a persistent znode that is not part of a quota and so needs no index entry.
    void registerPlain(long znodeDigest, int sizeBytes, long memoryBytes, @Nullable List<Acl> acl) {
        digest += znodeDigest;
        znodeBytes += memoryBytes;
        acls = acls.counting(acl, 1);
        dataSize += sizeBytes;
        znodeCount++;
    }

    private void unregister(String path, Znode znode) {
        digest -= znode.digest();
        dataSize -= sizeOf(path, znode);
        count(path, znode, -1);
        onChildrenChanged(znode.children(), Children.EMPTY);
        znodeCount--;
        if (znode.isEphemeral()) {
            SessionId owner = znode.owner();
            OrderedMap<String, Boolean> left = ephemeralsOf(owner).without(path);
            ephemerals = left.isEmpty() ? ephemerals.without(owner) : ephemerals.with(owner, left);
            ephemeralCount--;
        } else if (znode.isContainer()) {
            containers = containers.without(path);
        } else if (znode.isTtl()) {
            ttls = ttls.without(path);
            ttlsDeleted++;
        }
        String quotaPrefix = Quota.prefixOfLimits(path);
        if (quotaPrefix != null) {
            quotas = quotas.without(quotaPrefix);
            znodeBytes -= MemoryCost.ofIndexEntry(quotaPrefix);
        }
    }

    /// A deleted znode has children only when a log is replayed over a fuzzy snapshot. The snapshot then
    /// contains a newer znode with the same path, and later txns recreate its children.
    private void unregisterSubtree(String path, Znode znode) {
        Deque<Map.Entry<String, Znode>> pending = new ArrayDeque<>();
        pending.push(Map.entry(path, znode));
        while (!pending.isEmpty()) {
            Map.Entry<String, Znode> next = pending.pop();
            unregister(next.getKey(), next.getValue());
            for (Znode child : next.getValue().children()) {
                pending.push(Map.entry(next.getKey() + "/" + child.name(), child));
            }
        }
    }

    /// Counts as ZooKeeper does: the characters of the path (one for the root) plus the bytes of data.
    private static int sizeOf(String path, Znode znode) {
        return Math.max(1, path.length()) + znode.dataLength();
    }
}
