package io.quorate.acceptance.baddays;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.baddays.Journal.Kind;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.function.Predicate;

/// One cell against one system. The servers are new, as Quorate learns longer timeouts from earlier faults.
///
/// Call {@link #startServers}, {@link #weaken} and {@link #run}, in this order, and on the router of the {@link #site}.
final class CellTrial implements AutoCloseable {
    private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration WARM_UP = Duration.ofSeconds(3);

    /// Service must last for this time to end the trial.
    private static final Duration AFTERMATH = Duration.ofSeconds(2);

    /// From the event on. Longer than the 20 s after which a long session leaves a silent server.
    private static final Duration PATIENCE = Duration.ofSeconds(25);

    private static final Duration POLL = Duration.ofMillis(250);

    final CellRow row;
    final Flavor flavor;
    final Site site;
    private final Cell cell;
    private final Journal journal = new Journal();
    private final CellClients clients = new CellClients(journal);

    CellTrial(Testbed testbed, CellRow row, Flavor flavor) throws IOException {
        this.row = row;
        this.flavor = flavor;
        cell = row.cell();
        site = new Site(testbed.ensembleWithHostNames(cell.weakness().servers(), flavor, Trial.SHIPPED));
    }

    String name() {
        return cell.name() + "-" + flavor;
    }

    void startServers(LargeTree tree) throws Exception {
        site.network.connect(site.ensemble.members());
        cell.weakness().prepare(site, tree);
        site.ensemble.members().forEach(Trial::useChosenRelease);
        if (cell.weakness() == Weakness.LARGE_TREE) {
            // ZooKeeper would send the whole tree to a server that joins later.
            site.ensemble.members().forEach(Member::start);
            Eventually.holds(
                    "the servers have loaded the tree",
                    LOAD_TIMEOUT,
                    () -> site.ensemble.running().stream()
                            .allMatch(member -> member.mode().isPresent()));
            site.ensemble.members().forEach(Member::awaitServing);
        } else {
            // Both systems get the same leader, as the ids decide which connections and tickets exist.
            site.ensemble.startLedBy(cell.weakness().servers());
        }
    }

    /// Returns when the clients are connected, and the weakness has its effect.
    void weaken() throws Exception {
        cell.weakness().begin(site);
        clients.connect(site.ensemble.running());
        Thread.sleep(cell.weakness().delay());
    }

    /// @param timeline the file for what has happened when
    CellResult run(Path timeline) throws Exception {
        long warmUpNanos = System.nanoTime();
        clients.startWriting(Client::writes);
        Thread.sleep(WARM_UP);
        Eventually.holds("all writers are served before the event", () -> areServed(Client::writes, warmUpNanos));
        Member leader = site.ensemble.leader();
        var survivors = new ArrayList<>(site.ensemble.running());
        if (cell.event().endsLeader()) {
            survivors.remove(leader);
        }
        long epoch = Trial.newestEpoch(survivors);
        clients.startBurstAt(leader);
        Thread.sleep(CuratorClients.BURST.dividedBy(2));

        long startNanos = System.nanoTime();
        journal.add(
                "-",
                Kind.NOTE,
                "%s at %s; server %d leads epoch %d"
                        .formatted(cell.event(), LocalTime.now(ZoneId.systemDefault()), leader.id(), epoch));
        cell.event().hit(site, leader);
        boolean recovered = awaitRecovery(startNanos + PATIENCE.toNanos());
        journal.add("-", Kind.NOTE, "the end\n" + site.network.firewall().rules());
        long endNanos = System.nanoTime();

        Files.write(timeline, journal.timeline(startNanos, endNanos));
        assertThat(site.ensemble.running()).as("servers at the end").isEqualTo(survivors);
        Journal ofLong = journal.of(clients.names(Client::hasLongSession));
        return new CellResult(
                ofLong.result(startNanos, endNanos).longestWaitSeconds(),
                recovered,
                ofLong.disconnectedClients(startNanos, endNanos),
                journal.of(clients.names(not(Client::hasLongSession))).disconnectedClients(startNanos, endNanos),
                journal.result(startNanos, endNanos).lostSessions(),
                Trial.newestEpoch(survivors) - epoch);
    }

    /// At the end, the idle clients write, too. Otherwise one could still wait at a server that does not serve, and
    /// its disconnect would not be counted.
    private boolean awaitRecovery(long deadlineNanos) throws InterruptedException {
        if (!awaitServed(Client::writes, System.nanoTime(), deadlineNanos)) {
            return false;
        }
        Thread.sleep(AFTERMATH);
        long sinceNanos = System.nanoTime();
        clients.startWriting(not(Client::writes));
        return awaitServed(_ -> true, sinceNanos, Math.max(deadlineNanos, sinceNanos + AFTERMATH.toNanos()))
                || areServed(Client::hasLongSession, sinceNanos);
    }

    private boolean awaitServed(Predicate<Client> which, long sinceNanos, long deadlineNanos)
            throws InterruptedException {
        while (!areServed(which, sinceNanos) && System.nanoTime() - deadlineNanos < 0) {
            Thread.sleep(POLL);
        }
        return areServed(which, sinceNanos);
    }

    private boolean areServed(Predicate<Client> which, long sinceNanos) {
        return journal.servedSince(sinceNanos).containsAll(clients.names(which));
    }

    void copyLogsTo(Path directory) throws IOException {
        for (Member member : site.ensemble.members()) {
            if (Files.exists(member.log())) {
                Files.copy(member.log(), directory.resolve(name() + "-server-" + member.id() + ".log"));
            }
        }
    }

    /// The servers end first, as a client would wait for one that does not serve.
    @Override
    public void close() {
        site.close();
        clients.close();
    }
}
