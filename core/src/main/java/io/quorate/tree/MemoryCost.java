package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.protocol.snapshot.EncodedZnode;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The logical size of the parts of a tree: an upper estimate of their heap. It depends only on the
/// content, so it is the same on every server and after every restart.
public final class MemoryCost {
    /// A session, its connection, and room for its first ephemeral znodes.
    public static final int SESSION_BYTES = 2048;

    /// The objects that hold the children of a znode.
    static final int PARENT_BYTES = 128;

    private static final int ZNODE_BYTES = 72;

    /// Shorter data counts as this long, so that a decimal counter never grows.
    private static final int MIN_DATA_BYTES = 24;

    /// The additional object of a znode that cannot be {@linkplain Znode#packed packed}.
    private static final int UNPACKED_BYTES = 48;

    private static final int INDEX_ENTRY_BYTES = 96;
    private static final int ACL_LIST_BYTES = 192;
    private static final int IDENTITY_BYTES = 144;

    /// The smallest region of G1. An array does not share a region that it fills more than half.
    private static final int REGION_BYTES = 1 << 20;

    private static final int ARRAY_HEADER_BYTES = 16;

    private MemoryCost() {}

    /// The size of a znode without its children, its index entry and its shared ACL. The name counts twice, as
    /// it is also in the parent's cached list.
    static long ofZnode(int pathBytes, int nameBytes, int dataBytes, @Nullable List<Acl> acl) {
        return ZNODE_BYTES + (long) pathBytes + nameBytes + ofContent(dataBytes, acl);
    }

    /// About the size that a znode of a snapshot will have in a tree.
    public static long ofZnode(EncodedZnode znode) {
        int nameBytes = znode.pathTo() - ZnodeName.lastSlash(znode.path(), znode.pathFrom(), znode.pathTo()) - 1;
        int pathBytes = znode.pathTo() - znode.pathFrom();
        List<Acl> acl = Acl.OPEN.equals(znode.acl()) ? Acl.OPEN : znode.acl();
        return ofZnode(pathBytes, Math.clamp(nameBytes, 0, pathBytes), Math.max(0, znode.dataLength()), acl);
    }

    /// The part of {@link #ofZnode} that an update can change.
    static long ofContent(int dataBytes, @Nullable List<Acl> acl) {
        long data = dataBytes <= Znode.MAX_INLINE_BYTES
                ? Math.max(MIN_DATA_BYTES, dataBytes)
                : UNPACKED_BYTES + ofArray(dataBytes);
        return isOpen(acl) ? data : data + UNPACKED_BYTES;
    }

    /// The size of an array, with its share of the unusable rest of a region.
    public static long ofArray(int bytes) {
        if (bytes <= REGION_BYTES / 16) {
            return bytes;
        }
        long size = (long) bytes + ARRAY_HEADER_BYTES;
        return size <= REGION_BYTES ? REGION_BYTES / (REGION_BYTES / size) : 2 * Long.highestOneBit(size - 1);
    }

    /// About the most that a txn adds to the heap: twice its size, but a large value only once.
    public static long addedBy(LoggedTxn logged) {
        int bytes = logged.encoded().length;
        return logged.txn() instanceof Txn.Multi
                ? 2L * bytes
                : ofArray(bytes) + Math.min(bytes, Znode.MAX_INLINE_BYTES);
    }

    /// The entry of a path in the index of ephemeral, container, TTL or quota znodes.
    static long ofIndexEntry(String path) {
        return INDEX_ENTRY_BYTES + 2L * path.length();
    }

    /// One distinct ACL.
    static long ofAcl(List<Acl> acl) {
        long bytes = ACL_LIST_BYTES;
        for (Acl entry : acl) {
            bytes += ofIdentity(entry.identity());
        }
        return bytes;
    }

    /// An identity in an ACL or in the list of a connection.
    public static long ofIdentity(Identity identity) {
        return IDENTITY_BYTES + 2L * (identity.scheme().length() + identity.id().length());
    }

    /// @param acl an {@linkplain AclTable#intern interned} ACL, or null for one that was never set
    @SuppressWarnings("ReferenceEquality") // interned
    static boolean isOpen(@Nullable List<Acl> acl) {
        return acl == null || acl == Acl.OPEN;
    }

    /// The length of `path` in UTF-8.
    public static int utf8Length(String path) {
        int bytes = path.length();
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (c >= 0x80) {
                bytes += c < 0x800 || Character.isSurrogate(c) ? 1 : 2;
            }
        }
        return bytes;
    }
}
