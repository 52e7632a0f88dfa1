package io.quorate.acceptance.life;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static io.quorate.acceptance.harness.Histories.assertKeeps;
import static io.quorate.acceptance.harness.Histories.assertServe;
import static io.quorate.acceptance.harness.Histories.awaitWaiting;
import static io.quorate.acceptance.harness.Histories.rejoin;
import static io.quorate.acceptance.harness.StockClient.createThrough;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The outcomes of `docs/decisions/histories.md` after an operator's action. `DirectoryTableTest` has those that
/// depend only on the directories and the order of the starts.
@Tag("long")
@SuppressWarnings("NullAway.Init") // each test begins with install()
final class TwoHistoriesTest extends OnTestbed {
    private static final Map<String, String> SETTINGS = Map.of("preAllocSize", "64", "standaloneEnabled", "false");

    private Ensemble ensemble;
    private Member first;
    private List<Member> others;
    private int backups;

    // ---- growing and shrinking

    /// As in the chart.
    @Test
    void anOnlyVoterGrowsToThreeWithAllVotersInTheFirstElection() throws Exception {
        install(QUORATE);
        configureAll("firstElection=all");
        runAlone(true, "/alone");

        others.forEach(Member::start);
        awaitWaiting(others.getFirst(), "Start the missing voters (1)");
        first.start();

        assertServe(ensemble.members(), "alone");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aMemberThatRanAloneCausesNoElection(boolean asVoter, boolean writes) throws Exception {
        startWithData(QUORATE);
        first.stop();
        runAlone(asVoter, writes ? new String[] {"/alone"} : new String[0]);
        long epoch = servedEpoch();

        first.start();

        Eventually.holds(
                first + " waits or joins",
                () -> first.mode().isPresent() || first.ask("cond").contains("quorate rejoin"));
        if (writes || first.mode().isEmpty()) {
            assertWaitsAndRejoins(first, writes ? "/alone" : "/shared", "shared");
        }
        assertServe(ensemble.members(), "shared");
        assertThat(servedEpoch()).isEqualTo(epoch);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void threeShrinkToOneAndGrowAgain(boolean emptiesOthers) throws Exception {
        startWithData(QUORATE);
        ensemble.stop();
        runAlone(true, "/alone");
        if (emptiesOthers) {
            others.forEach(TwoHistoriesTest::empty);
        }

        others.forEach(Member::start);
        ensemble.awaitServing();
        first.start();

        if (emptiesOthers) {
            assertServe(ensemble.members(), "shared", "alone");
        } else {
            assertWaitsAndRejoins(first, "/alone", "shared");
        }
    }

    @Test
    void aRemovedServerSeedsEmptyOnesOnlyWhenAllItsVotersRun() throws Exception {
        install(QUORATE);
        configureAll("reconfigEnabled=true\nskipACL=yes");
        String installed = Files.readString(ensemble.member(2).config());
        String installedLast = Files.readString(ensemble.member(3).config());
        createThrough(ensemble.start().member(3), "/shared");
        assertServe(ensemble.members(), "shared");
        first.stop();
        byte[] _ = testbed.connect(ensemble.member(3)).admin().reconfigure(null, "1", null, -1, null);
        ensemble.stop();
        others.forEach(TwoHistoriesTest::empty);
        Files.writeString(ensemble.member(2).config(), installed);
        Files.writeString(ensemble.member(3).config(), installedLast);

        first.start();
        others.getFirst().start();
        ensemble.running().forEach(member -> awaitWaiting(member, "Start the missing voters (3)"));
        others.getLast().start();

        assertServe(ensemble.members(), "shared");
    }

    @Test
    void aStandaloneStartOnZooKeepersDirectoryErasesNoWrite() throws Exception {
        ensemble = testbed.ensemble(List.of(APACHE, APACHE, APACHE), SETTINGS);
        first = ensemble.member(1);
        others = ensemble.allExcept(first);
        createThrough(ensemble.start().member(3), "/shared");
        assertServe(ensemble.members(), "shared");
        first.stop();
        ensemble.awaitServing();
        runAlone(false);
        createThrough(ensemble.member(2), "/later");

        first.start(APACHE);
        ensemble.member(3).kill();

        assertServe(ensemble.running(), "shared", "later");
    }

    @Test
    void fiveVotersShrinkToThreeByEditsWithoutASecondLeader() throws Exception {
        ensemble = testbed.ensemble(5, SETTINGS).startLedBy(5);
        createThrough(ensemble.member(5), "/shared");
        assertServe(ensemble.members(), "shared");
        List<Member> remaining = ensemble.members().subList(0, 3);

        for (Member member : remaining.subList(0, 2)) {
            restartWithoutVotersFourAndFive(member);
        }
        awaitWaiting(ensemble.member(1), "Start the missing voters (3)");
        createThrough(ensemble.member(3), "/meanwhile");
        restartWithoutVotersFourAndFive(ensemble.member(3));

        assertServe(remaining, "shared", "meanwhile");
    }

    // ---- restores

    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void aRestoreOnAMajorityIsServedAndTheForgottenServerWaits(Flavor second) throws Exception {
        startWithData(second);
        Path backup = backUpAndWrite("/undone");
        ensemble.stop();
        others.forEach(member -> restore(backup, member).succeeded());

        ensemble.members().forEach(Member::start);

        assertServe(others, "shared");
        assertWaitsAndRejoins(first, "/undone", "shared");
    }

    @Test
    void aServerThatIsLeftOutOfTheSecondRestoreOfOneBackupWaits() throws Exception {
        startWithData(QUORATE);
        Path backup = backUpAndWrite("/undone");
        ensemble.stop();
        ensemble.members().forEach(member -> restore(backup, member).succeeded());
        createThrough(ensemble.start().member(1), "/between");
        ensemble.stop();
        for (Member member : others) {
            Testbed.remove(member.dataDirectory());
            Files.createDirectories(member.dataDirectory());
            Files.writeString(member.data().myId(), member.id() + "\n");
            String _ = restore(backup, member).succeeded();
        }

        ensemble.members().forEach(Member::start);

        assertServe(others, "shared");
        assertWaitsAndRejoins(first, "/between", "shared");
    }

    @Test
    void aRestoreOnAMinorityIsRefusedOrWaits() throws Exception {
        startWithData(QUORATE);
        Path backup = backUpAndWrite("/later");
        first.stop();
        long epoch = servedEpoch();

        Command.Outcome refused = restore(backup, first);
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("serve");
        assertThat(first.data().logs()).isNotEmpty();

        // Without zoo.cfg, the command cannot ask the other servers.
        empty(first);
        String _ = testbed.quorate("restore", backup, "--to", first.dataDirectory())
                .succeeded();
        first.start();
        assertWaitsAndRejoins(first, "/shared", "shared", "later");
        assertThat(servedEpoch()).isEqualTo(epoch);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoredAnEmptyAndAnIntactServerNameBothChoices(boolean keepsRestore) throws Exception {
        startWithData(QUORATE);
        Path backup = backUpAndWrite("/later");
        ensemble.stop();
        String _ = restore(backup, first).succeeded();
        empty(ensemble.member(2));

        ensemble.members().forEach(Member::start);

        for (Member member : ensemble.members()) {
            awaitWaiting(
                    member,
                    "To keep the data of 1, run quorate rejoin 3.",
                    "To keep the data of 3, run quorate rejoin 1.");
        }
        if (keepsRestore) {
            rejoin(ensemble.member(3));
            assertServe(ensemble.members(), "shared");
            assertKeeps(ensemble.member(3), "/later");
        } else {
            rejoin(first);
            assertServe(ensemble.members(), "shared", "later");
        }
    }

    @Test
    void serversThatAreRestoredToDifferentStatesWait() throws Exception {
        startWithData(QUORATE);
        List<Path> states = List.of(backUpAndWrite("/second"), backUpAndWrite("/third"), backUpAndWrite("/undone"));
        ensemble.stop();
        for (Member member : ensemble.members()) {
            String _ = restore(states.get(member.id() - 1), member).succeeded();
            member.start();
        }
        ensemble.members().forEach(member -> awaitWaiting(member, "To keep the data of 2, run quorate rejoin 1 3."));

        giveUp(first);
        rejoin(ensemble.member(3));

        assertServe(ensemble.members(), "shared", "second");
        assertKeeps(ensemble.member(3), "/third");
    }

    @Test
    void aBackupOnOneServerSeedsTheEmptyOnes() throws Exception {
        startWithData(QUORATE);
        Path backup = backUpAndWrite("/undone");
        ensemble.stop();
        ensemble.members().forEach(TwoHistoriesTest::empty);
        String _ = restore(backup, first).succeeded();

        others.forEach(Member::start);
        ensemble.awaitServing();
        first.start();

        assertServe(ensemble.members(), "shared");
    }

    // ---- directories of other ensembles

    /// The ensemble is in epoch 2. The other one elects that many leaders.
    @ParameterizedTest
    @CsvSource({"false, 1", "false, 4", "true, 1", "true, 3"})
    void aServerOfAnotherEnsembleOrACloneMeetsAServingQuorum(boolean isClone, int elections) throws Exception {
        startWithData(QUORATE);
        ensemble.stop();
        Ensemble other = testbed.ensemble(3, QUORATE, SETTINGS);
        for (Member member : isClone ? ensemble.members() : List.<Member>of()) {
            copy(member, other.member(member.id()));
        }
        for (int election = 1; election < elections; election++) {
            other.start().stop();
        }
        createThrough(other.start().member(1), "/foreign");
        other.stop();
        copy(other.member(1), first);
        others.forEach(Member::start);
        createThrough(others.getFirst(), "/own");
        long epoch = servedEpoch();

        first.start();

        if (isClone && elections == 1) {
            // Both histories end at the same zxid. The digest of the next txn shows the difference.
            var _ = first.awaitServing();
            createThrough(others.getFirst(), "/next");
            Eventually.passes(
                    first + " has the leader's tree", () -> assertServe(ensemble.members(), "shared", "own", "next"));
            assertKeeps(first, "/foreign");
        } else {
            assertWaitsAndRejoins(first, "/foreign", "shared", "own");
        }
        assertThat(servedEpoch()).isEqualTo(epoch);
    }

    // ---- recoveries

    @Test
    void lostServersJoinTheRecoveredOneAndReportTheirWrites() throws Exception {
        recoverWithoutTheLastWrite();
        first.start();
        createThrough(first, "/recovered");

        others.forEach(Member::start);
        others.forEach(member -> awaitWaiting(member, "Server 1 serves as the only voter"));
        first.stop();
        first.setDirectories(first.dataDirectory(), first.dataDirectory());
        first.start();

        assertServe(ensemble.members(), "shared", "recovered");
        for (Member member : others) {
            assertKeeps(member, "/lost");
            assertThat(member.ask("cond")).contains("writes_lost");
        }
    }

    @Test
    void aRecoveredServerDoesNotStartIfTheLostServersServe() throws Exception {
        recoverWithoutTheLastWrite();
        others.forEach(Member::start);
        ensemble.awaitServing();

        first.start();

        assertThat(first.awaitServingOrExit()).isEmpty();
        assertThat(first.lastLines()).contains("quorate rejoin 1");
        rejoin(first);
        first.start();
        assertServe(ensemble.members(), "shared", "lost");
    }

    // ---- crashes

    @Test
    void aServerThatIsKilledAfterTheCommandNeedsNoSecondOne() throws Exception {
        startWithData(QUORATE);
        ensemble.stop();
        runAlone(true, "/alone");
        empty(others.getLast());
        ensemble.asProcesses().members().forEach(Member::start);
        awaitWaiting(first, "To keep the data of 2, run quorate rejoin 1.");

        giveUp(first);
        ensemble.killAll();

        assertServe(ensemble.start().members(), "shared");
        assertKeeps(first, "/alone");
    }

    // ---- steps

    private void install(Flavor second) {
        ensemble = testbed.ensemble(List.of(QUORATE, second, QUORATE), SETTINGS);
        first = ensemble.member(1);
        others = ensemble.allExcept(first);
    }

    /// Server 3 leads.
    private void startWithData(Flavor second) throws Exception {
        install(second);
        others.forEach(Member::start);
        ensemble.awaitServing();
        createThrough(ensemble.start().member(3), "/shared");
        assertServe(ensemble.members(), "shared");
    }

    private void configureAll(String line) throws IOException {
        for (Member member : ensemble.members()) {
            member.configure(line);
        }
    }

    /// Runs server 1 as the only voter or standalone, and puts its `zoo.cfg` back.
    private void runAlone(boolean asVoter, String... writes) throws Exception {
        String asMember = Files.readString(first.config());
        String removed = asVoter ? "(?m)^server\\.[23]=.*" : "(?m)^(server\\.|standaloneEnabled).*";
        Files.writeString(first.config(), asMember.replaceAll(removed, ""));
        first.start(QUORATE);
        var _ = first.awaitServing();
        for (String path : writes) {
            createThrough(first, path);
        }
        first.stop();
        Files.writeString(first.config(), asMember);
    }

    private static void restartWithoutVotersFourAndFive(Member member) throws IOException {
        member.stop();
        Files.writeString(member.config(), Files.readString(member.config()).replaceAll("(?m)^server\\.[45]=.*", ""));
        member.start();
    }

    private void recoverWithoutTheLastWrite() throws Exception {
        startWithData(QUORATE);
        first.stop();
        createThrough(ensemble.member(3), "/lost");
        assertServe(others, "shared", "lost");
        ensemble.killAll();
        String _ = testbed.quorate("recover", first.config(), "--yes").succeeded();
    }

    private Path backUpAndWrite(String path) throws Exception {
        Path backup = testbed.directory().resolve("backup-" + ++backups);
        String _ = testbed.quorate(
                        "backup", backup, "--config", ensemble.member(3).config())
                .succeeded();
        createThrough(first, path);
        return backup;
    }

    private Command.Outcome restore(Path backup, Member member) {
        return testbed.quorate("restore", backup, "--config", member.config(), "--move-aside");
    }

    private void giveUp(Member member) {
        String _ = testbed.quorate("rejoin", member.id(), "--config", member.config(), "--wait", 0, "--yes")
                .succeeded();
    }

    private static void empty(Member member) {
        Testbed.remove(member.versionTwo());
    }

    private static void copy(Member from, Member to) {
        from.data().copyTo(to.dataDirectory());
        DataFiles.replace(to.data().myId(), to.id() + "\n");
    }

    private long servedEpoch() throws IOException {
        String text = Files.readString(ensemble.leader().data().currentEpoch());
        return Long.parseLong(text.split("\\s", 2)[0]);
    }

    private void assertWaitsAndRejoins(Member member, String kept, String... served) throws Exception {
        awaitWaiting(member, "To keep the data that is served, run quorate rejoin " + member.id() + ".");
        assertServe(ensemble.allExcept(member), served);
        rejoin(member);
        assertServe(ensemble.members(), served);
        assertKeeps(member, kept);
    }
}
