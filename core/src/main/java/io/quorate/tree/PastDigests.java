package io.quorate.tree;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.DigestAt;
import io.quorate.protocol.txn.TxnDigest;
import java.util.ArrayList;
import java.util.List;

/// An immutable history of the tree's digest at certain zxids. ZooKeeper records the same zxids, so any two
/// running servers can be compared.
public final class PastDigests {
    /// The interval and the maximum size are the same as in ZooKeeper.
    private static final int INTERVAL = 128;

    private static final int MAX_SIZE = 1024;

    /// No digests are recorded up to this zxid, because a fuzzy snapshot may already include later txns.
    private final Zxid since;

    private final OrderedMap<Zxid, TxnDigest> digests;

    private PastDigests(Zxid since, OrderedMap<Zxid, TxnDigest> digests) {
        this.since = since;
        this.digests = digests;
    }

    /// @param since no digests are recorded up to and including this zxid
    public static PastDigests none(Zxid since) {
        return new PastDigests(since, OrderedMap.empty());
    }

    /// Returns a copy with the digest after the txn `zxid`, or this history if that zxid is not one to record.
    public PastDigests and(Zxid zxid, long digest) {
        if (zxid.counter() % INTERVAL != 0 || zxid.isAtMost(since)) {
            return this;
        }
        OrderedMap<Zxid, TxnDigest> kept = digests.size() < MAX_SIZE || digests.containsKey(zxid)
                ? digests
                : digests.without(digests.iterator().next().getKey());
        return new PastDigests(since, kept.with(zxid, new TxnDigest(TxnDigest.VERSION, digest)));
    }

    /// Returns up to 1024 digests, oldest first.
    public List<DigestAt> list() {
        List<DigestAt> list = new ArrayList<>(digests.size());
        digests.forEach(entry -> list.add(new DigestAt(entry.getKey(), entry.getValue())));
        return list;
    }
}
