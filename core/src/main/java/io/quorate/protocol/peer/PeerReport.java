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
/// @param rejoining whether the sender may lack txns that it has acknowledged, and must not count for a quorum
/// @param recoveredEpoch the epoch with which the latest recovery began; 0 if the sender knows of none
/// @param historyId when the first leader of the sender's history was elected, since 1970; 0 if unknown
/// @param memoryLimitBytes the largest tree that the sender can hold; 0 for no limit
/// @param lastBackupMillis when the latest backup that the sender knows of was taken, since 1970; 0 for none
/// @param enrolledVoters the voters that are known to have had a leader's history since that recovery
/// @param outdated whether the sender is rejoining with an older copy of its files, so that it may have accepted a
///     higher epoch than they show
/// @param progress null if the sender does not track it
/// @param history null if the sender does not report it
/// @param fork null if the sender cannot report forks
public record PeerReport(
        boolean rejoining,
        long recoveredEpoch,
        long historyId,
        long memoryLimitBytes,
        long lastBackupMillis,
        List<ServerId> enrolledVoters,
        boolean outdated,
        @Nullable Progress progress,
        @Nullable HistorySummary history,
        @Nullable Fork fork) {
    public static final PeerReport NONE = new PeerReport(false, 0, 0, 0, 0, List.of());

    public PeerReport {
        enrolledVoters = List.copyOf(enrolledVoters);
    }

    public PeerReport(
            boolean rejoining,
            long recoveredEpoch,
            long historyId,
            long memoryLimitBytes,
            long lastBackupMillis,
            List<ServerId> enrolledVoters) {
        this(
                rejoining,
                recoveredEpoch,
                historyId,
                memoryLimitBytes,
                lastBackupMillis,
                enrolledVoters,
                false,
                null,
                null,
                null);
    }

    public PeerReport with(boolean isOutdated, @Nullable Progress known, @Nullable HistorySummary own) {
        return new PeerReport(
                rejoining,
                recoveredEpoch,
                historyId,
                memoryLimitBytes,
                lastBackupMillis,
                enrolledVoters,
                isOutdated,
                known,
                own,
                fork);
    }

    public PeerReport withFork(@Nullable Fork own) {
        return new PeerReport(
                rejoining,
                recoveredEpoch,
                historyId,
                memoryLimitBytes,
                lastBackupMillis,
                enrolledVoters,
                outdated,
                progress,
                history,
                own);
    }

    /// A new leader must choose a higher epoch than this one.
    public long knownEpoch() {
        return history == null ? 0 : history.knownEpoch();
    }

    public Fork forkOrNone() {
        return fork == null ? Fork.NONE : fork;
    }

    void write(JuteWriter out) {
        out.writeBoolean(rejoining);
        out.writeLong(recoveredEpoch);
        out.writeLong(historyId);
        out.writeLong(memoryLimitBytes);
        out.writeLong(lastBackupMillis);
        out.writeInt(enrolledVoters.size());
        enrolledVoters.forEach(server -> out.writeLong(server.value()));
    }

    static PeerReport read(JuteReader in) {
        boolean rejoining = in.readBoolean();
        long recoveredEpoch = in.readLong();
        if (recoveredEpoch < 0 || recoveredEpoch > Integer.MAX_VALUE) {
            throw new MalformedException(
                    "recovery in epoch " + recoveredEpoch + "; expected 0 to " + Integer.MAX_VALUE);
        }
        long historyId = in.readLong();
        long memoryLimitBytes = Math.max(0, in.readLong());
        long lastBackupMillis = in.readLong();
        List<ServerId> enrolledVoters = in.readVector(Long.BYTES, id -> new ServerId(id.readLong()));
        return new PeerReport(rejoining, recoveredEpoch, historyId, memoryLimitBytes, lastBackupMillis, enrolledVoters);
    }
}
