package io.quorate.replica.state;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.replica.Effect;
import io.quorate.replica.GuardSettings;
import io.quorate.replica.Recovered;
import io.quorate.replica.Roster;
import io.quorate.replica.Settings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/// What the servers tell each other in their {@link PeerReport}s: the latest recovery, the former members, who is
/// rejoining, and the memory limits. Each server passes on the first two, so that one survivor is enough to know them.
public final class Members {
    /// Bounds the memory for non-members, because any peer can claim any server id.
    private static final int MAX_NON_MEMBERS = 100;

    /// The time of a backup that is further in the future comes from a wrong clock, and would hide all later backups.
    private static final long MAX_SKEW_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final ServerId self;
    private final GuardSettings guards;
    private final Membership membership;
    private final Outbox outbox;
    private final Set<ServerId> former = new TreeSet<>();
    /// The former members in each member's last report, including those that were no voters here at that time.
    private final Map<ServerId, List<ServerId>> reportedFormer = new TreeMap<>();

    /// The other servers whose last report said that they are rejoining.
    private final Set<ServerId> rejoining = new TreeSet<>();

    private final Map<ServerId, Long> memoryLimits = new TreeMap<>();
    private Map<ServerId, Long> publishedLimits = Map.of();
    private long ownLimitBytes;
    private long recoveredEpoch;
    private long birthMillis;
    private long lastBackupMillis;
    private long joinedMillis;
    private Roster saved;

    Members(Settings settings, Recovered recovered, Membership membership, Outbox outbox) {
        self = settings.self();
        guards = settings.guards();
        this.membership = membership;
        this.outbox = outbox;
        saved = recovered.roster();
        lastBackupMillis = saved.lastBackupMillis();
        // Otherwise an operator has removed or replaced the history on purpose, and has left the roster behind.
        boolean fitsHistory = !recovered.mayVote() || recovered.currentEpoch() >= Math.max(1, saved.recoveredEpoch());
        if (fitsHistory && guards.healsFromPeers()) {
            recoveredEpoch = saved.recoveredEpoch();
            birthMillis = saved.birthMillis();
            joinedMillis = saved.joinedMillis();
            former.addAll(saved.formerMembers());
        }
    }

    /// Records the report of another server. Call {@link #save} afterwards.
    void onReport(ServerId from, PeerReport report) {
        boolean isMember = membership.configurations().member(from) != null;
        if (from.equals(self)) {
            return;
        }
        if (report.memoryLimitBytes() == 0) {
            memoryLimits.remove(from);
        } else if (isMember || memoryLimits.size() < MAX_NON_MEMBERS) {
            memoryLimits.put(from, report.memoryLimitBytes());
        }
        if (!isMember || !guards.healsFromPeers()) {
            return;
        }
        if (report.rejoining()) {
            rejoining.add(from);
        } else {
            rejoining.remove(from);
        }
        if (report.recoveredEpoch() > recoveredEpoch) {
            recoveredEpoch = report.recoveredEpoch();
            former.clear();
            reportedFormer.clear();
        }
        if (report.recoveredEpoch() == recoveredEpoch) {
            reportedFormer.put(from, report.formerMembers());
            addFormerReportedBy(from);
        }
    }

    /// Adds the former members in the last report of `member`, as far as they are voters now.
    void addFormerReportedBy(ServerId member) {
        reportedFormer.getOrDefault(member, List.of()).forEach(this::addFormer);
    }

    void addFormer(ServerId server) {
        if (guards.healsFromPeers() && membership.configurations().isVoter(server)) {
            former.add(server);
        }
    }

    /// Persists the roster if it has changed.
    void save() {
        former.removeIf(server -> membership.configurations().member(server) == null);
        if (!publishedLimits.equals(memoryLimits)) {
            publishedLimits = Map.copyOf(memoryLimits);
        }
        Map<ServerId, Long> ownLimit = ownLimitBytes == 0 ? Map.of() : Map.of(self, ownLimitBytes);
        Roster roster = new Roster(recoveredEpoch, former, ownLimit, birthMillis, lastBackupMillis, joinedMillis);
        if (!roster.equals(saved)) {
            saved = roster;
            outbox.emit(new Effect.SaveRoster(roster));
        }
    }

    /// When the latest backup was taken, in Unix time; 0 if none is known.
    public long lastBackupMillis() {
        return lastBackupMillis;
    }

    /// @param takenMillis 0 for none
    void onBackup(long takenMillis, long nowMillis) {
        long latest = nowMillis + MAX_SKEW_MILLIS;
        if (takenMillis > 0 && takenMillis <= latest && (takenMillis > lastBackupMillis || lastBackupMillis > latest)) {
            lastBackupMillis = takenMillis;
        }
    }

    long joinedMillis() {
        return joinedMillis;
    }

    void setJoinedMillis(long millis) {
        joinedMillis = millis;
    }

    long birthMillis() {
        return birthMillis;
    }

    void setBirthMillis(long millis) {
        birthMillis = guards.healsFromPeers() ? millis : 0;
    }

    PeerReport report(boolean isRejoining, boolean showsBirth) {
        return new PeerReport(
                isRejoining && guards.healsFromPeers(),
                recoveredEpoch,
                showsBirth ? birthMillis : 0,
                // A leader of release 0.3.0 would apply an observer's limit.
                membership.isObserver() ? 0 : ownLimitBytes,
                lastBackupMillis,
                List.copyOf(former));
    }

    /// The epoch with which the latest recovery began; 0 if none is known.
    public long recoveredEpoch() {
        return recoveredEpoch;
    }

    boolean isFormer(ServerId server) {
        return former.contains(server);
    }

    /// The other servers that are known to be rejoining.
    Set<ServerId> rejoining() {
        return Collections.unmodifiableSet(rejoining);
    }

    /// The memory limit of each other server that has reported one since this server's start. They are not saved, so
    /// that a restart lifts the limit of a server that is gone.
    Map<ServerId, Long> memoryLimits() {
        return publishedLimits;
    }

    Map<ServerId, Long> savedMemoryLimits() {
        return saved.memoryLimits();
    }

    void setMemoryLimit(long bytes) {
        ownLimitBytes = bytes;
    }
}
