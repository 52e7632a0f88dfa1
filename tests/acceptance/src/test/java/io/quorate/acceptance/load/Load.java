package io.quorate.acceptance.load;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Stalls;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.Worker;
import io.quorate.client.Coordinator;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/// All clients of one ensemble. They begin paused.
public final class Load implements AutoCloseable {
    /// It belongs to the {@link #durablePart}.
    public static final String A_DURABLE_ZNODE = Hold.STORE;

    /// Many faults end a session of the fragile client.
    private static final Duration FRAGILE_TIMEOUT = Duration.ofSeconds(4);

    private static final int SIGNIFICANT_DIGITS = 2;

    private final Ensemble ensemble;
    private final String servers;
    private final List<TcpProxy> fragileProxies;
    private final Recorder writeMicros = new Recorder(SIGNIFICANT_DIGITS);
    private final Recorder readMicros = new Recorder(SIGNIFICANT_DIGITS);
    private final List<Session> sessions = new ArrayList<>();
    private final List<Worker> workers = new ArrayList<>();
    private final Coordinator steady;
    private final Coordinator fragile;
    private final CuratorContender curator;
    private final Locks locks;
    private final Services services;
    private final List<Activity> activities = new ArrayList<>();
    private final Map<String, Stalls> stalls = new LinkedHashMap<>();

    /// The latencies since the previous reading, in microseconds.
    ///
    /// @param writes of a batch of the ledgers, until its result is known
    public record Latencies(Histogram writes, Histogram reads) {}

    /// Clients whose sessions all outlast a restart of servers.
    public static Load withLongSessions(Ensemble ensemble) throws Exception {
        return new Load(ensemble, ensemble.connectString(), Session.TIMEOUT);
    }

    /// Also has sessions that expire. Clients with long sessions try the members that are not running, too.
    public static Load throughProxies(Ensemble ensemble) throws Exception {
        var load = new Load(ensemble, proxiesOf(ensemble, ensemble.members()), FRAGILE_TIMEOUT);
        load.activities.add(new Visitors(proxiesOf(ensemble, ensemble.running())));
        return load;
    }

    private Load(Ensemble ensemble, String servers, Duration fragileTimeout) throws Exception {
        this.ensemble = ensemble;
        this.servers = servers;
        List<Member> running = ensemble.running();
        fragileProxies =
                running.stream().map(member -> TcpProxy.to(member.clientPort())).toList();
        steady = connect(servers, Session.TIMEOUT);
        fragile = connect(addresses(fragileProxies), fragileTimeout);
        curator = new CuratorContender(servers, Session.TIMEOUT);
        Session treeWriter = open("tree");
        treeWriter.create(Hold.STORE, "0");
        treeWriter.create(Visitors.ROOT, "");
        locks = new Locks(steady, fragile, curator);
        services = new Services(steady, fragile);
        var watched = Ledger.ofChain("1", open("ledger-1"), writeMicros::recordValue);
        Collections.addAll(
                activities,
                watched,
                Ledger.ofChain("2", open("ledger-2"), writeMicros::recordValue),
                new Watches(ensemble, watched, open("watcher"), readMicros),
                new Branches(treeWriter),
                locks,
                services);
    }

    private static String proxiesOf(Ensemble ensemble, List<Member> members) {
        return addresses(members.stream().map(ensemble.proxies()::toClients).toList());
    }

    private static String addresses(List<TcpProxy> proxies) {
        return proxies.stream().map(TcpProxy::address).collect(Collectors.joining(","));
    }

    private static Coordinator connect(String servers, Duration timeout) throws InterruptedException {
        return Coordinator.builder(servers)
                .sessionTimeout(timeout)
                .connectTimeout(Eventually.TIMEOUT)
                .connect();
    }

    private Session open(String name) throws Exception {
        sessions.add(Session.renewed(name, servers));
        return sessions.getLast();
    }

    /// The part of the tree that does not depend on sessions.
    public static TreeImage durablePart(TreeImage image) {
        var znodes = new TreeMap<>(image.below(Ledger.ROOT));
        znodes.putAll(image.below(Branches.ROOT));
        znodes.put(Hold.STORE, image.at(Hold.STORE));
        return new TreeImage(znodes);
    }

    /// Starts the clients, and blocks until each has made progress.
    public void resume() {
        for (Activity activity : activities) {
            Stalls ofKind = stalls.computeIfAbsent(activity.getClass().getSimpleName(), _ -> new Stalls());
            for (Activity.Task task : activity.tasks()) {
                workers.add(new Worker(task.name(), ofKind, task.pause(), task.work()));
            }
        }
        workers.forEach(worker -> worker.awaitProgress(1 - worker.done()));
    }

    /// Blocks until each client has completed an iteration that it begins from now on.
    public void awaitProgress() {
        Worker.awaitProgress(workers, 2);
    }

    /// Lets the clients work for a while, and fails as soon as one of them does.
    public void runFor(Duration time) {
        Eventually.stays("the clients work", time, () -> {
            throwIfFailed();
            return true;
        });
    }

    public void throwIfFailed() {
        workers.forEach(Worker::throwIfFailed);
    }

    /// Blocks until no request is in flight. The sessions stay open.
    public void pause() throws InterruptedException {
        for (Worker worker : workers.reversed()) {
            worker.pause();
        }
        workers.clear();
    }

    /// Blocks until the paused clients have cleaned up and all views are current.
    public void awaitSettled() throws Exception {
        for (Session session : sessions) {
            session.checkEphemeral();
        }
        try (var reader = Session.renewed("reader", Ensemble.connectString(ensemble.running()))) {
            Eventually.passes("the paused clients settle", () -> {
                boolean _ = reader.retry(zk -> {
                    zk.sync("/");
                    for (Session session : sessions) {
                        session.assertSettled(zk);
                    }
                    for (Activity activity : activities) {
                        activity.assertSettled(zk);
                    }
                    return true;
                });
            });
        }
    }

    /// Asserts that the tree is what the paused clients have written.
    public void verify(TreeImage image) {
        activities.forEach(activity -> activity.verify(image));
    }

    /// Call this before an operator ends the sessions of the paused clients.
    public void allowExpiries() {
        sessions.forEach(Session::allowExpiry);
    }

    /// Cuts the fragile client off while it has the lock, until the others have noticed that its session has expired.
    public void expireFragileClient() throws Exception {
        locks.loseLease(() -> fragileProxies.forEach(TcpProxy::stall));
        services.awaitLossOfFragileClient();
        fragileProxies.forEach(TcpProxy::heal);
    }

    /// The longest time without progress since the previous call, for each kind of activity.
    public Map<String, Duration> takeLongestStalls() {
        var longest = new LinkedHashMap<String, Duration>();
        stalls.forEach((kind, ofKind) -> longest.put("Java: " + kind.toLowerCase(Locale.ROOT), ofKind.takeLongest()));
        return longest;
    }

    /// Of all clients that stay.
    public List<Long> sessionIds() throws Exception {
        var ids = new ArrayList<>(List.of(steady.sessionId(), fragile.sessionId(), curator.sessionId()));
        sessions.forEach(session -> ids.add(session.zk().getSessionId()));
        return ids;
    }

    public Latencies takeLatencies() {
        return new Latencies(writeMicros.getIntervalHistogram(), readMicros.getIntervalHistogram());
    }

    @Override
    public void close() {
        workers.forEach(Worker::close);
        workers.clear();
        sessions.forEach(Session::close);
        curator.close();
        steady.close();
        fragile.close();
        fragileProxies.forEach(TcpProxy::close);
    }
}
