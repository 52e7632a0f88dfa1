package io.quorate.protocol.peer;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import java.util.List;

/// The history on a server's disk, whether or not the server may vote with it. Part of a {@link PeerReport}:
///
/// ```
/// long id, long unused, long epoch, long last, long committed, boolean votes, boolean damaged, boolean written,
/// boolean unwritten, long knownEpoch, boolean intact, boolean givenUp, Holding
/// ```
///
/// Release 0.6.0 ends it after `knownEpoch`.
///
/// @param epoch the server's current epoch
/// @param last the last zxid; in damaged files, the last one that can be read
/// @param committed the last txn in damaged files that is known to be committed; otherwise {@link Zxid#ZERO}
/// @param votes whether the server votes with this history
/// @param written whether a client has ever changed the tree. Damaged files count as written
/// @param knownEpoch the highest epoch that the server's files or its roll call show; 0 if unknown
public record HistorySummary(
        Condition condition,
        long epoch,
        Zxid last,
        Zxid committed,
        boolean votes,
        boolean written,
        long knownEpoch,
        Holding holding) {

    public enum Condition {
        INTACT,
        /// The server has not finished taking a leader's history.
        INCOMPLETE,
        /// It is an older copy.
        OUTDATED,
        DAMAGED,
        /// The server will set it aside for any leader's.
        GIVEN_UP
    }

    /// ZooKeeper sends no summary, but its vote is at least its history.
    public static HistorySummary ofVote(long epoch, Zxid last) {
        return new HistorySummary(
                Condition.INTACT, epoch, last, Zxid.ZERO, true, last.isAfter(Zxid.ZERO), 0, Holding.upTo(last));
    }

    public boolean isIntact() {
        return condition == Condition.INTACT;
    }

    public boolean isDamaged() {
        return condition == Condition.DAMAGED;
    }

    public boolean isGivenUp() {
        return condition == Condition.GIVEN_UP;
    }

    public boolean hasTxns() {
        return last.isAfter(Zxid.ZERO);
    }

    /// Whether this history would win an election against `other`.
    public boolean isBeyond(HistorySummary other) {
        return epoch == other.epoch ? last.isAfter(other.last) : epoch > other.epoch;
    }

    void write(long id, JuteWriter out) {
        out.writeLong(id);
        // Release 0.6.0 reads the age of the oldest znode here. These values make it compare only the ids.
        out.writeLong(id == 0 ? Long.MAX_VALUE : 0);
        List.of(epoch, last.value(), committed.value()).forEach(out::writeLong);
        List.of(votes, isDamaged(), written, !written).forEach(out::writeBoolean);
        out.writeLong(knownEpoch);
        List.of(isIntact(), isGivenUp()).forEach(out::writeBoolean);
        holding.write(out);
    }

    /// Reads all after the id.
    ///
    /// @param recoveredEpoch with `isFork`, tells the condition in a summary of release 0.6.0
    static HistorySummary read(JuteReader in, boolean isOutdated, long recoveredEpoch, boolean isFork) {
        long _ = in.readLong();
        long epoch = in.readLong();
        Zxid last = new Zxid(in.readLong());
        Zxid committed = new Zxid(in.readLong());
        boolean votes = in.readBoolean();
        boolean damaged = in.readBoolean();
        boolean written = in.readBoolean();
        boolean _ = in.readBoolean();
        long knownEpoch = PeerReport.readEpoch(in);
        boolean hasMore = in.remaining() > 0;
        boolean intact = hasMore ? in.readBoolean() : votes || isFork;
        boolean givenUp = hasMore ? in.readBoolean() : epoch < recoveredEpoch;
        Condition usable = intact ? Condition.INTACT : isOutdated ? Condition.OUTDATED : Condition.INCOMPLETE;
        return new HistorySummary(
                damaged ? Condition.DAMAGED : givenUp ? Condition.GIVEN_UP : usable,
                epoch,
                last,
                committed,
                votes,
                written,
                // Release 0.6.0 omits the epochs of a fork. Its learners would then count as clones.
                isFork ? Math.clamp(epoch, knownEpoch, Integer.MAX_VALUE) : knownEpoch,
                hasMore ? Holding.read(in) : Holding.upTo(last));
    }
}
