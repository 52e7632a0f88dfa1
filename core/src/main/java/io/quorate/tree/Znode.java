package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.model.StoredStat;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.snapshot.EncodedZnode;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One znode with all that is below it. It never changes.
///
/// There are many of these, so name, stat, digest and data are packed into one array; only long data is kept apart.
/// A znode does not know its path.
public final class Znode {
    /// Data longer than this is not copied with every change of the stat or every reading.
    private static final int MOST_PACKED_BYTES = 1024;

    private final Children children;
    private final byte[] record;
    private final byte @Nullable [] bulk;
    private final @Nullable List<Acl> acl;

    private Znode(Children children, ZnodeName name, OwnerType ownership, ZnodeContent content, String path) {
        this.children = children;
        byte[] data = content.data();
        this.bulk = data != null && data.length > MOST_PACKED_BYTES ? data : null;
        int digest = ZnodeDigest.of(path, content);
        this.record = ZnodeRecord.of(name, content.stat(), ownership, digest, bulk == null ? data : null);
        this.acl = content.acl();
    }

    private Znode(Children children, byte[] record, Znode like) {
        this.children = children;
        this.record = record;
        this.bulk = like.bulk;
        this.acl = like.acl;
    }

    private Znode(byte[] record, byte @Nullable [] bulk, @Nullable List<Acl> acl) {
        this.children = Children.NONE;
        this.record = record;
        this.bulk = bulk;
        this.acl = acl;
    }

    /// What {@link #unpacked} makes this znode of again. That is bare bytes, and so an object less, if
    /// it has no children, no long data and the usual ACL.
    @SuppressWarnings("ReferenceEquality") // an equal list may stay as it is, at the cost of some memory
    Object packed() {
        return acl == Acl.OPEN && bulk == null && children.isEmpty() ? record : this;
    }

    /// The znode of which {@link #packed} has made this.
    static Znode unpacked(Object packed) {
        return packed instanceof byte[] bytes ? new Znode(bytes, null, Acl.OPEN) : (Znode) packed;
    }

    /// Its name, without a look at anything else.
    static ZnodeName nameOfPacked(Object packed) {
        return ZnodeRecord.name(recordOf(packed));
    }

    /// What {@link #nameOfPacked} needs, and no more.
    static byte[] startOfPacked(Object packed) {
        return ZnodeRecord.upToName(recordOf(packed));
    }

    /// A childless znode of a snapshot, {@linkplain #packed packed}.
    ///
    /// @param acl as the tree keeps it
    /// @param scratch as in {@link ZnodeDigest#of(EncodedZnode, byte[])}
    @SuppressWarnings("ReferenceEquality") // as in packed()
    static Object packed(
            EncodedZnode image, @Nullable List<Acl> acl, StoredStat stat, OwnerType ownership, byte[] scratch) {
        int dataBytes = image.dataLength();
        byte[] bulk = dataBytes > MOST_PACKED_BYTES ? image.data() : null;
        byte[] record = ZnodeRecord.of(
                ZnodeName.lastOf(image.path(), image.pathFrom(), image.pathTo()),
                stat,
                ownership,
                ZnodeDigest.of(image, scratch),
                dataBytes < 0 || bulk != null ? null : image.bytes(),
                image.dataFrom(),
                bulk == null ? Math.max(0, dataBytes) : 0);
        return acl == Acl.OPEN && bulk == null ? record : new Znode(record, bulk, acl);
    }

    /// What {@link #digest} gives.
    static long digestOfPacked(Object packed) {
        return Integer.toUnsignedLong(ZnodeRecord.digest(recordOf(packed)));
    }

    static byte[] recordOf(Object packed) {
        return packed instanceof byte[] bytes ? bytes : ((Znode) packed).record;
    }

    /// A childless znode that is to stand at `path`, which the digest depends on.
    static Znode at(String path, ZnodeContent content) {
        return at(path, content, OwnerType.of(content.stat().ephemeralOwner()));
    }

    /// The same, where more is known of the owner than the number.
    static Znode at(String path, ZnodeContent content, OwnerType ownership) {
        return new Znode(Children.NONE, ZnodeName.of(ChildPath.nameIn(path)), ownership, content, path);
    }

    /// This znode, which stands at `path`, with other data, ACL or stat.
    Znode withContent(String path, ZnodeContent content) {
        return new Znode(children, name(), ownership(), content, path);
    }

    Znode withChildren(Children others) {
        return new Znode(others, record, this);
    }

    /// The same after one has come or gone below this znode, which stands at `path`.
    Znode withChildren(Children others, ChildHistory history, String path) {
        int digest = ZnodeDigest.with(history, childHistory(), ZnodeRecord.digest(record), path);
        return new Znode(others, ZnodeRecord.with(history, digest, record), this);
    }

    ZnodeContent content() {
        return new ZnodeContent(data(), acl, storedStat());
    }

    Children children() {
        return children;
    }

    /// Empty for the root.
    ZnodeName name() {
        return ZnodeRecord.name(record);
    }

    /// What this znode adds to the digest of the tree, its children not included.
    long digest() {
        return Integer.toUnsignedLong(ZnodeRecord.digest(record));
    }

    ChildHistory childHistory() {
        return new ChildHistory(ZnodeRecord.cversion(record), ZnodeRecord.pzxid(record));
    }

    /// How often the data has been set.
    public int version() {
        return ZnodeRecord.version(record);
    }

    /// The data, null if it was created with null. Nobody may write to the array.
    public byte @Nullable [] data() {
        return bulk == null ? ZnodeRecord.data(record) : bulk;
    }

    /// The data as a jute buffer.
    void writeData(JuteWriter out) {
        if (bulk == null) {
            ZnodeRecord.writeData(record, out);
        } else {
            out.writeBuffer(bulk);
        }
    }

    public int dataLength() {
        return bulk == null ? ZnodeRecord.dataLength(record) : bulk.length;
    }

    public List<Acl> acl() {
        return acl == null ? Acl.OPEN : acl;
    }

    /// The ACL as a snapshot keeps it: null if none was ever set, as with the system znodes of a fresh tree.
    public @Nullable List<Acl> storedAcl() {
        return acl;
    }

    public StoredStat storedStat() {
        return ZnodeRecord.stat(record);
    }

    /// The stat as clients see it: `cversion` counts creations and deletions, and only sessions show as
    /// owners.
    public Stat stat() {
        return ZnodeRecord.stat(record, dataLength(), children.size());
    }

    public int childCount() {
        return children.size();
    }

    public @Nullable Znode child(String name) {
        return children.get(ZnodeName.of(name));
    }

    /// In ascending order of their names.
    public Iterable<Znode> childZnodes() {
        return children;
    }

    /// What it is called below its parent; empty for the root.
    public String ownName() {
        return name().toString();
    }

    /// In ascending order.
    public Iterable<String> childNames() {
        return () -> {
            Iterator<Znode> each = children.iterator();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return each.hasNext();
                }

                @Override
                public String next() {
                    return each.next().name().toString();
                }
            };
        };
    }

    /// The same as a list.
    public List<String> childNameList() {
        return children.names();
    }

    /// The names of children in ascending order, from the first behind `after`, which need not be one, or from the
    /// first. Costs what it returns.
    ///
    /// @param bytes how much they may take together on the wire; one is returned even if it takes more
    public List<String> childNamesBehind(@Nullable String after, int bytes) {
        return children.namesBehind(after == null ? null : ZnodeName.of(after), bytes);
    }

    private long ownerField() {
        return ZnodeRecord.owner(record);
    }

    private OwnerType ownership() {
        return ZnodeRecord.ownership(record);
    }

    /// Whether it goes when a session ends: that of {@link #owner}.
    public boolean isEphemeral() {
        return ownership() == OwnerType.SESSION;
    }

    /// The session that an ephemeral znode belongs to; {@link SessionId#NONE} for others.
    public SessionId owner() {
        return isEphemeral() ? new SessionId(ownerField()) : SessionId.NONE;
    }

    public boolean isContainer() {
        return ownership() == OwnerType.CONTAINER;
    }

    public boolean isTtl() {
        return ownership() == OwnerType.TTL;
    }

    /// How long a znode with a TTL may stay childless and unchanged; 0 for others, and for one that stays for
    /// ever.
    public long ttlMillis() {
        return isTtl() ? OwnerType.ttlMillis(ownerField()) : 0;
    }

    @Override
    public String toString() {
        return "Znode[name=" + name() + ", dataLength=" + dataLength() + ", childCount=" + childCount() + ", "
                + storedStat() + "]";
    }
}
