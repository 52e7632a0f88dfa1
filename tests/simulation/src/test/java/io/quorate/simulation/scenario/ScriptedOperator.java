package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.operator.Members;
import io.quorate.simulation.operator.Software;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/// Three simulated voters and their operator, for scenarios in which histories meet. All servers are stopped at first.
final class ScriptedOperator {
    static final Members THREE = new Members(List.of(1, 2, 3), List.of());

    /// Shorter than `initLimit`.
    private static final int PATIENCE_MILLIS = 15_000;

    final SimulatedSite site;
    private final Members members;

    ScriptedOperator(boolean reconfigurable) {
        this(reconfigurable, THREE);
    }

    ScriptedOperator(boolean reconfigurable, Members members) {
        this.members = members;
        site = new SimulatedSite(1, reconfigurable);
        members.all().forEach(server -> site.configure(server, members));
    }

    /// All members serve write 1, and server 3 leads.
    ScriptedOperator begun() {
        serve(2, 3);
        members.all().forEach(this::serve);
        write(3, 1);
        return this;
    }

    /// Like {@link #begun}, with ZooKeeper on all servers.
    ScriptedOperator begunByZooKeeper() {
        begun().stop(1, 2, 3);
        for (int server : members.all()) {
            site.removeQuoratesFiles(server);
            site.install(server, Software.ZOOKEEPER);
        }
        serve(2, 3);
        serve(1);
        return this;
    }

    void start(int... servers) {
        IntStream.of(servers).forEach(site::start);
    }

    void serve(int... servers) {
        start(servers);
        await(() -> IntStream.of(servers).allMatch(site::serves));
    }

    void stop(int... servers) {
        IntStream.of(servers).forEach(server -> site.scenario().faults().kill(server));
        IntStream.of(servers).forEach(server -> site.stop(server, true));
    }

    void empty(int... servers) {
        stop(servers);
        IntStream.of(servers).forEach(site::empty);
    }

    /// The backup has write 1, and the ensemble also has write 2.
    IntConsumer backUpAndWrite() {
        IntConsumer backup = site.backUp(3);
        write(3, 2);
        return backup;
    }

    /// Restores a backup, or puts a copy back.
    void fill(IntConsumer files, int... servers) {
        empty(servers);
        IntStream.of(servers).forEach(files);
    }

    void write(int server, int write) {
        assertThat(site.write(server, write)).as(site::log).contains(write);
        site.scenario().pass(1);
    }

    /// Starts the server standalone three times, and leaves it stopped, with its former configuration.
    void runAlone(int server, int... writes) {
        for (int i = 0; i < 3; i++) {
            stop(server);
            site.configure(server, Members.STANDALONE);
            serve(server);
            site.scenario().client(server).closeSession();
        }
        IntStream.of(writes).forEach(write -> write(server, write));
        stop(server);
        site.configure(server, members);
    }

    void recover(int server, boolean keepsMembers) {
        stop(server);
        assertThat(site.recover(server, keepsMembers, false)).isTrue();
    }

    /// Starts these servers, which must then serve exactly `writes`.
    void assertServe(Set<Integer> writes, int... servers) {
        start(servers);
        BooleanSupplier serve = () -> IntStream.of(servers).allMatch(server -> writes.equals(site.read(server)));
        await(serve);
        site.scenario().pass(3);
        await(serve);
    }

    void assertWait(int... servers) {
        start(servers);
        site.scenario().passMillis(PATIENCE_MILLIS);
        assertThat(IntStream.of(servers).filter(site::serves)).as(site::log).isEmpty();
    }

    /// Starts these servers, which must wait and name `quorate rejoin`, and runs that command.
    void rejoin(int... servers) {
        assertWait(servers);
        IntStream.of(servers)
                .forEach(server -> assertThat(site.rejoin(server)).as(site::log).isTrue());
    }

    private void await(BooleanSupplier condition) {
        assertThat(site.holdsWithin(PATIENCE_MILLIS, condition)).as(site::log).isTrue();
    }

    /// The writes in the files that only the operator deletes.
    Set<Integer> keptOn(int server) {
        return site.writesInFiles(server, name -> name.startsWith("replaced-"));
    }

    boolean reportsLostWrites(int server) {
        return site.files(server).has(".*lostWrites");
    }

    long epoch(int server) {
        return site.scenario().status(server).epoch();
    }
}
