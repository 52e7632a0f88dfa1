package io.quorate.acceptance.released;

import static io.quorate.acceptance.harness.Histories.assertKeeps;
import static io.quorate.acceptance.harness.Histories.assertServe;
import static io.quorate.acceptance.harness.Histories.awaitWaiting;
import static io.quorate.acceptance.harness.Histories.rejoin;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import io.quorate.harness.Mode;
import io.quorate.storage.directory.RejoinFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The last release has restored, recovered or healed an ensemble, or is in the middle of that. This build takes over.
@Tag("long")
@SuppressWarnings("NullAway.Init") // each test begins with install()
final class UpgradedHistoriesTest extends OnTestbed {
    enum Past {
        RESTORE,
        RECOVERY,
        ZOOKEEPER,
        ONLY_VOTER_WITH_OBSERVER
    }

    private final List<String> written = new ArrayList<>();
    private Path earlier;
    private Ensemble ensemble;
    private Member first;
    private List<Member> others;

    /// Each release leads the other once.
    @ParameterizedTest
    @EnumSource
    void aRollingUpgradeWithTheLeaderLastAndBack(Past past) throws Exception {
        startAfter(past);
        roll(true, false);
        roll(false, false);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTORE", "RECOVERY", "ZOOKEEPER"})
    void aRollingUpgradeWithTheLeaderFirstAndBack(Past past) throws Exception {
        startAfter(past);
        roll(true, true);
        roll(false, true);
    }

    /// The earlier release takes its next start as the only voter for the beginning of another history, which has all
    /// txns of the observer.
    @Test
    void anObserverFollowsItsOnlyVoterThatGoesBackFirst() throws Exception {
        startAfter(Past.ONLY_VOTER_WITH_OBSERVER);
        roll(true, true);

        first.stop();
        start(false, List.of(first));

        writeAndAssertAll();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberThatHasWrittenAloneWaits(boolean asVoter) throws Exception {
        startWithData();
        ensemble.stop();
        String asMember = Files.readString(first.config());
        String removed = asVoter ? "(?m)^server\\.[23]=.*" : "(?m)^(server\\.|standaloneEnabled).*";
        Files.writeString(first.config(), asMember.replaceAll(removed, ""));
        start(false, List.of(first));
        StockClient.createThrough(first, "/alone");
        first.kill();
        Files.writeString(first.config(), asMember);
        start(true, others);
        ensemble.awaitServing();

        first.start();

        awaitWaiting(first, "run quorate rejoin 1.");
        rejoin(first);
        writeAndAssertAll();
        assertKeeps(first, "/alone");
    }

    @Test
    void aRestoreThatHasNotServedYetIsServed() throws Exception {
        startWithData();
        restoreAll();

        start(true, ensemble.members());

        writeAndAssertAll();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void aRecoveryReplacesTheLostServers(boolean hasServed, boolean upgradesOthers) throws Exception {
        startWithData();
        first.stop();
        StockClient.createThrough(ensemble.member(3), "/lost");
        ensemble.killAll();
        runEarlier("recover", first.config(), "--yes");
        if (hasServed) {
            start(false, List.of(first));
            writeAndAssertAll();
            first.kill();
        }

        first.start();
        writeAndAssertAll();
        start(upgradesOthers, others);
        String reason =
                upgradesOthers ? "Server 1 serves as the only voter" : "a history that the ensemble has abandoned";
        others.forEach(member -> awaitWaiting(member, reason));
        first.stop();
        first.setDirectories(first.dataDirectory(), first.dataDirectory());
        first.start();

        writeAndAssertAll();
        for (Member member : others) {
            assertKeeps(member, "/lost");
        }
    }

    /// Server 2 has missed a write, so the emptied server must not elect it.
    @Test
    void aServerThatWaitsForItsDataStillHasNoVote() throws Exception {
        startWithData();
        ensemble.member(2).stop();
        writeAndAssertAll();
        ensemble.killAll();
        Testbed.remove(first.versionTwo());
        List<Member> present = ensemble.members().subList(0, 2);
        start(false, present);
        awaitWaiting(first, "Start the missing voters (3)");
        ensemble.killAll();
        assertThat(first.versionTwo().resolve(RejoinFiles.MARKER)).exists();

        start(true, present);
        awaitWaiting(first, "Start the missing voters (3)");
        ensemble.member(3).start();

        writeAndAssertAll();
    }

    private void install(int servers, Set<Integer> observers) throws IOException {
        earlier = ReleaseBuild.last().home();
        var plan = new Ensemble.Plan(Collections.nCopies(servers, Flavor.QUORATE), servers, observers);
        ensemble = testbed.ensemble(plan, Map.of("preAllocSize", "64", "standaloneEnabled", "false"));
        first = ensemble.member(1);
        others = ensemble.allExcept(first);
    }

    private void startWithData() throws Exception {
        install(3, Set.of());
        start(false, ensemble.members());
        writeAndAssertAll();
    }

    private void startAfter(Past past) throws Exception {
        switch (past) {
            case RESTORE -> {
                startWithData();
                restoreAll();
            }
            case RECOVERY -> {
                startWithData();
                ensemble.killAll();
                others.forEach(member -> Testbed.remove(member.versionTwo()));
                runEarlier("recover", first.config(), "--keep-members", "--yes");
                // The two empty servers must not be first.
                start(false, List.of(first, others.getFirst()));
                ensemble.awaitServing();
                ensemble.stop();
            }
            case ZOOKEEPER -> {
                install(3, Set.of());
                ensemble.members().forEach(member -> member.start(Flavor.APACHE));
                writeAndAssertAll();
                ensemble.stop();
            }
            case ONLY_VOTER_WITH_OBSERVER -> install(2, Set.of(2));
        }
        start(false, ensemble.members());
        writeAndAssertAll();
    }

    private void restoreAll() throws Exception {
        Path backup = testbed.directory().resolve("backup");
        runEarlier("backup", backup, "--config", first.config());
        StockClient.createThrough(first, "/undone");
        ensemble.stop();
        for (Member member : ensemble.members()) {
            runEarlier("restore", backup, "--config", member.config(), "--move-aside");
        }
    }

    private void roll(boolean upgrades, boolean leaderFirst) throws Exception {
        List<Path> setAside = filesSetAside();
        List<Member> pending = new ArrayList<>(ensemble.members());
        while (!pending.isEmpty()) {
            Member leader = ensemble.leader();
            Member next = Collections.min(pending, Comparator.comparing(member -> (member == leader) != leaderFirst));
            pending.remove(next);
            next.stop();
            start(upgrades, List.of(next));
            writeAndAssertAll();
            for (Member member : ensemble.members()) {
                assertThat(member.ask("cond")).doesNotContain("writes_lost", "quorate rejoin");
            }
        }
        assertThat(filesSetAside()).isSubsetOf(setAside);
    }

    /// On the voters. An observer of 0.6.0 keeps its files and takes a snapshot when its only voter is upgraded.
    private List<Path> filesSetAside() throws IOException {
        List<Path> all = new ArrayList<>();
        for (Member member : ensemble.members()) {
            if (member.is(Mode.OBSERVER)) {
                continue;
            }
            try (var files = Files.newDirectoryStream(member.versionTwo(), "{replaced,damaged}-*")) {
                files.forEach(all::add);
            }
        }
        return all;
    }

    private void start(boolean isUpgraded, List<Member> members) {
        members.forEach(isUpgraded ? Member::start : member -> member.startFrom(earlier));
    }

    private void writeAndAssertAll() throws Exception {
        ensemble.awaitServing();
        written.add("write-" + written.size());
        StockClient.createThrough(first, "/" + written.getLast());
        assertServe(ensemble.running(), written.toArray(String[]::new));
    }

    private void runEarlier(Object... arguments) {
        List<String> words = Stream.concat(Stream.of(earlier.resolve("bin/quorate")), Stream.of(arguments))
                .map(Object::toString)
                .toList();
        String _ = Flavor.withTestJvmFlags(Command.of(words))
                .in(testbed.directory())
                .run()
                .succeeded();
    }
}
