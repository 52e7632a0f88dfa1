package io.quorate.acceptance.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.baddays.Journal.Kind;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.HangingDisk;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.load.Parallel;
import io.quorate.harness.TcpProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/// One schedule against one system. Call {@link #startServers}, {@link #startClients} and {@link #run}, in this order.
final class Trial implements AutoCloseable {
    /// The values of the sample configuration of both systems, and the defaults that the harness would override.
    static final Map<String, String> SHIPPED = Map.of(
            "minSessionTimeout", "4000",
            "maxSessionTimeout", "40000");

    /// For the clients to queue for their locks, and for the servers to compile their code.
    private static final Duration WARM_UP = Duration.ofSeconds(4);

    /// After the last fault, for the clients to reconnect and to learn of expired sessions.
    private static final Duration AFTERMATH = Duration.ofSeconds(6);

    /// After this time, a trial no longer waits for the locks of the dead holders.
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration POLL = Duration.ofMillis(500);

    final Schedule schedule;
    final Flavor flavor;
    private final Stress stress;
    private final Ensemble ensemble;
    private final Journal journal = new Journal();
    private final CuratorClients curator = new CuratorClients(journal);
    private final KazooClients kazoo;
    private final CoordinatorClients coordinators = new CoordinatorClients(journal);

    /// The only way to a server for the holders that die. To the server, closing it is like `kill -9` of the client.
    private final List<TcpProxy> lifelines = new CopyOnWriteArrayList<>();

    private final List<String> dying = new CopyOnWriteArrayList<>();

    private Overload.Load load = () -> {};

    /// @param servers what all clients have noticed but the coordinators and the witnesses
    record Outcome(Result servers, LibraryRow libraries) {}

    Trial(Testbed testbed, Schedule schedule, Flavor flavor) {
        this.schedule = schedule;
        this.flavor = flavor;
        Ensemble.Plan plan = schedule.overload() == Overload.OBSERVER_LINK
                ? new Ensemble.Plan(Collections.nCopies(4, flavor), 4, Set.of(4))
                : new Ensemble.Plan(Collections.nCopies(3, flavor));
        ensemble = testbed.proxiedEnsemble(plan, SHIPPED).asProcesses();
        stress = new Stress(ensemble, journal);
        kazoo = testbed.closing(new KazooClients(testbed.directory(), journal));
    }

    /// Server 3 leads, as it has the highest id in the first quorum.
    void startServers() {
        for (Member member : ensemble.members()) {
            assertThat(member.config()).content().doesNotContain("leaderTimeoutMillis", "maxClientHoldMillis");
            HangingDisk _ = new HangingDisk(member);
            useChosenRelease(member);
        }
        ensemble.member(1).start();
        ensemble.member(3).start();
        ensemble.awaitServing();
        ensemble.members().stream().filter(member -> !member.alive()).forEach(Member::start);
        ensemble.awaitServing();
    }

    static void useChosenRelease(Member member) {
        String home = System.getProperty("baddays.home");
        if (home != null) {
            member.useRelease(Path.of(home).toAbsolutePath());
        }
    }

    void startClients() throws Exception {
        Member leader = ensemble.leader();
        List<Member> others = ensemble.allExcept(leader);
        // An observer takes the place of the second follower.
        List<Member> servers = List.of(others.getFirst(), others.getLast(), leader);
        if (schedule.overload() != null) {
            load = schedule.overload().prepare(stress, servers);
        }
        for (Client witness : Client.witnesses()) {
            if (servers.get(witness.server()).alive()) {
                curator.start(witness, servers.get(witness.server()).address());
            }
        }
        Parallel.forEach(List.of(Client.CURATOR, Client.KAZOO, Client.COORDINATOR), it -> start(it, servers));
    }

    private void start(String library, List<Member> servers) throws Exception {
        List<Client> clients = Client.of(library);
        if (library.equals(Client.COORDINATOR)) {
            // Each needs several sessions to reach its server. One after the other, they would prolong the trial.
            Parallel.forEach(clients, client -> {
                String hosts = hostsFor(client, servers);
                coordinators.start(client, hosts, client.dies() ? hosts : firstAlive(client, servers));
            });
            return;
        }
        for (Client client : clients) {
            if (library.equals(Client.CURATOR)) {
                curator.start(client, hostsFor(client, servers));
            } else {
                kazoo.start(client, hostsFor(client, servers));
            }
            if (client.hasLongSession()) {
                journal.add(client.name(), Kind.LONG_SESSION, "");
            }
        }
    }

    /// Where the other libraries begin.
    private static String firstAlive(Client client, List<Member> servers) {
        return inOrderOf(client, servers).stream()
                .filter(Member::alive)
                .findFirst()
                .orElseThrow()
                .address();
    }

    private String hostsFor(Client client, List<Member> servers) {
        if (client.dies()) {
            dying.add(client.name());
            TcpProxy lifeline = TcpProxy.to(servers.get(client.server()).clientPort());
            lifelines.add(lifeline);
            return lifeline.address();
        }
        return Ensemble.connectString(inOrderOf(client, servers));
    }

    private static List<Member> inOrderOf(Client client, List<Member> servers) {
        var rotated = new ArrayList<>(servers);
        Collections.rotate(rotated, -client.server());
        return rotated;
    }

    /// @param timeline the file for what has happened when
    Outcome run(Path timeline) throws Exception {
        Thread.sleep(WARM_UP);
        coordinators.startWaiters();
        for (Member member : ensemble.running()) {
            long sessions =
                    member.ask("cons").lines().filter(it -> it.contains("sid=")).count();
            note(member + " is " + member.mode().map(Enum::name).orElse("not serving") + ", sessions: " + sessions);
        }
        long epoch = newestEpoch();
        long startNanos = System.nanoTime();
        dying.forEach(name -> journal.add(name, Kind.DIED, ""));
        lifelines.forEach(TcpProxy::disconnect);
        for (Incident incident : schedule.incidents()) {
            Thread.sleep(incident.afterMillis());
            inject(incident);
        }
        load.run();
        Thread.sleep(AFTERMATH);
        LongStream.range(epoch, newestEpoch()).forEach(_ -> journal.add("-", Kind.ELECTED, ""));
        while (true) {
            long endNanos = System.nanoTime();
            kazoo.collect();
            if (journal.result(startNanos, endNanos).deadLocksAreFree() || endNanos - startNanos > PATIENCE.toNanos()) {
                LibraryRow libraries = LibraryRow.of(schedule, flavor, journal, startNanos, endNanos);
                libraries.leases().forEach(lease -> journal.add(lease.note()));
                Files.write(timeline, journal.timeline(startNanos, endNanos));
                assertThat(ensemble.running()).as("servers at the end").isEqualTo(ensemble.members());
                Journal others = journal.without(Client.names(Client.of(Client.COORDINATOR)))
                        .without(Client.names(Client.witnesses()));
                return new Outcome(others.result(startNanos, endNanos), libraries);
            }
            Thread.sleep(POLL);
        }
    }

    /// Every quorum has a server besides 2, which may be empty.
    private long newestEpoch() throws IOException {
        return newestEpoch(ensemble.allExcept(ensemble.member(2)));
    }

    static long newestEpoch(List<Member> members) throws IOException {
        long newest = 0;
        for (Member member : members) {
            newest = Math.max(
                    newest,
                    Long.parseLong(Files.readAllLines(member.versionTwo().resolve("currentEpoch"))
                            .getFirst()));
        }
        return newest;
    }

    /// Returns when the fault is over.
    private void inject(Incident incident) {
        Member target = ensemble.inRole(incident.role());
        journal.add("-", incident.isBrief() ? Kind.BRIEF_FAULT : Kind.FAULT, incident + ": server " + target.id());
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(incident.lengthMillis());
        incident.fault().hit(target, ensemble, () -> {
            while (endNanos - System.nanoTime() > 0) {
                LockSupport.parkNanos(endNanos - System.nanoTime());
            }
        });
        note("the fault is over");
        if (incident.fault().stops() != Fault.Stops.NONE) {
            // Otherwise a slow start would overlap with the next fault, and cost the quorum.
            var _ = target.awaitServing();
        }
    }

    private void note(String text) {
        journal.add("-", Kind.NOTE, text);
    }

    @Override
    public void close() throws IOException {
        kazoo.close();
        // A coordinator that is refused gives up closing its session at once.
        lifelines.forEach(TcpProxy::close);
        coordinators.close();
        curator.close();
        stress.close();
        ensemble.close();
    }
}
