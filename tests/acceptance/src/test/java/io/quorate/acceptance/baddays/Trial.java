package io.quorate.acceptance.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.baddays.Journal.Kind;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.HangingDisk;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;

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

    /// The only way to a server for the holders that die. To the server, closing it is like `kill -9` of the client.
    private final List<TcpProxy> lifelines = new ArrayList<>();

    private final List<String> dying = new ArrayList<>();

    private Overload.Load load = () -> {};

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
        for (Client client : Client.of("curator")) {
            curator.start(client, hostsFor(client, servers));
        }
        for (Client client : Client.of("kazoo")) {
            kazoo.start(client, hostsFor(client, servers));
        }
        Stream.concat(Client.of("curator").stream(), Client.of("kazoo").stream())
                .filter(Client::hasLongSession)
                .forEach(client -> journal.add(client.name(), Kind.LONG_SESSION, ""));
    }

    private String hostsFor(Client client, List<Member> servers) {
        if (client.dies()) {
            dying.add(client.name());
            lifelines.add(TcpProxy.to(servers.get(client.server()).clientPort()));
            return lifelines.getLast().address();
        }
        var rotated = new ArrayList<>(servers);
        Collections.rotate(rotated, -client.server());
        return Ensemble.connectString(rotated);
    }

    /// @param timeline the file for what has happened when
    Result run(Path timeline) throws Exception {
        Thread.sleep(WARM_UP);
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
            Result result = journal.result(startNanos, endNanos);
            if (result.deadLocksAreFree() || endNanos - startNanos > PATIENCE.toNanos()) {
                Files.write(timeline, journal.timeline(startNanos, endNanos));
                assertThat(ensemble.running()).as("servers at the end").isEqualTo(ensemble.members());
                return result;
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
        curator.close();
        lifelines.forEach(TcpProxy::close);
        stress.close();
        ensemble.close();
    }
}
