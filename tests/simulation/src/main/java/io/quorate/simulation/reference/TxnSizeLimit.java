package io.quorate.simulation.reference;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.protocol.txn.TxnHeader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The size limit of a txn: twice the default `jute.maxbuffer`, which is the most that the log and the peers
/// can read.
final class TxnSizeLimit {
    private static final int LIMIT = 2 * 0xFFFFF;
    private static final TxnHeader ANY_HEADER = new TxnHeader(SessionId.NONE, 0, Zxid.ZERO, 0);
    private static final TxnDigest ANY_DIGEST = new TxnDigest(TxnDigest.VERSION, 0);

    private TxnSizeLimit() {}

    static boolean isExceededBy(Txn txn) {
        return isLarge(txn) && TxnCodec.encode(ANY_HEADER, txn, ANY_DIGEST).length > LIMIT;
    }

    /// Whether replacing the `auth` entries alone adds more than the limit. This error precedes all others.
    static boolean isExceededByLogins(Request request, List<Identity> identities) {
        List<Request> operations = request instanceof Request.Multi multi ? multi.operations() : List.of(request);
        long added = 0;
        for (Request operation : operations) {
            var acl = operation instanceof Request.Create create
                    ? create.acl()
                    : operation instanceof Request.SetAcl setAcl ? setAcl.acl() : null;
            for (@Nullable Acl entry : acl == null ? Set.<Acl>of() : new HashSet<>(acl)) {
                List<Acl> stored = entry == null ? null : Permissions.toStore(List.of(entry), identities);
                if (entry != null && stored != null) {
                    added += Math.max(
                            0, stored.stream().mapToLong(TxnSizeLimit::bytes).sum() - bytes(entry));
                }
            }
        }
        return added > LIMIT;
    }

    /// Whether the paths that the removeRecursive operations of a multi delete exceed the limit, even if the multi
    /// then fails.
    static boolean isExceededBySubtrees(List<List<Txn>> members) {
        return members.stream()
                        .filter(parts -> parts.size() > 1)
                        .flatMap(List::stream)
                        .mapToLong(txn -> txn instanceof Txn.Delete delete ? bytes(delete.path()) : 0)
                        .sum()
                > LIMIT;
    }

    private static long bytes(Acl entry) {
        return (long) Integer.BYTES
                + bytes(entry.identity().scheme())
                + bytes(entry.identity().id());
    }

    private static int bytes(String text) {
        return Integer.BYTES + text.getBytes(StandardCharsets.UTF_8).length;
    }

    /// The closeSession txn for a session that owns `paths`. It lists as many sorted paths as fit. Unlisted
    /// ephemerals are deleted too.
    static Txn closeSession(List<String> paths) {
        int room = LIMIT - TxnCodec.encode(ANY_HEADER, new Txn.CloseSession(List.of()), ANY_DIGEST).length;
        List<String> listed = new ArrayList<>();
        for (String path : paths.stream().sorted().toList()) {
            room -= bytes(path);
            if (room < 0) {
                break;
            }
            listed.add(path);
        }
        return new Txn.CloseSession(listed);
    }

    /// A cheap filter that avoids encoding most txns.
    private static boolean isLarge(Txn txn) {
        return switch (txn) {
            case Txn.Multi(List<Txn> txns) -> txns.size() > 8 || txns.stream().anyMatch(TxnSizeLimit::isLarge);
            case Txn.Create create ->
                isLarge(
                        create.data() == null ? 0 : create.data().length,
                        create.acl().size());
            case Txn.SetData setData -> isLarge(setData.data() == null ? 0 : setData.data().length, 0);
            case Txn.SetAcl setAcl -> isLarge(0, setAcl.acl().size());
            case Txn.Delete _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Failed _ -> false;
        };
    }

    private static boolean isLarge(int dataBytes, int aclEntries) {
        return dataBytes > 10_000 || aclEntries > 100;
    }
}
