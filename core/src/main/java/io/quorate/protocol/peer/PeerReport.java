package io.quorate.protocol.peer;

import io.quorate.model.ServerId;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a server tells the others about itself and the ensemble's past. The last four components are
/// {@link TaggedFields fields} of their own, and the others are encoded as:
///
/// ```
/// boolean rejoining, long recoveredEpoch, long historyId, long memoryLimitBytes, long lastBackupMillis,
/// int count, { long enrolledVoter }...
/// ```
///
/// @param rejoining whether the sender has no vote, and must not count for a quorum
/// @param recoveredEpoch the epoch with which the sender's history was recovered, once that history serves; else 0
/// @param memoryLimitBytes the largest tree that the sender can hold; 0 for no limit
/// @param lastBackupMillis when the latest backup that the sender knows of was taken, since 1970; 0 for none
/// @param enrolledVoters only for release 0.6.0, which votes with an empty directory unless it is listed here
/// @param outdated whether the sender is rejoining with an older copy of its files, so that it may have accepted a
///     higher epoch than they show
/// @param progress null if the sender does not track it
/// @param history null if the sender does not report it
/// @param lineage null if the sender runs ZooKeeper, or has `healFromPeers=false`
public record PeerReport(
        boolean rejoining,
        long recoveredEpoch,
        long memoryLimitBytes,
        long lastBackupMillis,
        List<ServerId> enrolledVoters,
        boolean outdated,
        @Nullable Progress progress,
        @Nullable HistorySummary history,
        @Nullable Lineage lineage) {
    public static final PeerReport NONE = new PeerReport(false, 0, 0, 0, List.of());

    public PeerReport {
        enrolledVoters = List.copyOf(enrolledVoters);
    }

    public PeerReport(
            boolean rejoining,
            long recoveredEpoch,
            long memoryLimitBytes,
            long lastBackupMillis,
            List<ServerId> enrolledVoters) {
        this(rejoining, recoveredEpoch, memoryLimitBytes, lastBackupMillis, enrolledVoters, false, null, null, null);
    }

    public PeerReport with(
            boolean isOutdated, @Nullable Progress known, @Nullable HistorySummary own, @Nullable Lineage ofOwn) {
        return new PeerReport(
                rejoining,
                recoveredEpoch,
                memoryLimitBytes,
                lastBackupMillis,
                enrolledVoters,
                isOutdated,
                known,
                own,
                ofOwn);
    }

    /// A new leader must choose a higher epoch than this one.
    public long knownEpoch() {
        return history == null ? 0 : history.knownEpoch();
    }

    /// Whether only the progress and the history differ, which change with each txn.
    public boolean saysTheSameAs(PeerReport other) {
        return with(false, null, null, lineage).equals(other.with(false, null, null, other.lineage));
    }

    long historyId() {
        return lineage == null ? 0 : lineage.id();
    }

    void write(JuteWriter out) {
        out.writeBoolean(rejoining);
        out.writeLong(recoveredEpoch);
        out.writeLong(historyId());
        out.writeLong(memoryLimitBytes);
        out.writeLong(lastBackupMillis);
        out.writeInt(enrolledVoters.size());
        enrolledVoters.forEach(server -> out.writeLong(server.value()));
    }

    /// The lineage of the result has only the id.
    static PeerReport read(JuteReader in) {
        boolean rejoining = in.readBoolean();
        long recoveredEpoch = readEpoch(in);
        long historyId = in.readLong();
        long memoryLimitBytes = Math.max(0, in.readLong());
        long lastBackupMillis = in.readLong();
        List<ServerId> enrolledVoters = in.readVector(Long.BYTES, id -> new ServerId(id.readLong()));
        return new PeerReport(rejoining, recoveredEpoch, memoryLimitBytes, lastBackupMillis, enrolledVoters)
                .with(false, null, null, Lineage.shared(historyId));
    }

    static long readEpoch(JuteReader in) {
        long epoch = in.readLong();
        if (epoch < 0 || epoch > Integer.MAX_VALUE) {
            throw new MalformedException("report with the epoch " + epoch + "; expected 0 to " + Integer.MAX_VALUE);
        }
        return epoch;
    }
}
