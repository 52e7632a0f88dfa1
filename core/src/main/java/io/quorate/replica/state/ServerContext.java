package io.quorate.replica.state;

import io.quorate.model.ControlCharacters;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.replica.Effect;
import io.quorate.replica.Effects;
import io.quorate.replica.LinkId;
import io.quorate.replica.ObserverSettings;
import io.quorate.replica.PeerLimits;
import io.quorate.replica.Recovered;
import io.quorate.replica.Settings;
import io.quorate.session.LocalSessions;
import io.quorate.session.SessionIds;
import io.quorate.tree.Tree;
import io.quorate.zab.election.Election;
import io.quorate.zab.election.ElectionOutput;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.synchronization.RecentTxns;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/// What this server has in every role: its settings, history and membership, its part in elections, the time, and the
/// effects that the event under way is to have.
public final class ServerContext implements ElectionOutput {
    /// ZooKeeper's.
    private static final int READ_ONLY_GRACE_MILLIS = 2000;

    /// Of the ids of sessions, in milliseconds, where nothing but the living ones tells which were
    /// given.
    private static final int LEAST_LEFT_OUT = 10_000;

    private static final int MOST_LEFT_OUT = 3_600_000;

    private final Settings settings;
    private final History history;
    private final Election election;
    private final boolean mayVote;
    private final SessionIds sessionIds;
    private final LocalSessions localSessions;
    private final SplittableRandom random;
    private final ObserverMasterChoice masters;
    private final Membership membership;

    private Effects effects = new Effects();
    private long nowNanos;
    private long wallMillis;
    private long lastDialled;
    private final Oracle oracle = new Oracle(this);
    private final DiskWatchdog disk = new DiskWatchdog(this);
    private boolean needsSnapshot;
    private boolean isMissed;
    private boolean hasSynchronised;
    private long highestPromise;

    public ServerContext(Settings settings, Configurations configurations, Recovered recovered, long startMillis) {
        this.settings = settings;
        random = new SplittableRandom(settings.seed());
        masters = new ObserverMasterChoice(random);
        wallMillis = startMillis;
        RecentTxns recent =
                new RecentTxns(settings.recentTxns(), settings.peers().syncs().recentBytes(), settings.txnCacheBytes());
        history = new History(recovered, recent, settings.service().watchHistoryBytes());
        mayVote = recovered.mayVote();
        election = new Election(settings.self(), configurations, repeats(settings.peers()), this);
        membership = new Membership(this, configurations, recovered.tree().configText());
        localSessions = new LocalSessions(settings.tickMillis());
        sessionIds = new SessionIds(settings.self(), startMillis, random.nextLong(LEAST_LEFT_OUT, MOST_LEFT_OUT));
        skipSessions(sessionIds, recovered.tree());
    }

    private static Election.Repeats repeats(PeerLimits limits) {
        return new Election.Repeats(limits.minRepeatMillis(), limits.maxRepeatMillis());
    }

    /// Where nothing is known of earlier starts, as of Apache's, those sessions are skipped that are
    /// still there.
    private static void skipSessions(SessionIds ids, Tree tree) {
        tree.sessions().forEach(session -> ids.skip(session.getKey()));
    }

    public Settings settings() {
        return settings;
    }

    public ServerId id() {
        return settings.self();
    }

    /// Who belongs to the ensemble, and how that changes.
    public Membership membership() {
        return membership;
    }

    /// The configuration in force.
    public EnsembleConfig config() {
        return membership.configurations().current();
    }

    /// The one in force and the one proposed last.
    public Configurations configurations() {
        return membership.configurations();
    }

    public boolean isObserver() {
        return config().isObserver(id());
    }

    public History history() {
        return history;
    }

    public DiskWatchdog disk() {
        return disk;
    }

    public Oracle oracle() {
        return oracle;
    }

    /// Whether nothing was ever decided without this server: what it does not hold cannot be committed.
    public boolean isIndispensable() {
        return configurations().isIndispensable(id()) && !oracle.isAsked();
    }

    public Election election() {
        return election;
    }

    public SessionIds sessionIds() {
        return sessionIds;
    }

    /// They outlive roles.
    public LocalSessions localSessions() {
        return localSessions;
    }

    /// Whether this server's history counts: it has one, was declared new, or has followed a leader.
    public boolean mayVote() {
        return mayVote || hasSynchronised;
    }

    public void hasSynchronised() {
        if (!mayVote()) {
            skipSessions(sessionIds, history.tree());
        }
        hasSynchronised = true;
    }

    public void hasSnapshot() {
        needsSnapshot = false;
    }

    /// Set when this server's history cannot be joined to the leader's txn by txn.
    public boolean needsSnapshot() {
        return needsSnapshot;
    }

    /// Whether no epoch has begun without this server, which did not count since it needs a snapshot.
    public boolean isMissed() {
        return isMissed;
    }

    public void isMissed(boolean missed) {
        isMissed = missed;
    }

    public void requireSnapshot(Sentence why) {
        needsSnapshot = true;
        warn(why + "; asks the leader for a whole snapshot");
    }

    /// A voter has promised an epoch. Who led below it and had to step down would otherwise be elected
    /// again and again, each time with a quorum that knows nothing of it.
    public void heardOfPromise(long acceptedEpoch) {
        highestPromise = Math.max(highestPromise, acceptedEpoch);
    }

    /// The highest epoch that this server has promised or knows a member to have promised.
    public long highestPromise() {
        return Math.max(highestPromise, history.acceptedEpoch());
    }

    /// Whom this server turns to if `leader` leads.
    public ServerId nextMaster(ServerId leader) {
        boolean masters = isObserver() && settings.membership().observers().masters();
        return masters ? this.masters.next(config(), leader) : leader;
    }

    public LinkId nextDialledLink() {
        return new LinkId(--lastDialled);
    }

    // ---- time

    public void timeIs(long nowNanos, long wallMillis) {
        this.nowNanos = nowNanos;
        this.wallMillis = wallMillis;
    }

    public long nowNanos() {
        return nowNanos;
    }

    public long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos);
    }

    public long wallMillis() {
        return wallMillis;
    }

    public long ticksNanos(int ticks) {
        return TimeUnit.MILLISECONDS.toNanos((long) ticks * settings.tickMillis());
    }

    /// How long a server looks for a leader before it offers what it has to those who only read.
    public long readOnlyGraceNanos() {
        return TimeUnit.MILLISECONDS.toNanos(Math.max(READ_ONLY_GRACE_MILLIS, settings.tickMillis()));
    }

    /// How long an observer that has lost its leader waits, so that not all of them ask at once.
    public long observerDelayNanos() {
        ObserverSettings observers = settings.membership().observers();
        boolean begins = observers.masters() && masters.areTried();
        return upToNanos(observers.delayMillis()) + (begins ? upToNanos(observers.roundDelayMillis()) : 0);
    }

    private long upToNanos(int mostMillis) {
        return mostMillis <= 0 ? 0 : random.nextLong(TimeUnit.MILLISECONDS.toNanos(mostMillis));
    }

    // ---- what is to be done

    public void collectInto(Effects target) {
        effects = target;
    }

    public Effects effects() {
        return effects;
    }

    public void emit(Effect effect) {
        effects.add(effect);
    }

    /// @param sentence may quote what a client has sent
    public void warn(String sentence) {
        emit(new Effect.Warning(ControlCharacters.escape(sentence)));
    }

    @Override
    public void tell(ServerId server, ElectionNotification notification) {
        emit(new Effect.Notify(server, notification));
    }

    @Override
    public void explain(Sentence sentence) {
        emit(new Effect.ElectionNews(sentence));
    }
}
