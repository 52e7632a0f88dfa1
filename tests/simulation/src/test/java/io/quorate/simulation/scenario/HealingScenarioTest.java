package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.GuardSettings;
import io.quorate.replica.NewSessions;
import io.quorate.replica.Rejoin;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.Membership;
import io.quorate.storage.directory.ProgressFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Servers that lose their data, and recoveries. Server 3 leads at first.
final class HealingScenarioTest {
    private static Scenario three(Consumer<EnsembleSettings.Builder> changes) {
        return Scenario.of(3, changes.andThen(settings -> settings.guards = new GuardSettings(true, 0)));
    }

    /// I-EPOCH-HISTORY: without its first snapshot it cannot truncate, and an empty history looks like the leader's.
    @Test
    void theOnlyTxnIsDroppedUnderALeaderWithoutTxns() throws IOException {
        Scenario scenario = three(_ -> {}).startAll();
        scenario.drop(3, Match.sends(PeerMessage.Proposal.class));
        scenario.killAfter(3, Match.handles(Event.LogFlushed.class));
        ScriptedClient client = new ScriptedClient(scenario, 99, 10_000);
        client.startConnecting(3);
        scenario.awaitDown(3);
        client.disconnect();
        scenario.clearRules();
        scenario.awaitLeader(1, 2);

        scenario.isolate(3);
        scenario.launch(3);
        scenario.pass(5);
        scenario.faults().data().delete(3, Path.of("/data/version-2/snapshot.0"));
        scenario.heal();
        scenario.awaitServing(3);

        assertThat(scenario.syncModeOf(3)).isEqualTo("snap");
        scenario.assertConverges();
    }

    /// I-REJOIN: its id has never had a quorum, so it needs no command.
    @Test
    void aFirstLeaderThatFailedBeforeItHadFollowersJoinsAsAnEmptyServer() {
        Scenario scenario = three(_ -> {});
        scenario.killBefore(3, Match.sends(PeerMessage.NewLeader.class));
        scenario.launch(2, 3);
        scenario.until("server 3 has adopted its epoch", () -> scenario.disk(3).currentEpoch() == 1);
        scenario.awaitDown(3);
        scenario.clearRules();
        scenario.start(1).client(2).create("/kept");

        scenario.start(3);

        scenario.assertConvergesWith("/kept");
    }

    /// I-REJOIN: with another id, the first leader would be foreign to its own history.
    @Test
    void theHistoryIdOutlastsAFirstLeaderWhoseNotificationsAreLost() {
        Scenario scenario = three(_ -> {});
        Match.Latch leads = scenario.watch(3, Match.sends(PeerMessage.NewLeader.class));
        scenario.drop(3, Match.emits(Effect.SendNotification.class).and(_ -> leads.hasMatched()));
        scenario.start(2, 3).pass(1);
        long id = scenario.disk(3).roster().lineage().id();
        scenario.faults().kill(3);
        scenario.clearRules();
        scenario.start(1).client(2).create("/kept");
        scenario.crash(1, 2);

        scenario.start(2, 3);

        assertThat(scenario.disk(1).roster().lineage().id()).isPositive().isEqualTo(id);
        scenario.assertConvergesWith("/kept");
    }

    /// I-REJOIN: server 4 has saved an id that no quorum had, and the next leader has chosen another.
    @Test
    void theOnlyFollowerOfAFirstLeaderTakesTheNextId() {
        Scenario scenario = Scenario.of(5, settings -> settings.guards = new GuardSettings(true, 0));
        scenario.killBefore(3, Match.receives(PeerMessage.NewLeader.class));
        Match.Latch acknowledges = scenario.watch(4, Match.sends(PeerMessage.Ack.class));
        scenario.launch(3, 4, 5);
        scenario.until("server 4 has adopted the epoch", acknowledges::hasMatched);
        scenario.passMillis(100);
        scenario.crash(3, 4, 5);
        scenario.clearRules();
        scenario.start(1, 2, 3).client(3).create("/kept");
        long id = scenario.disk(3).roster().lineage().id();
        assertThat(scenario.disk(4).roster().lineage().id()).isNotIn(0L, id);

        scenario.start(4, 5);

        assertThat(scenario.disk(4).roster().lineage().id()).isEqualTo(id);
        scenario.assertConvergesWith("/kept");
    }

    /// I-REJOIN: the empty history has the higher epoch, and a power failure has erased the files that are not synced.
    @Test
    void theEmptyHistoryOfAWipedMajorityYieldsAfterAPowerFailure() throws IOException {
        Scenario scenario = Scenario.unchecked(3, 1, settings -> settings.guards = new GuardSettings(true, 0));
        ScriptedClient client = scenario.startAll().client(3);
        client.create("/kept");
        client.disconnect();
        scenario.crashAll();
        scenario.faults().data().replaceFiles(1, Map.of());
        scenario.faults().data().replaceFiles(2, Map.of());
        scenario.start(1, 2).restart(1, 2);
        scenario.pass(1);
        scenario.crash(1, 2);
        for (int server : List.of(1, 2)) {
            scenario.machine(server).disk().delete(Path.of("/data/version-2", ProgressFile.NAME));
        }

        scenario.launch(2, 3);
        scenario.pass(10);
        scenario.start(1).awaitServing(2, 3);

        scenario.assertAllHave("/kept");
    }

    /// It has got neither a snapshot nor a txn.
    @Test
    void aServerThatHasRejoinedAnEnsembleWithoutTxnsFindsItsFilesComplete() {
        Scenario scenario = three(_ -> {}).startAll();
        scenario.pass(5);
        scenario.crash(1);
        scenario.faults().data().wipe(1);
        scenario.start(1).pass(1);
        Match.Latch rejoins = scenario.watch(1, Match.emits(Effect.SaveRejoin.class));

        scenario.restart(1);

        assertThat(rejoins.hasMatched()).isFalse();
    }

    /// I-REJOIN: the reconfiguration does not synchronize the new voter again.
    @Test
    void aServerThatBecameAVoterWhileItFollowedIsRecognizedWhenItComesBackEmpty() {
        Scenario scenario = three(settings -> settings.membership = new Membership(true, 0, 1, false, 0));
        scenario.start(1, 2, 3).install(4);
        assertThat(scenario.client(3).reconfigureAsync(null, 4).await().error()).isEqualTo(ErrorCode.OK);
        scenario.pass(5);

        scenario.crash(4);
        scenario.faults().data().wipeUnannounced(4);
        Match.Latch rejoins = scenario.watch(4, new Effect.SaveRejoin(Rejoin.EMPTY)::equals);
        scenario.start(4);
        assertThat(rejoins.hasMatched()).isTrue();
    }

    /// I-REJOIN: server 1 reads the reports about the new voter before it gets the new configuration.
    @Test
    void aServerThatSynchronizesDuringAReconfigurationLearnsOfTheNewVoter() {
        Scenario scenario = three(settings -> settings.membership = new Membership(true, 0, 1, false, 0));
        scenario.start(1, 2, 3).install(4);
        ScriptedClient operator = scenario.client(3);
        scenario.crash(1);
        scenario.faults().slowDown(1, 3, 50);
        Match.Latch connects = scenario.watch(1, Match.sends(PeerMessage.LearnerInfo.class));
        Match.Latch hasConfiguration = scenario.watch(1, Match.receives(PeerMessage.NewLeader.class));
        scenario.drop(1, Match.handles(Event.NotificationReceived.class).and(_ -> hasConfiguration.hasMatched()));
        scenario.launch(1);
        scenario.until("server 1 connects to the leader", connects::hasMatched);
        assertThat(operator.reconfigureAsync(null, 4).await().error()).isEqualTo(ErrorCode.OK);
        scenario.awaitServing(1);
        scenario.pass(5);
    }

    /// Server 2 has the newest history. But if server 3 committed its removal, a recovery on it would be ignored.
    @Test
    void theOperatorDoesNotRecoverAServerThatIsBeingRemoved() {
        Scenario scenario = three(settings -> settings.membership = new Membership(true, 0, 0, false, 0))
                .startAll();
        ScriptedClient operator = scenario.client(3);
        scenario.drop(3, Match.receives(PeerMessage.Ack.class));
        scenario.drop(1, Match.receives(PeerMessage.Proposal.class));
        operator.reconfigureAsync("2");
        scenario.passMillis(100);
        scenario.crashAll();
        scenario.clearRules();

        assertThat(scenario.recover(List.of(3))).isEqualTo(1);
    }

    /// The observer finds a first leader that fails, and then gets another leader's history from its observer master.
    /// With the birth of the first, it would look like the survivor of an older history, and stop all voters.
    @Test
    void anObserverDoesNotTakeTheBirthOfAFirstLeaderThatFailed() {
        Scenario scenario = three(settings -> settings.membership = new Membership(true, 1, 0, true, 0));
        scenario.drop(3, Match.sends(PeerMessage.LeaderInfo.class));
        scenario.launch(2, 3);
        scenario.pass(3);
        scenario.launch(1);
        Match.Latch connects = scenario.watch(4, Match.emits(Effect.ConnectToObserverMaster.class));
        scenario.launch(4);
        scenario.until("the observer has found the first leader", connects::hasMatched);
        scenario.faults().kill(3);
        scenario.clearRules();
        scenario.client(scenario.awaitLeader(1, 2)).create("/first");
        scenario.start(3, 4);

        assertThat(scenario.disk(4).roster().lineage().id())
                .isIn(0L, scenario.disk(2).roster().lineage().id());
        scenario.restart(4);
        scenario.assertConvergesWith("/first");
    }

    /// I-RECOVERED: the server keeps running, so its local sessions are still in memory.
    @Test
    void aRecoveryEndsTheLocalSessionsOfTheOtherServers() {
        Scenario scenario =
                three(settings -> settings.newSessions = NewSessions.LOCAL).startAll();
        scenario.client(1);
        scenario.drop(1, Match.receives(PeerMessage.Proposal.class).or(Match.receives(PeerMessage.Commit.class)));
        scenario.client(3).create("/before");
        scenario.clearRules();
        assertThat(scenario.status(1).counts().localSessions()).isOne();

        assertThat(scenario.recover(List.of(3))).isEqualTo(2);
        scenario.start(2);
        scenario.until(
                "server 1 has the new history", () -> scenario.tree(1).zxid().epoch() > 1000);

        assertThat(scenario.status(1).counts().localSessions()).isZero();
        scenario.assertConvergesWith("/before");
    }

    /// I-REJOIN: server 2 has rejoined unseen by server 1, so it could have txns that the running servers lack.
    @Test
    void aRollCallWaitsForAVoterThatWasEmptyWhenItLeft() {
        Scenario scenario = Scenario.of(5, settings -> settings.guards = new GuardSettings(true, 0))
                .startAll();
        scenario.client(5).create("/before");
        scenario.pass(5);
        scenario.crashAll();
        scenario.faults().data().wipe(1);
        scenario.faults().data().wipe(2);
        scenario.launch(1, 2);
        scenario.pass(5);
        scenario.isolate(1);
        scenario.start(2, 3, 4, 5).pass(5);
        scenario.crash(2, 3);
        scenario.faults().data().wipe(3);
        scenario.awaitLooking(4);
        scenario.awaitLooking(5);

        scenario.heal();
        scenario.launch(3);
        scenario.pass(120);

        assertThat(List.of(1, 3, 4, 5)).noneMatch(scenario::isServing);
        scenario.start(2).assertConvergesWith("/before");
    }
}
