package io.quorate.protocol.peer;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Which history a directory has. Epochs and zxids repeat in every history, so they can be compared only under one id.
/// See `docs/decisions/histories.md`. Encoded in the order of its components.
///
/// @param id 0 for no history, and for one that only ZooKeeper has named
/// @param aloneEpoch the last epoch that this server has begun while the history was new
/// @param hasHadZooKeeper whether a ZooKeeper server may have a copy, which then has the id 0
public record Lineage(long id, Origin origin, long aloneEpoch, boolean hasHadZooKeeper, Ancestry ancestry) {
    public static final Lineage NONE = shared(0);

    /// Release 0.6.0 takes its ids from the clock, so they are all higher.
    private static final long MAX_ID = 1L << 39;

    private static final int MAX_FORMER_IDS = 32;

    /// Every origin but `SHARED` is *new*: no quorum with a second voter has continued the history. Encoded by name.
    public enum Origin {
        SHARED,
        /// It gets its id when it starts as a member.
        STANDALONE,
        /// It ran standalone, and is a member now.
        SEED,
        ONLY_VOTER,
        RESTORE,
        RECOVERY,
        /// A quorum has served without it.
        APART;

        /// An origin of a later release has the fewest rights.
        public static Origin named(String name) {
            return Stream.of(values())
                    .filter(origin -> origin.name().equals(name))
                    .findFirst()
                    .orElse(APART);
        }
    }

    /// The histories from which this one has parted.
    ///
    /// @param formerIds the latest first. After a recovery, also the ids that it saw on the other servers
    /// @param partedAt the last txn that this history has kept of the first of these
    /// @param recoveredEpoch the epoch that `quorate recover` chose; 0 unless the history began that way
    /// @param seenEpoch the highest epoch that the command saw. It stays if the recovery is set apart
    public record Ancestry(List<Long> formerIds, Zxid partedAt, long recoveredEpoch, long seenEpoch) {
        public static final Ancestry NONE = new Ancestry(List.of(), Zxid.ZERO, 0, 0);

        public Ancestry {
            formerIds = formerIds.stream().distinct().limit(MAX_FORMER_IDS).toList();
        }
    }

    public static Lineage shared(long id) {
        return new Lineage(id, Origin.SHARED, 0, false, Ancestry.NONE);
    }

    /// A history that a server begins alone.
    ///
    /// @param seed equal for directories that must get the same id
    public static Lineage begin(Origin origin, long epoch, long seed) {
        return new Lineage(idFrom(seed), origin, epoch, false, Ancestry.NONE);
    }

    /// The restored state of a backup. Its first leader draws another id, so that two restores are no clones.
    public static Lineage restored(Zxid last, long treeDigest) {
        long id = idFrom(seedOf(last, treeDigest));
        return new Lineage(id, Origin.RESTORE, last.epoch(), false, new Ancestry(List.of(id), last, 0, 0));
    }

    /// Whether this is a restore that has begun no epoch yet. Until then, a drawn id is not final.
    public boolean awaitsFirstLeader() {
        return origin == Origin.RESTORE && aloneEpoch == ancestry.partedAt.epoch();
    }

    /// Whether both histories have begun with the same txns, and neither can go on without a second voter.
    public boolean beganLike(Lineage other) {
        return ancestry.equals(other.ancestry)
                && ancestry.partedAt.isAfter(Zxid.ZERO)
                && origin != Origin.ONLY_VOTER
                && other.origin != Origin.ONLY_VOTER;
    }

    /// Whether an operator has chosen this history, so that only an operator may give it up.
    public boolean isChosen() {
        return origin == Origin.RESTORE || ancestry.recoveredEpoch > 0 || ancestry.seenEpoch > 0;
    }

    /// Whether other servers may have gone on with this history.
    public boolean isOfEnsemble() {
        return (id != 0 && !hasIdOfBackup()) || hasHadZooKeeper;
    }

    /// The history after ZooKeeper has led or followed with it. ZooKeeper's other servers do not have a backup's id.
    public Lineage continuedByZooKeeper() {
        Lineage shared = origin == Origin.STANDALONE ? NONE : hasIdOfBackup() ? withId(0) : this;
        return shared.asShared().withZooKeeper();
    }

    private boolean hasIdOfBackup() {
        return ancestry.formerIds.contains(id);
    }

    public static long idFrom(long seed) {
        return new SplittableRandom(seed).nextLong(1, MAX_ID);
    }

    /// The seed of a directory that was restored or has run standalone. Equal copies agree on it.
    public static long seedOf(Zxid last, long treeDigest) {
        return 31 * treeDigest + last.value();
    }

    public boolean isNew() {
        return origin != Origin.SHARED;
    }

    public Lineage withId(long other) {
        return new Lineage(other, origin, aloneEpoch, hasHadZooKeeper, ancestry);
    }

    public Lineage withOrigin(Origin other, long epoch) {
        return new Lineage(id, other, epoch, hasHadZooKeeper, ancestry);
    }

    public Lineage asShared() {
        return withOrigin(Origin.SHARED, 0);
    }

    public Lineage withZooKeeper() {
        return new Lineage(id, origin, aloneEpoch, true, ancestry);
    }

    public Lineage withAncestry(Ancestry other) {
        return new Lineage(id, origin, aloneEpoch, hasHadZooKeeper, other);
    }

    public long recoveredEpoch() {
        return ancestry.recoveredEpoch;
    }

    /// This history's id, and then its former ones. A standalone server has the id 0 too, but shares it with no other.
    public List<Long> ids() {
        boolean isUnnamed = id == 0 && origin == Origin.STANDALONE && !hasHadZooKeeper;
        return Stream.concat(isUnnamed ? Stream.of() : Stream.of(id), ancestry.formerIds.stream())
                .toList();
    }

    /// Whether this history has parted from `other` with all txns up to `txn`.
    public boolean continues(Lineage other, Zxid txn) {
        return ancestry.formerIds.indexOf(other.id) == 0 && txn.isAtMost(ancestry.partedAt);
    }

    /// Whether the recovery of this history overrules `other`, which has reached `epoch`. Of two recoveries of one
    /// history, the one with the higher epoch wins.
    public boolean replaces(Lineage other, long epoch) {
        return Math.max(epoch, other.recoveredEpoch()) < recoveredEpoch()
                && other.ids().stream().anyMatch(ancestry.formerIds::contains);
    }

    void write(JuteWriter out) {
        out.writeLong(id);
        out.writeString(origin.name());
        out.writeLong(aloneEpoch);
        out.writeBoolean(hasHadZooKeeper);
        out.writeInt(ancestry.formerIds.size());
        ancestry.formerIds.forEach(out::writeLong);
        List.of(ancestry.partedAt.value(), ancestry.recoveredEpoch, ancestry.seenEpoch)
                .forEach(out::writeLong);
    }

    static Lineage read(JuteReader in) {
        return new Lineage(
                in.readLong(),
                Origin.named(in.readNonNullString("origin of a history")),
                PeerReport.readEpoch(in),
                in.readBoolean(),
                new Ancestry(
                        in.readVector(Long.BYTES, JuteReader::readLong),
                        new Zxid(in.readLong()),
                        PeerReport.readEpoch(in),
                        PeerReport.readEpoch(in)));
    }
}
