package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.SessionId;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.protocol.snapshot.ZnodeCursor;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.protocol.txn.TxnHeader;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The replicated state after some txn: the znodes and the session table. A tree is immutable and thread-safe.
/// Applying a txn returns a new tree, and copies only the path to each changed znode. The only mutable fields
/// are three caches that speed up the next txn or reads: `lastTrail`, `precomputed` and `lookahead`.
public final class Tree implements SnapshotSource {
    private static final String CONFIG = "/zookeeper/config";

    /// The size of a znode in a snapshot, without its path and data.
    private static final long SNAPSHOT_BYTES_PER_ZNODE = 76;

    private final Zxid zxid;
    private final Znode root;
    private final OrderedMap<SessionId, Integer> sessions;
    private final OrderedMap<SessionId, OrderedMap<String, Boolean>> ephemerals;
    private final OrderedMap<String, Boolean> containers;
    private final OrderedMap<String, Boolean> ttls;
    private final OrderedMap<String, Boolean> quotas;
    private final AclTable acls;
    private final long digest;
    private final int znodeCount;
    private final int ephemeralCount;
    private final long dataSize;
    private final long znodeBytes;
    private final long transientBytes;
    private final long ttlsCreated;
    private final long ttlsDeleted;
    private final PastDigests pastDigests;

    /// The trail to the znode that was last looked up for a write. Not synchronized: a stale value is harmless.
    private @Nullable ZnodeTrail lastTrail;

    /// The outcome of the next txn, if already computed. Not synchronized: a stale value is harmless.
    private @Nullable Precomputed precomputed;

    /// The prefetched znodes for upcoming reads. Not synchronized: a stale value is harmless.
    private @Nullable Lookahead lookahead;

    private record Precomputed(TxnHeader header, Txn txn, Applied applied) {
        /// Ignores the cxid, which does not affect the outcome.
        @SuppressWarnings("ReferenceEquality") // must be the same instance, not an equal txn
        boolean matches(TxnHeader other, Txn otherTxn) {
            return txn == otherTxn
                    && header.session().equals(other.session())
                    && header.zxid().equals(other.zxid())
                    && header.timeMillis() == other.timeMillis();
        }
    }

    Tree(Zxid zxid, TreeEdit edit, PastDigests pastDigests) {
        this.zxid = zxid;
        this.root = edit.root();
        this.sessions = edit.sessions();
        this.ephemerals = edit.ephemerals();
        this.containers = edit.containers();
        this.ttls = edit.ttls();
        this.quotas = edit.quotas();
        this.acls = edit.acls();
        this.digest = edit.digest();
        this.znodeCount = edit.znodeCount();
        this.ephemeralCount = edit.ephemeralCount();
        this.dataSize = edit.dataSize();
        this.znodeBytes = edit.znodeBytes();
        this.transientBytes = edit.transientBytes();
        this.ttlsCreated = edit.ttlsCreated();
        this.ttlsDeleted = edit.ttlsDeleted();
        this.pastDigests = pastDigests;
        this.lastTrail = edit.lastTrail();
    }

    /// Returns the state before the first txn, which contains only the system znodes.
    public static Tree initial() {
        byte[] empty = new byte[0];
        TreeBuilder builder = new TreeBuilder();
        builder.znode(new ZnodeImage("", empty, null, StoredStat.ZERO));
        builder.znode(new ZnodeImage("/zookeeper", empty, null, StoredStat.ZERO));
        builder.znode(new ZnodeImage("/zookeeper/quota", empty, null, StoredStat.ZERO));
        builder.znode(
                new ZnodeImage(CONFIG, empty, Acl.READ_ONLY, initialConfig().stat()));
        return builder.build(Zxid.ZERO);
    }

    private static ZnodeContent initialConfig() {
        return new ZnodeContent(new byte[0], Acl.READ_ONLY, StoredStat.ZERO).withAversion(-1);
    }

    /// Applies `txn` and returns the new state. Never throws: errors are reported in the result. Replaying a
    /// txn that was already applied is harmless.
    public Applied apply(TxnHeader header, Txn txn) {
        Precomputed cached = precomputed;
        precomputed = null; // otherwise this tree would keep all later trees in memory
        if (cached != null && cached.matches(header, txn)) {
            return cached.applied;
        }
        TreeEdit edit = new TreeEdit(this);
        TxnApplier applier = new TxnApplier(header, edit);
        TxnResult result = applier.apply(txn);
        // Advance the zxid only after a whole multi, because a snapshot's zxid implies that the txn is
        // complete.
        Tree after = new Tree(Zxid.max(zxid, header.zxid()), edit, pastDigests.and(header.zxid(), edit.digest()));
        return new Applied(after, result, applier.changes());
    }

    /// Caches the outcome of `multi`, whose `members` were already applied to this tree in order with `header`,
    /// so that {@link #apply} need not repeat the work.
    public void cacheOutcome(TxnHeader header, Txn.Multi multi, List<Applied> members) {
        if (!members.isEmpty()) {
            precomputed = new Precomputed(header, multi, Applied.combine(multi, members));
        }
    }

    /// Returns a copy with new data in `/zookeeper/config`. This is not a txn: each server writes its active
    /// configuration there locally. The zxid and the digest do not change.
    ///
    /// @param version the version of the configuration, which becomes the znode's mzxid
    public Tree withConfig(String configText, long version, long timeMillis) {
        TreeEdit edit = new TreeEdit(this);
        ChildPath path = new ChildPath(CONFIG, "/zookeeper");
        ZnodeTrail toParent = ZnodeTrail.to(root, path.parent());
        if (toParent == null) {
            return this;
        }
        if (toParent.child(path) == null) {
            // Snapshots of old ZooKeeper versions have no config znode.
            Znode config = Znode.at(CONFIG, initialConfig());
            edit.insert(toParent, path, config, toParent.last().childHistory());
        }
        ZnodeTrail trail = ZnodeTrail.to(edit.root(), CONFIG);
        if (trail != null) {
            byte[] text = configText.getBytes(StandardCharsets.UTF_8);
            edit.replace(trail, CONFIG, trail.last().content().withData(text).modified(version, timeMillis, -1));
        }
        return new Tree(zxid, edit, pastDigests);
    }

    /// Returns a copy without {@link #pastDigests}, for use when they were computed from a fuzzy snapshot.
    public Tree withoutPastDigests() {
        return new Tree(zxid, new TreeEdit(this), PastDigests.none(zxid));
    }

    /// Returns a copy with the same znodes and sessions, but the zxid `other`.
    public Tree withZxid(Zxid other) {
        return new Tree(other, new TreeEdit(this), PastDigests.none(other));
    }

    /// The text of `/zookeeper/config`; empty if there is none.
    public String configText() {
        Znode config = find(CONFIG);
        byte[] text = config == null ? null : config.data();
        return text == null ? "" : new String(text, StandardCharsets.UTF_8);
    }

    @Override
    public Zxid zxid() {
        return zxid;
    }

    /// The znode at `path`, or null if there is none or the path is malformed. The root is `/`.
    public @Nullable Znode find(String path) {
        Lookahead ahead = lookahead;
        int cached = ahead == null ? -1 : ahead.indexOf(path);
        return ahead == null || cached < 0 ? ZnodeTrail.find(root, ZnodeTrail.toInternalPath(path)) : ahead.at(cached);
    }

    /// Looks up `paths` as a batch, which is faster than single lookups in a large tree. Later calls of {@link
    /// #find} with the same string instances, in the same order, use the results.
    public void lookAhead(List<String> paths) {
        lookahead = Lookahead.of(root, paths);
    }

    /// Like {@link #find}, for a znode whose content or children are about to change. Caches the trail, so that
    /// {@link #apply} need not search again.
    public @Nullable Znode findForUpdate(String path) {
        ZnodeTrail trail = ZnodeTrail.to(root, ZnodeTrail.toInternalPath(path), lastTrail);
        lastTrail = trail;
        return trail == null ? null : trail.last();
    }

    /// Like {@link #find}, for a znode that is about to be created or deleted. Fastest if its parent was the
    /// last znode passed to {@link #findForUpdate}.
    public @Nullable Znode findChildForUpdate(String path) {
        ChildPath child = ChildPath.of(path);
        ZnodeTrail toParent = child == null ? null : ZnodeTrail.to(root, child.parent(), lastTrail);
        return child == null || toParent == null ? null : toParent.child(child);
    }

    /// The trail to the znode that {@link #findForUpdate} found last, or null.
    @Nullable
    ZnodeTrail lastTrail() {
        return lastTrail;
    }

    /// The distinct ACLs in use, and the open ACL.
    public List<List<Acl>> recentAcls() {
        return acls.lists();
    }

    /// The sessions, with their timeouts in milliseconds.
    @Override
    public OrderedMap<SessionId, Integer> sessions() {
        return sessions;
    }

    @Override
    public int sessionCount() {
        return sessions.size();
    }

    /// The paths of the ephemeral znodes of `session`, as keys.
    public OrderedMap<String, Boolean> ephemeralsOf(SessionId session) {
        OrderedMap<String, Boolean> owned = ephemerals.get(session);
        return owned == null ? OrderedMap.empty() : owned;
    }

    /// The sessions that own ephemeral znodes.
    public Iterable<SessionId> ephemeralOwners() {
        return ephemerals.keys();
    }

    /// The paths of the containers, as keys.
    public OrderedMap<String, Boolean> containers() {
        return containers;
    }

    /// The number of TTL znodes created since this tree was loaded from a snapshot.
    public long ttlsCreated() {
        return ttlsCreated;
    }

    /// The number of TTL znodes deleted since this tree was loaded from a snapshot.
    public long ttlsDeleted() {
        return ttlsDeleted;
    }

    /// The paths of the znodes with a TTL, as keys.
    public OrderedMap<String, Boolean> ttls() {
        return ttls;
    }

    /// The prefixes that have a quota, as keys.
    public OrderedMap<String, Boolean> quotas() {
        return quotas;
    }

    /// Returns the quota that applies to `path`, whether or not the znode exists. Returns null if there is no
    /// quota or it cannot be parsed.
    public @Nullable Quota quotaOf(String path) {
        String prefix = Quota.longestPrefix(quotas, path);
        if (prefix == null) {
            return null;
        }
        QuotaText limits = quotaText(Quota.limitsPath(prefix));
        QuotaText usage = quotaText(Quota.usagePath(prefix));
        return limits == null || usage == null ? null : new Quota(prefix, limits, usage);
    }

    private @Nullable QuotaText quotaText(String path) {
        Znode znode = find(path);
        return znode == null ? null : QuotaText.parse(znode.data());
    }

    @Override
    public TxnDigest digest() {
        return new TxnDigest(TxnDigest.VERSION, digest);
    }

    /// The digests at zxids that are multiples of 128, since this tree was loaded from a snapshot.
    public PastDigests pastDigests() {
        return pastDigests;
    }

    /// The number of znodes plus one, as ZooKeeper reports it: ZooKeeper stores the root under two paths.
    public int znodeCount() {
        return znodeCount + 1;
    }

    public int ephemeralCount() {
        return ephemeralCount;
    }

    /// The total length of all paths, in characters, and of all data, in bytes.
    public long approximateDataSize() {
        return dataSize;
    }

    /// The {@linkplain MemoryCost logical size} of the znodes, their ACLs and the sessions.
    public long memoryBytes() {
        return znodeBytes + acls.bytes() + sessionBytes();
    }

    /// The part of {@link #memoryBytes} for sessions.
    public long sessionBytes() {
        return (long) MemoryCost.SESSION_BYTES * sessions.size();
    }

    /// The part of {@link #memoryBytes} for znodes that are neither ephemeral nor containers.
    public long persistentBytes() {
        return znodeBytes - transientBytes;
    }

    /// The estimated size of an uncompressed snapshot.
    public long approximateSnapshotBytes() {
        return dataSize + SNAPSHOT_BYTES_PER_ZNODE * znodeCount();
    }

    @Override
    public Iterator<ZnodeImage> znodes() {
        return ZnodeWalk.images(root);
    }

    @Override
    public ZnodeCursor znodeCursor() {
        return new ZnodeWalk(root);
    }

    Znode root() {
        return root;
    }

    OrderedMap<SessionId, OrderedMap<String, Boolean>> ephemerals() {
        return ephemerals;
    }

    AclTable acls() {
        return acls;
    }

    long znodeBytes() {
        return znodeBytes;
    }

    long treeDigest() {
        return digest;
    }

    int exactZnodeCount() {
        return znodeCount;
    }

    /// Whether both trees have the same zxid, sessions and znodes, including data, ACLs and stats.
    public boolean contentEquals(Tree other) {
        return zxid.equals(other.zxid) && sessions.equals(other.sessions) && sameZnodes(other);
    }

    private boolean sameZnodes(Tree other) {
        if (root == other.root) {
            return true;
        }
        if (digest != other.digest || znodeCount != other.znodeCount) {
            return false;
        }
        Iterator<ZnodeImage> theirs = other.znodes();
        Iterator<ZnodeImage> ours = znodes();
        while (ours.hasNext() && theirs.hasNext()) {
            if (!ZnodeWalk.same(ours.next(), theirs.next())) {
                return false;
            }
        }
        return ours.hasNext() == theirs.hasNext();
    }

    @Override
    public String toString() {
        return "Tree[zxid=" + zxid + ", znodes=" + znodeCount + ", sessions=" + sessions.size() + ", digest=" + digest
                + "]";
    }
}
