package io.quorate.replica.peers;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.replica.Effect;
import io.quorate.replica.GuardSettings;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Rejoining;
import io.quorate.replica.Roster;
import io.quorate.replica.Settings;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.step.Outbox;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/// Keeps the {@link Roster}, and what the other servers report of their memory limits, of backups, and of their votes.
public final class PeerReports {
    /// Bounds the memory for non-members, because any peer can claim any server id.
    private static final int MAX_NON_MEMBERS = 100;

    /// The time of a backup that is further in the future comes from a wrong clock, and would hide all later backups.
    private static final long MAX_SKEW_MILLIS = TimeUnit.HOURS.toMillis(1);

    /// Each new time is written to disk on every voter, so a backup that keeps following counts only this often.
    private static final long FOLLOWING_BACKUP_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private final ServerId self;
    private final GuardSettings guards;
    private final Membership membership;
    private final Outbox outbox;

    /// The other servers whose last report said that they are rejoining.
    private final Set<ServerId> rejoining = new TreeSet<>();

    private final Map<ServerId, Long> memoryLimits = new TreeMap<>();
    private Map<ServerId, Long> publishedLimits = Map.of();
    private long ownLimitBytes;
    private Lineage lineage = Lineage.NONE;
    private long lastBackupMillis;
    private long joinedMillis;
    private Roster saved;

    public PeerReports(Settings settings, Recovered recovered, Membership membership, Outbox outbox) {
        self = settings.self();
        guards = settings.guards();
        this.membership = membership;
        this.outbox = outbox;
        saved = recovered.roster();
        lastBackupMillis = saved.lastBackupMillis();
        // Otherwise an operator has removed or replaced the history on purpose, and has left the roster behind.
        boolean hasHistory =
                recovered.currentEpoch() > 0 || recovered.tree().zxid().isAfter(Zxid.ZERO);
        boolean fitsHistory =
                hasHistory && recovered.currentEpoch() >= saved.lineage().recoveredEpoch();
        if ((fitsHistory || !recovered.mayVote()) && guards.healsFromPeers()) {
            lineage = saved.lineage();
            joinedMillis = saved.joinedMillis();
        }
    }

    /// Records the report of another server.
    public void onReport(ServerId from, PeerReport report, long nowMillis) {
        boolean isMember = membership.configurations().member(from) != null;
        if (from.equals(self)) {
            return;
        }
        if (report.memoryLimitBytes() == 0) {
            memoryLimits.remove(from);
        } else if (isMember || memoryLimits.size() < MAX_NON_MEMBERS) {
            memoryLimits.put(from, report.memoryLimitBytes());
        }
        if (isMember) {
            recordBackup(report.lastBackupMillis(), nowMillis);
        }
        HistorySummary history = report.history();
        if (isMember && report.rejoining() && (history == null || !history.isIntact()) && guards.healsFromPeers()) {
            rejoining.add(from);
        } else {
            rejoining.remove(from);
        }
    }

    /// Persists the roster if it has changed.
    public void save() {
        if (!publishedLimits.equals(memoryLimits)) {
            publishedLimits = Map.copyOf(memoryLimits);
        }
        Map<ServerId, Long> ownLimit = ownLimitBytes == 0 ? Map.of() : Map.of(self, ownLimitBytes);
        Roster roster = new Roster(lineage, ownLimit, lastBackupMillis, joinedMillis);
        if (!roster.equals(saved)) {
            saved = roster;
            outbox.emit(new Effect.SaveRoster(roster));
        }
    }

    /// When the latest backup was taken, in Unix time; 0 if none is known.
    public long lastBackupMillis() {
        return lastBackupMillis;
    }

    /// A backup has everything that this server has committed.
    ///
    /// @param isRepeated whether it keeps following, and has been counted before
    /// @return whether the time has been recorded
    public boolean onBackup(boolean isRepeated, long nowMillis) {
        boolean counts = !isRepeated || Math.abs(nowMillis - lastBackupMillis) >= FOLLOWING_BACKUP_MILLIS;
        if (counts) {
            recordBackup(nowMillis, nowMillis);
        }
        return counts;
    }

    /// @param takenMillis 0 for none
    private void recordBackup(long takenMillis, long nowMillis) {
        long latest = nowMillis + MAX_SKEW_MILLIS;
        if (takenMillis > 0 && takenMillis <= latest && (takenMillis > lastBackupMillis || lastBackupMillis > latest)) {
            lastBackupMillis = takenMillis;
        }
    }

    public long joinedMillis() {
        return joinedMillis;
    }

    public void setJoinedMillis(long millis) {
        joinedMillis = millis;
    }

    public Lineage lineage() {
        return lineage;
    }

    public void setLineage(Lineage next) {
        lineage = guards.healsFromPeers() ? next : Lineage.NONE;
    }

    public PeerReport own(boolean isRejoining, long recoveredEpoch, List<ServerId> enrolledVoters) {
        return new PeerReport(
                isRejoining && guards.healsFromPeers(),
                recoveredEpoch,
                // An observer's limit does not bind the ensemble.
                membership.isObserver() ? 0 : ownLimitBytes,
                lastBackupMillis,
                enrolledVoters);
    }

    public Rejoining rejoining(Rejoin own, boolean abstains, boolean hasLeader) {
        if (own == Rejoin.NONE && rejoining.isEmpty()) {
            return Rejoining.NONE;
        }
        List<ServerId> voters = membership.config().voterIds();
        List<ServerId> without = voters.stream()
                .filter(voter -> voter.equals(self) ? abstains : rejoining.contains(voter))
                .toList();
        List<ServerId> others =
                voters.stream().filter(voter -> !without.contains(voter)).toList();
        return new Rejoining(own, without, !hasLeader && !membership.config().isQuorum(others));
    }

    /// The memory limit of each other server that has reported one since this server's start. They are not saved, so
    /// that a restart lifts the limit of a server that is gone.
    public Map<ServerId, Long> memoryLimits() {
        return publishedLimits;
    }

    public Map<ServerId, Long> savedMemoryLimits() {
        return saved.memoryLimits();
    }

    public void setMemoryLimit(long bytes) {
        ownLimitBytes = bytes;
    }
}
