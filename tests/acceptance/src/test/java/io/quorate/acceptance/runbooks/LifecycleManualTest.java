package io.quorate.acceptance.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Http;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Types the commands of `docs/lifecycle.md`.
@Tag("long")
@SuppressWarnings("NullAway.Init") // each test begins with install()
final class LifecycleManualTest extends OnTestbed {
    private Ensemble ensemble;
    private Machines machines;
    private Member first;

    /// @param listed how many of the servers are in each `zoo.cfg`
    private void install(int servers, int listed) throws IOException {
        ensemble =
                testbed.ensemble(servers, Flavor.QUORATE, Map.of("preAllocSize", "64", "admin.enableServer", "true"));
        machines = testbed.closing(new Machines(ensemble));
        first = ensemble.member(1);
        for (Member member : ensemble.members()) {
            int last = listed == 0 ? 0 : Math.max(listed, member.id() - 1);
            String text = Files.readString(member.config());
            Files.writeString(member.config(), text.replaceAll("(?m)^server\\.[" + (last + 1) + "-9]=.*\n", ""));
        }
    }

    private Runbook section(String heading) throws IOException {
        return new Runbook("docs/lifecycle.md", heading, machines);
    }

    private void startWithData(List<Member> members) throws Exception {
        members.forEach(machines::start);
        Eventually.holds(members + " serve", () -> members.stream().allMatch(Machines::serves));
        StockClient.createThrough(members.getFirst(), "/app");
    }

    private static void assertHaveData(List<Member> members) {
        for (Member member : members) {
            Eventually.passes(
                    member + " has the data", () -> assertThat(topOf(member)).contains("app"));
        }
    }

    private static List<String> topOf(Member member) throws Exception {
        try (StockClient client = StockClient.connect(List.of(member))) {
            return client.zk().getChildren("/", false);
        }
    }

    private void confirm(Runbook runbook) {
        machines.awaitServing(ensemble.members());
        assertThat(runbook.confirmOn(first)).containsOnlyOnce("LEADING").doesNotContain("writes_lost");
    }

    @Test
    void oneServerBecomesThreeAndOneAgain() throws Exception {
        install(3, 0);
        startWithData(List.of(first));
        Runbook growing = section("From one server to three");
        String _ = growing.typeOn(first);
        String _ = growing.typeOn(ensemble.members());
        confirm(growing);
        assertHaveData(ensemble.members());

        Member leader = machines.leader();
        Runbook shrinking = section("From three servers to one");
        String _ = shrinking.typeOn(leaderLast(ensemble.members()));
        String _ = shrinking.typeOn(leader);
        assertThat(shrinking.confirmOn(leader)).contains("Mode: standalone");
        assertHaveData(List.of(leader));
    }

    private List<Member> leaderLast(List<Member> members) {
        return members.stream()
                .sorted(Comparator.comparing(machines.leader()::equals))
                .toList();
    }

    @Test
    void threeServersBecomeFive() throws Exception {
        install(5, 3);
        startWithData(ensemble.members().subList(0, 3));
        for (int added = 4; added <= 5; added++) {
            List<Member> all = ensemble.members().subList(0, added);
            Runbook runbook = section("From three servers to five");
            runbook.replace("server.4=zk4", "server.%d=zk%d".formatted(added, added));
            String _ = runbook.typeOn(all.getLast());
            machines.awaitServing(all);
            runbook.typeOnEach(leaderLast(all.subList(0, added - 1)), () -> machines.awaitServing(all));
            assertThat(runbook.confirmOn(first)).contains("FOLLOWING");
        }
        ensemble.members().subList(0, 2).forEach(machines::kill);
        machines.awaitServing(ensemble.members().subList(2, 5));
        assertHaveData(ensemble.members().subList(2, 5));
    }

    @Test
    void aMachineIsReplacedAndItsDataMoves() throws Exception {
        install(3, 3);
        startWithData(ensemble.members());
        Runbook replacing = section("Replace a machine");
        String _ = replacing.typeOn(first);
        Testbed.remove(first.dataDirectory());
        String _ = replacing.typeOn(first);
        confirm(replacing);

        Runbook moving = section("Move to another disk");
        moving.replace("/mnt/new", first.directory().toString());
        try {
            String _ = moving.typeOn(first);
            confirm(moving);
            assertHaveData(List.of(first));
            assertThat(first.ask("conf"))
                    .contains(first.directory().resolve("quorate").toString());
        } finally {
            var _ = machines.command(first, "bin/zkServer.sh stop").run();
        }
    }

    @Test
    void aCloneStartsAfresh() throws Exception {
        install(3, 3);
        startWithData(ensemble.members());
        Member production = first;
        install(3, 3);
        Runbook cloning = section("Clone to staging");
        cloning.replace("/backups", testbed.directory().toString());
        String _ = cloning.typeOn(production);
        String _ = cloning.typeOn(ensemble.members());
        confirm(cloning);
        assertHaveData(ensemble.members());

        Runbook afresh = section("Start afresh");
        String _ = afresh.typeOn(ensemble.members());
        String _ = afresh.typeOn(ensemble.members());
        confirm(afresh);
        assertThat(topOf(first)).containsExactly("zookeeper");
    }

    @Test
    void aServerWithAnotherHistoryRejoinsAndItsZnodesComeBack() throws Exception {
        Member standalone = testbed.standalone(Flavor.QUORATE, Map.of("preAllocSize", "64"));
        StockClient.createThrough(standalone, "/app");
        standalone.stop();
        install(3, 3);
        ensemble.allExcept(first).forEach(machines::start);
        machines.awaitServing(ensemble.allExcept(first));
        StockClient.createThrough(machines.leader(), "/new");
        Files.move(standalone.versionTwo(), first.versionTwo());
        machines.start(first);
        String advice = "To keep the data that is served, run quorate rejoin 1.";
        Eventually.passes(
                "it says why it waits", () -> assertThat(first.ask("cond")).contains(advice));

        Runbook waiting = section("The ensemble waits");
        assertThat(waiting.typeFailingOn(first)).containsIgnoringWhitespaces(advice);
        assertThat(testbed.quorate("doctor", "--server", first.address()).out()).containsIgnoringWhitespaces(advice);
        assertThat(waiting.typeOn(first, "y")).contains("Server 1 serves the ensemble's data.");
        waiting.skip();
        assertThat(waiting.confirmOn(first)).contains("Mode: follower");
        assertThat(topOf(first)).containsExactlyInAnyOrder("new", "zookeeper");
        assertThat(first.ask("cond")).doesNotContain("writes_lost");

        Runbook kept = section("Get kept znodes back");
        assertThat(kept.typeOn(first, "y")).contains("/app is back.");
        assertHaveData(ensemble.members());
    }

    @Test
    void emptyServersThatMayNotBeginAHistoryNameACommandThatWorks() throws Exception {
        install(3, 3);
        for (Member member : ensemble.members()) {
            member.configure("db.autocreate=false");
            machines.start(member);
        }
        Eventually.passes(
                "it says why it waits",
                () -> assertThat(first.ask("cond"))
                        .contains("No voter has a history", "stop server 1,", "--allow-empty"));
        first.awaitAdminServer();
        assertThat(Http.get(first.adminPort(), "/health").body()).contains("stop server 1,", "--allow-empty");
        Runbook waiting = section("The ensemble waits");
        waiting.skip();
        waiting.skip();
        waiting.replace("--keep-members", "--keep-members --allow-empty");
        String _ = waiting.typeOn(first, "yes");
        machines.awaitServing(ensemble.members());
    }
}
