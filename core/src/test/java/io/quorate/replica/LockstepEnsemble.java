package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.TestConfigs;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/// An ensemble without random schedules, and with the settings of a real one: a tick of two seconds, and early
/// elections. Messages and disks take no time, so the voter with the highest id is the first leader.
final class LockstepEnsemble extends TestEnsemble {
    static final int SYNC_LIMIT_MILLIS = 10_000;
    static final int LEADER_TIMEOUT_MILLIS = FailoverSettings.EARLY_ELECTIONS.leaderTimeoutMillis();
    static final int STEP_MILLIS = 10;

    /// A role handles one timer per tick, and several may be due.
    private static final int MAX_TICKS_AT_ONCE = 4;

    private static final int PING_MILLIS = 500;

    /// The clients that send no pings.
    final Set<TestClient> silent = new HashSet<>();

    LockstepEnsemble(int size) {
        this(TestConfigs.participants(size));
    }

    LockstepEnsemble(EnsembleConfig config) {
        super(config, 1);
        tickMillis = 2000;
        failover = FailoverSettings.EARLY_ELECTIONS;
    }

    static LockstepEnsemble begun(int size, GuardSettings guards) {
        LockstepEnsemble ensemble = new LockstepEnsemble(size);
        ensemble.guards = guards;
        ensemble.begin();
        return ensemble;
    }

    /// The server behaves as ZooKeeper does on a change of leader. Call before it starts.
    void disguiseAsZooKeeper(long id) {
        network.withoutFailover.add(id);
        failovers.put(id, FailoverSettings.OFF);
    }

    /// Starts all servers, and runs until they serve and have exchanged heartbeats.
    void begin() {
        startAll();
        passUntil(this::allServe);
        pass(PING_MILLIS);
    }

    TestClient beginWithClientAt(long server) {
        begin();
        return open(server);
    }

    void startUntilServing(long... ids) {
        start(ids);
        passUntilServing(ids);
    }

    /// Connects a client whose session timeout does not limit a hold.
    TestClient open(long server) {
        return open(server, 30_000);
    }

    TestClient open(long server, int timeoutMillis) {
        TestClient client = connectingClient(server, SessionId.NONE, timeoutMillis);
        settle();
        return client;
    }

    /// Resumes the session of `former` on a second connection. The former server does not notice.
    TestClient resume(TestClient former, long server) {
        TestClient client = connectingClient(server, former.session, former.timeoutMillis);
        settle();
        return client;
    }

    /// Ends processes after the messages in flight have arrived. The other servers see their connections close.
    void kill(long... ids) {
        settle();
        crash(ids);
        for (long id : ids) {
            servers.values().forEach(server -> server.post(new Event.PeerLost(new ServerId(id))));
        }
        settle();
    }

    /// Delays all messages between `id` and each of `others` until {@link #heal}. No link breaks.
    void partition(long id, long... others) {
        for (long other : others) {
            network.block(id, other);
            network.block(other, id);
        }
    }

    /// Delivers the messages in flight, and then blocks one direction.
    void blockAfterDelivery(long from, long to) {
        settle();
        network.block(from, to);
    }

    void pass(int millis) {
        settle();
        for (int passed = 0; passed < millis; passed += STEP_MILLIS) {
            passOneStep();
        }
    }

    /// Returns the simulated milliseconds until `done`, and fails after a minute.
    int passUntil(BooleanSupplier done) {
        settle();
        int passed = 0;
        while (!done.getAsBoolean()) {
            assertThat(passed).as(this::traceTail).isLessThan(60_000);
            passOneStep();
            passed += STEP_MILLIS;
        }
        return passed;
    }

    int passUntilServing(long... ids) {
        return passUntil(() -> LongStream.of(ids).allMatch(this::serves));
    }

    /// A server gets a tick only if it has asked for one.
    private void passOneStep() {
        sleep(STEP_MILLIS);
        for (Server server : servers.values()) {
            for (int ticks = 0; server.wakeAtNanos() <= nowNanos(); ticks++) {
                assertThat(ticks)
                        .as("server %s asks for ticks in a loop", server.id)
                        .isLessThan(MAX_TICKS_AT_ONCE);
                server.post(new Event.Tick(nowNanos(), nowMillis()));
            }
        }
        if (nowMillis() % PING_MILLIS == 0) {
            clients.stream()
                    .filter(client -> client.isConnected() && !silent.contains(client))
                    .forEach(TestClient::ping);
        }
        settle();
    }

    // ---- results

    /// The txns on the server's disk.
    List<LoggedTxn> log(long id) {
        TestDisk disk = server(id).disk;
        return disk.history(Zxid.ZERO, disk.last());
    }

    /// The xids in the txns of the client's own writes.
    List<Integer> loggedXids(long id, TestClient client) {
        return log(id).stream()
                .filter(txn -> txn.header().session().equals(client.session))
                .map(txn -> txn.header().cxid())
                .filter(xid -> xid > 0)
                .toList();
    }

    <T extends Effect.Report> List<T> reportsOf(long id, Class<T> type) {
        return reports(type).stream()
                .filter(each -> each.server().value() == id)
                .map(Reported::report)
                .toList();
    }

    /// What the server has logged about elections and its role.
    String explanations(long id) {
        return String.join(
                "\n",
                reportsOf(id, Effect.ElectionProgress.class).stream()
                        .map(progress -> progress.sentence().toString())
                        .toList());
    }

    /// Whether any server has looked for a leader after the first election.
    boolean hasHadAnElection() {
        return servers.keySet().stream().map(this::explanations).anyMatch(log -> log.contains("round 2"));
    }

    /// How the learner was last synchronized, such as `trunc and 0 txns`.
    String lastSynchronization(long id) {
        return reportsOf(id, Effect.LearnerSynchronized.class).getLast().description();
    }
}
