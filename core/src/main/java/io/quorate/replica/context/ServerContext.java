package io.quorate.replica.context;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.replica.LinkId;
import io.quorate.replica.ObserverSettings;
import io.quorate.replica.PeerLimits;
import io.quorate.replica.Recovered;
import io.quorate.replica.Settings;
import io.quorate.replica.history.History;
import io.quorate.replica.history.SnapshotSchedule;
import io.quorate.replica.liveness.DiskWatchdog;
import io.quorate.replica.liveness.LeaderTimeout;
import io.quorate.replica.liveness.ListeningTime;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.membership.ObserverMasterChoice;
import io.quorate.replica.membership.Oracle;
import io.quorate.replica.memory.TreeMemory;
import io.quorate.replica.peers.PeerReports;
import io.quorate.replica.peers.PeerSoftware;
import io.quorate.replica.peers.PeerTxnLimits;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.replica.voting.Standing;
import io.quorate.replica.voting.VotingState;
import io.quorate.session.ExpiryTable;
import io.quorate.session.LocalSessions;
import io.quorate.session.SessionIdGenerator;
import io.quorate.zab.election.Election;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.synchronization.RecentTxns;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/// Creates the parts that a server has in every role, and holds the few facts that one role leaves for the next. Only
/// the replica and its roles keep the context; other classes keep the parts that they use.
public final class ServerContext {
    /// The range of the random gap before the first session id, in milliseconds. It avoids the ids of an earlier
    /// start, of which only the live sessions are known.
    private static final int MIN_SESSION_ID_GAP = 10_000;

    private static final int MAX_SESSION_ID_GAP = 3_600_000;

    private final ReplicaClock clock;
    private final Outbox outbox;
    private final History history;
    private final Election election;
    private final Membership membership;
    private final PeerTxnLimits peerTxnLimits;
    private final PeerSoftware software;
    private final PeerReports reports;
    private final TreeMemory memory;
    private final SnapshotSchedule snapshots;
    private final Standing standing;
    private final Oracle oracle;
    private final DiskWatchdog disk;
    private final ListeningTime listening;
    private final LeaderTimeout leaderTimeout;
    private final AdminCalls adminCalls;
    private final ExpiryTable expiries = new ExpiryTable();
    private final SessionIdGenerator sessionIds;
    private final LocalSessions localSessions;
    private final SplittableRandom random;
    private final ObserverMasterChoice masters;

    private Settings settings;
    private boolean needsSnapshot;
    private boolean cannotTruncate;
    private boolean neededForQuorum;
    private long maxAcceptedEpoch;
    private boolean mayKeepEpoch;
    private long lastOutgoingLink;

    public ServerContext(Settings settings, Configurations configurations, Recovered recovered, long startMillis) {
        this.settings = settings;
        PeerLimits peers = settings.peers();
        random = new SplittableRandom(settings.seed());
        masters = new ObserverMasterChoice(random);
        clock = new ReplicaClock(settings.tickMillis(), startMillis);
        outbox = new Outbox();
        var recent = new RecentTxns(settings.recentTxns(), peers.syncs().recentBytes(), settings.txnCacheBytes());
        history = new History(recovered, recent, outbox);

        peerTxnLimits = new PeerTxnLimits(settings.self(), settings.txns(), recovered.peerTxnLimits());
        software = new PeerSoftware(peerTxnLimits);
        var backoff = new Election.ResendBackoff(peers.minRepeatMillis(), peers.maxRepeatMillis());
        election = new Election(
                settings.self(), configurations, backoff, settings.txns().maxReadBytes(), outbox);
        membership = new Membership(settings, history, election, clock, outbox, configurations);
        reports = new PeerReports(settings, recovered, membership, outbox);
        oracle = new Oracle(settings.self(), membership, clock, outbox);
        memory = new TreeMemory(settings, history, membership, reports, clock);
        snapshots = new SnapshotSchedule(
                settings.snapshots(),
                recovered.tree().zxid(),
                recovered.tree().znodeCount(),
                recovered.replayedTxns(),
                new SplittableRandom(settings.seed()));
        localSessions = new LocalSessions(settings.tickMillis());
        standing = new Standing(
                settings, recovered, history, membership, reports, oracle, localSessions, election, clock, outbox);
        disk = new DiskWatchdog(this::settings, history, clock, outbox);
        listening = new ListeningTime(settings.failover(), clock, disk);
        adminCalls = new AdminCalls(outbox);
        leaderTimeout = new LeaderTimeout(this::settings, history, disk, clock, outbox);
        sessionIds = new SessionIdGenerator(
                settings.self(), startMillis, random.nextLong(MIN_SESSION_ID_GAP, MAX_SESSION_ID_GAP));
        skipLiveSessionIds();
        mayKeepEpoch = settings.standalone() && !recovered.declaredNew() && recovered.currentEpoch() > 0;
    }

    /// Needed if the times of earlier starts are unknown, as with a data directory from ZooKeeper.
    private void skipLiveSessionIds() {
        history.tree().sessions().forEach(session -> sessionIds.skip(session.getKey()));
    }

    /// The settings in effect, which a reload replaces.
    public Settings settings() {
        return settings;
    }

    /// @param isBroadcasting whether this server has the history of an established leader
    public void reload(Settings next, boolean isBroadcasting) {
        Settings before = settings;
        settings = before.reloaded(next);
        if (!settings.guards().equals(before.guards())) {
            memory.reload(settings.guards(), isBroadcasting);
            standing.publish();
            election.notifier().announceStateToObservers();
        }
    }

    /// A role keeps the heartbeat with which it began, also after a reload.
    public void onNewRole() {
        listening.setHeartbeat(settings.failover());
        standing.onNewRole(settings.failover());
    }

    public ReplicaClock clock() {
        return clock;
    }

    public Outbox outbox() {
        return outbox;
    }

    public History history() {
        return history;
    }

    public Election election() {
        return election;
    }

    public Membership membership() {
        return membership;
    }

    public PeerTxnLimits peerTxnLimits() {
        return peerTxnLimits;
    }

    public PeerSoftware software() {
        return software;
    }

    public TreeMemory memory() {
        return memory;
    }

    public SnapshotSchedule snapshots() {
        return snapshots;
    }

    public PeerReports reports() {
        return reports;
    }

    public Standing standing() {
        return standing;
    }

    public Oracle oracle() {
        return oracle;
    }

    public DiskWatchdog disk() {
        return disk;
    }

    public ListeningTime listening() {
        return listening;
    }

    public LeaderTimeout leaderTimeout() {
        return leaderTimeout;
    }

    public ExpiryTable expiries() {
        return expiries;
    }

    public SessionIdGenerator sessionIds() {
        return sessionIds;
    }

    public LocalSessions localSessions() {
        return localSessions;
    }

    /// Whether this server has everything that it has acknowledged, so that it may vote and lead.
    public boolean hasFullVote() {
        return standing.state() instanceof VotingState.Voting;
    }

    /// See {@link PeerReports#onBackup}.
    public void onBackup(boolean isRepeated) {
        if (reports.onBackup(isRepeated, clock.wallMillis())) {
            standing.publish();
        }
    }

    public void markSynchronized() {
        if (!hasFullVote()) {
            skipLiveSessionIds();
        }
        mayKeepEpoch = false;
        standing.onSynchronized();
        leaderTimeout.onSynchronized();
    }

    /// Whether this server's history has diverged from the leader's, so that only a snapshot can repair it.
    public boolean needsSnapshot() {
        return needsSnapshot;
    }

    public void requireSnapshot(Sentence reason) {
        needsSnapshot = true;
        outbox.warn(reason + "; requesting a snapshot from the leader");
    }

    /// Whether the snapshot cannot be deferred, because this server's log does not fit its leader's.
    public boolean cannotTruncate() {
        return cannotTruncate;
    }

    public void onTruncationRefused() {
        cannotTruncate = true;
    }

    public void clearSnapshotRequest() {
        needsSnapshot = false;
        cannotTruncate = false;
        standing.setWrongTree(false);
    }

    /// Whether the last leader found no quorum while this server reported an empty history to get a snapshot.
    public boolean isNeededForQuorum() {
        return neededForQuorum;
    }

    public void setNeededForQuorum(boolean needed) {
        neededForQuorum = needed;
    }

    /// Remembers another member's accepted epoch. Otherwise a leader that steps down because of it could be elected
    /// again and again, each time with a quorum that does not know this epoch.
    public void recordAcceptedEpoch(long acceptedEpoch) {
        maxAcceptedEpoch = Math.max(maxAcceptedEpoch, acceptedEpoch);
    }

    /// Whether a standalone server starts without a new epoch, as in ZooKeeper. If a member's directory returned to
    /// ZooKeeper with a higher epoch, its old data would win the next election.
    public boolean keepsEpoch() {
        return mayKeepEpoch && reports.lineage().isOfEnsemble();
    }

    /// The highest accepted epoch of this server and, as far as it knows, of the other members.
    public long maxAcceptedEpoch() {
        return Math.max(maxAcceptedEpoch, history.acceptedEpoch());
    }

    /// The server to connect to: `leader`, or the next observer master.
    public ServerId nextMaster(ServerId leader) {
        boolean usesMasters =
                membership.isObserver() && settings.membership().observers().masters();
        return usesMasters ? masters.next(membership.config(), leader) : leader;
    }

    public void onSynchronizedWith(ServerId master) {
        masters.onSynchronized(membership.config(), master, election().leader());
    }

    public LinkId nextOutgoingLink() {
        return new LinkId(--lastOutgoingLink);
    }

    /// A random delay for an observer that has lost its link, so that the observers do not all reconnect at once.
    public long observerDelayNanos() {
        ObserverSettings observers = settings.membership().observers();
        boolean newRound = observers.masters() && masters.allTried();
        return randomDelayNanos(observers.delayMillis())
                + (newRound ? randomDelayNanos(observers.roundDelayMillis()) : 0);
    }

    private long randomDelayNanos(int maxMillis) {
        return maxMillis <= 0 ? 0 : random.nextLong(TimeUnit.MILLISECONDS.toNanos(maxMillis));
    }

    public AdminCalls adminCalls() {
        return adminCalls;
    }
}
