package io.quorate.protocol;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes ACLs and identities for requests, txns, snapshots and quorum packets.
///
/// ```
/// Id   ustring scheme, ustring id
/// ACL  int permissions, Id
/// ```
public final class AclCodec {
    /// The minimum size of an identity on the wire.
    public static final int MIN_IDENTITY_BYTES = 8;

    private static final int MIN_ACL_BYTES = 4 + MIN_IDENTITY_BYTES;

    /// Most creates have the open ACL, which is recognized and written as a whole.
    private static final byte[] OPEN = encoded(Acl.OPEN);

    private AclCodec() {}

    /// Reads an ACL that a server has already validated. Returns `ifNull` for a null vector.
    public static List<Acl> readStored(JuteReader in, List<Acl> ifNull) {
        if (in.skipIfNext(OPEN)) {
            return Acl.OPEN;
        }
        int count = in.readCount(MIN_ACL_BYTES);
        if (count < 0) {
            return ifNull;
        }
        Acl[] acl = new Acl[count];
        for (int i = 0; i < count; i++) {
            acl[i] = new Acl(in.readInt(), readIdentity(in));
        }
        return List.of(acl);
    }

    /// Reads an ACL from a client request. Returns null for a null vector. An entry that lacks its scheme or id
    /// is returned as null, except that `auth` needs no id, and some clients send none.
    public static @Nullable List<@Nullable Acl> readRequested(JuteReader in) {
        if (in.skipIfNext(OPEN)) {
            return Collections.<@Nullable Acl>singletonList(Acl.OPEN.get(0));
        }
        int count = in.readCount(MIN_ACL_BYTES);
        if (count < 0) {
            return null;
        }
        @Nullable Acl[] acl = new @Nullable Acl[count];
        for (int i = 0; i < count; i++) {
            int permissions = in.readInt();
            String scheme = in.readString();
            String id = in.readString();
            acl[i] = requestedEntry(permissions, scheme, id);
        }
        return Collections.unmodifiableList(Arrays.asList(acl));
    }

    private static @Nullable Acl requestedEntry(int permissions, @Nullable String scheme, @Nullable String id) {
        if (scheme == null || (id == null && !scheme.equals(Identity.AUTH))) {
            return null;
        }
        return new Acl(permissions, identity(scheme, id == null ? "" : id));
    }

    public static void write(@Nullable List<? extends @Nullable Acl> acl, JuteWriter out) {
        if (acl == null) {
            out.writeInt(-1);
        } else if (acl.size() == 1 && Acl.OPEN.get(0).equals(acl.get(0))) {
            out.writeBytes(OPEN);
        } else {
            writeEntries(acl, out);
        }
    }

    private static byte[] encoded(List<Acl> acl) {
        JuteWriter out = new JuteWriter();
        writeEntries(acl, out);
        return out.toByteArray();
    }

    private static void writeEntries(List<? extends @Nullable Acl> acl, JuteWriter out) {
        out.writeInt(acl.size());
        for (Acl entry : acl) {
            if (entry == null) {
                out.writeInt(0);
                out.writeString(null);
                out.writeString(null);
            } else {
                out.writeInt(entry.permissions());
                writeIdentity(entry.identity(), out);
            }
        }
    }

    public static Identity readIdentity(JuteReader in) {
        return identity(in.readNonNullString("scheme of an identity"), in.readNonNullString("id of an identity"));
    }

    /// Shares `world:anyone`, which would otherwise be over a third of each small create in a large multi.
    private static Identity identity(String scheme, String id) {
        Identity anyone = Identity.ANYONE;
        return anyone.scheme().equals(scheme) && anyone.id().equals(id) ? anyone : new Identity(scheme, id);
    }

    public static void writeIdentity(Identity identity, JuteWriter out) {
        out.writeString(identity.scheme());
        out.writeString(identity.id());
    }
}
