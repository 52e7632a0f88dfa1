package io.quorate.simulation;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.NewSessions;
import io.quorate.replica.Status;
import io.quorate.simulation.client.LockClient;
import io.quorate.simulation.plan.ActionType;
import io.quorate.simulation.plan.BadDays;
import io.quorate.simulation.plan.Plan;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.Machine;
import io.quorate.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The applications of a storm that share a lock, and the checks of what they experience. I-ONE-OWNER holds in every
/// storm; the others only on {@link BadDays}.
final class LockUsers implements LockClient.Observer {
    private static final long SAMPLE_MILLIS = 100;

    /// The longest rare delay of the simulated network, which is longer than servers assume.
    private static final long LATE_MILLIS = 400;

    /// The first pause ends an epoch, and a longer one may end another.
    private static final int MAX_MILD_EPOCHS = 3;

    /// Five times `leaderTimeoutMillis`.
    private static final long MAX_DISCOVERY_MILLIS = 4000;

    private final CheckedWorld checked;
    private final World world;
    private final boolean isBadDay;
    private final boolean isMild;
    private final boolean isBusy;
    /// A pause can delay the end of a backlog so long that the server renews the session to send the replies.
    private final boolean mayRenewForBacklog;

    private final List<LockClient> clients = new ArrayList<>();

    /// Until when the client of each session may assume that it is connected.
    private final Map<SessionId, Long> trustedUntilMillis = new HashMap<>();

    /// For how much time under a leader the session of each dead client may still last.
    private final Map<SessionId, Long> deadSessions = new LinkedHashMap<>();

    private final Map<Machine, Long> discoveryMillis = new HashMap<>();
    private final Map<ServerId, Long> ledAtMillis = new HashMap<>();
    private boolean hasEnded;

    LockUsers(CheckedWorld checked, Plan plan) {
        this.checked = checked;
        world = checked.world();
        isBadDay = BadDays.isBadDay(plan);
        isMild = BadDays.isMild(plan);
        isBusy = BadDays.has(plan, ActionType.IMPORT);
        mayRenewForBacklog = BadDays.has(plan, ActionType.LIMIT) && BadDays.has(plan, ActionType.FREEZE);
    }

    /// ZooKeeper's servers, and servers with ZooKeeper's failover, do not confirm sessions.
    void start() {
        EnsembleSettings setting = world.setting();
        if (!setting.others().isEmpty()
                || !setting.confirmsSessions()
                || setting.service().newSessions() != NewSessions.GLOBAL) {
            return;
        }
        for (int i = 1; i <= (isBadDay ? 4 : 2); i++) {
            clients.add(new LockClient(i, checked.environment(), world.randomStreams().stream("lock " + i), this));
        }
        clients.forEach(LockClient::start);
        checked.onCommit(this::onCommit);
        if (isBadDay) {
            world.endRareDelays();
            sample();
        }
    }

    void end() {
        hasEnded = true;
        clients.forEach(LockClient::end);
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(world.scheduler().nowNanos());
    }

    @Override
    public void onMessage(SessionId session, int timeoutMillis) {
        trustedUntilMillis.put(session, nowMillis() + timeoutMillis * 2L / 3 - (isBadDay ? 0 : LATE_MILLIS));
    }

    /// Holds even if the connection was closed, as a client need not learn of that.
    private void onCommit(LoggedTxn txn) {
        if (txn.txn() instanceof Txn.CloseSession) {
            SessionId session = txn.header().session();
            deadSessions.remove(session);
            Long untilMillis = trustedUntilMillis.remove(session);
            if (untilMillis != null && nowMillis() < untilMillis) {
                throw Guarantee.I_ONE_OWNER.violation(
                        "session %s expires %s ms before its client times out", session, untilMillis - nowMillis());
            }
        }
    }

    @Override
    public void onAcquired(LockClient client) {
        world.counters().count("lock acquired");
        for (LockClient other : clients) {
            if (other != client && other.ownsLock() && isBadDay) {
                throw Guarantee.I_ONE_OWNER.violation("%s and %s both own the lock", client, other);
            }
        }
    }

    /// An impatient client leaves a paused ZooKeeper, too. So does one whose write waits behind an import.
    @Override
    public void onDisconnected(LockClient client) {
        boolean hasLed = nowMillis() - ledAtMillis.getOrDefault(client.server(), 0L) < 1000;
        if (isMild && !(hasLed && client.isImpatient()) && !(isBusy && client.isWriting())) {
            throw Guarantee.I_UNDISTURBED.violation("load or short faults have disconnected %s", client);
        }
    }

    @Override
    public void onExpired(LockClient client) {
        world.counters().count("lock: session of a live client expired");
    }

    /// A timeout restarts at most once, and not after a pause. Each change of leader may lose two heartbeats.
    @Override
    public void onDeath(SessionId session, int timeoutMillis) {
        if (trustedUntilMillis.containsKey(session)) {
            long onceMillis = (long) timeoutMillis + world.setting().tickMillis();
            long millis = isMild ? onceMillis * 9 / 8 : onceMillis * 5 / 2;
            deadSessions.put(session, millis + (mayRenewForBacklog ? timeoutMillis : 0));
        }
    }

    private void sample() {
        if (hasEnded) {
            return;
        }
        boolean hasLeader = false;
        for (Machine machine : world.machines()) {
            if (machine.isUp()) {
                Status status = machine.status();
                // A frozen leader cannot expire a session.
                hasLeader |= status.state() == ServerState.LEADING
                        && !machine.isFrozen()
                        && status.outstandingProposals() == 0
                        && world.config().isQuorum(status.inSync());
                checkRole(machine, status);
            }
        }
        if (hasLeader) {
            deadSessions.replaceAll((session, millis) -> {
                if (millis < 0) {
                    throw Guarantee.I_BOUNDED_EXPIRY.violation(
                            "session %s has outlived its client for too long", session);
                }
                return millis - SAMPLE_MILLIS;
            });
        }
        world.scheduler().after(TimeUnit.MILLISECONDS.toNanos(SAMPLE_MILLIS), this::sample);
    }

    private void checkRole(Machine machine, Status status) {
        if (isMild && status.epoch() > (isBusy ? 1 : MAX_MILD_EPOCHS)) {
            throw Guarantee.I_UNDISTURBED.violation("load or short faults have caused epoch %s", status.epoch());
        }
        if (status.state() == ServerState.LEADING) {
            ledAtMillis.put(machine.id(), nowMillis());
        }
        boolean waits = status.state() == ServerState.LEADING
                && status.phase().equals("discovery")
                && status.learners().connected() == 0;
        if (!waits || !world.setting().failover().detectsSilence()) {
            discoveryMillis.remove(machine);
        } else if (!machine.isFrozen()
                && discoveryMillis.merge(machine, SAMPLE_MILLIS, Long::sum) > MAX_DISCOVERY_MILLIS) {
            throw Guarantee.I_LIVENESS.violation("server %s keeps leading without followers", machine.id());
        }
    }
}
