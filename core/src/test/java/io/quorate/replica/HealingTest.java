package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.Progress;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.zab.quorum.TestConfigs;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Servers that have lost their data, and ensembles that go on from a survivor.
final class HealingTest {
    private static final GuardSettings HEALING = new GuardSettings(true, 0);
    private static final int LONG_ENOUGH_MILLIS = 25_000;
    private static final long RECOVERED_EPOCH = 1000;

    enum Loss {
        EMPTY,
        DAMAGED
    }

    private LockstepEnsemble ensemble = LockstepEnsemble.begun(3, HEALING);

    private void write(long server, String path) {
        TestClient client = ensemble.open(server);
        client.create(path);
        ensemble.settle();
        assertThat(client.acknowledged).containsExactly(path);
    }

    /// Stops the server, which then has no usable data.
    private void lose(long server, Loss loss) {
        ensemble.kill(server);
        if (loss == Loss.EMPTY) {
            ensemble.server(server).disk.wipe();
        } else {
            ensemble.server(server).disk.isDamaged = true;
        }
    }

    private void assertAllHave(String path) {
        ensemble.passUntil(ensemble::allServe);
        ensemble.pass(100);
        for (long id : ensemble.servers.keySet()) {
            assertThat(ensemble.tree(id).find(path)).as("%s on %s", path, id).isNotNull();
            assertThat(ensemble.status(id).rejoining()).isEqualTo(Rejoining.NONE);
            assertThat(ensemble.server(id).disk.rejoin).isEqualTo(Rejoin.NONE);
        }
    }

    /// The observer has seen an earlier attempt of the first leader. If it kept that id, it would later count as
    /// a server of another ensemble.
    @Test
    void anObserverTakesTheIdOfTheLeadersLastAttempt() {
        ensemble = new LockstepEnsemble(TestConfigs.withObservers(3, 1));
        ensemble.guards = HEALING;
        ensemble.start(4);

        joinAfterAFailedAttempt();

        assertThat(idAt(4)).isEqualTo(idAt(3));
    }

    /// The leader cannot notify a server that is not a member yet.
    @Test
    void aJoiningServerDoesNotTakeTheIdOfAFailedAttempt() {
        ensemble = new LockstepEnsemble(3);
        ensemble.guards = HEALING;
        ensemble.start(4, TestConfigs.withObservers(3, 1));
        ensemble.settle();

        joinAfterAFailedAttempt();

        assertThat(idAt(4)).isIn(0L, idAt(3));
    }

    private long idAt(long server) {
        return ensemble.server(server).disk.roster.lineage().id();
    }

    private void joinAfterAFailedAttempt() {
        Vote forThree = new Vote(new ServerId(3), Zxid.ZERO, 1, 0);
        PeerReport firstAttempt =
                PeerReport.NONE.with(false, Progress.NONE, HistorySummary.ofVote(0, Zxid.ZERO), Lineage.shared(1));
        for (long voter : List.of(2L, 3L)) {
            ServerState state = voter == 3 ? ServerState.LEADING : ServerState.FOLLOWING;
            var notification = new ElectionNotification(
                    state, forThree, 2, "", PeerCapabilities.ofServer(1 << 20), false, firstAttempt);
            ensemble.server(4).post(new Event.NotificationReceived(new ServerId(voter), notification));
        }
        assertThat(ensemble.status(4).state()).isEqualTo(ServerState.OBSERVING);

        ensemble.start(1, 2, 3);
        ensemble.passUntil(ensemble::allServe);
        write(4, "/kept");
    }

    @ParameterizedTest
    @EnumSource
    void aServerWithoutDataElectsNoLeaderThatLacksACommittedWrite(Loss loss) {
        ensemble.kill(1);
        write(3, "/kept");
        ensemble.kill(3);
        lose(2, loss);

        ensemble.start(1, 2);
        ensemble.pass(LONG_ENOUGH_MILLIS);

        assertThat(ensemble.leader()).isNull();
        assertThat(ensemble.status(1).rejoining().servers()).containsExactly(new ServerId(2));
        assertThat(ensemble.server(2).disk.isDamaged).as("files are untouched").isEqualTo(loss == Loss.DAMAGED);
        assertThat(ensemble.reports(Effect.CannotRejoin.class)).isEmpty();

        ensemble.start(3);
        assertAllHave("/kept");
    }

    @ParameterizedTest
    @EnumSource
    void aHealedServerVotesAgain(Loss loss) {
        write(3, "/kept");
        lose(3, loss);
        ensemble.start(3);
        assertAllHave("/kept");

        ensemble.kill(2);
        ensemble.passUntilServing(1, 3);
        write(1, "/later");
    }

    @Test
    void aLeaderAdmitsARejoiningServerOnlyAfterAnotherVoterHasAnswered() {
        lose(1, Loss.DAMAGED);
        ensemble.network.block(2, 3);

        ensemble.start(1);
        ensemble.pass(LockstepEnsemble.LEADER_TIMEOUT_MILLIS / 2);

        assertThat(ensemble.status(1).state()).isEqualTo(ServerState.FOLLOWING);
        assertThat(ensemble.server(1).disk.isDamaged).isTrue();
        ensemble.heal();
        assertAllHave("/zookeeper");
    }

    @Test
    void aCrashDuringTheSynchronizationDoesNotRestoreTheVote() {
        write(3, "/kept");
        lose(1, Loss.DAMAGED);
        ensemble.onEvent = (server, event) -> {
            if (event instanceof Event.SnapshotInstalled) {
                ensemble.stuckDisks.add(server.id.value());
            }
        };
        ensemble.start(1);
        ensemble.passUntil(() -> ensemble.stuckDisks.contains(1L));
        ensemble.kill(1, 3);
        ensemble.onEvent = (_, _) -> {};
        ensemble.stuckDisks.clear();

        ensemble.start(1);
        ensemble.pass(LONG_ENOUGH_MILLIS);

        assertThat(ensemble.tree(1).find("/kept")).isNotNull();
        assertThat(ensemble.leader()).isNull();
    }

    @Test
    void aTxnVoidsALostPromiseWhileAVoterIsAbsent() {
        ensemble = LockstepEnsemble.begun(5, HEALING);
        // Server 3 may have helped server 1 to choose an epoch.
        ensemble.kill(1, 3);
        ensemble.startUntilServing(3);
        lose(2, Loss.EMPTY);
        ensemble.start(2);

        assertThat(ensemble.passUntilServing(2)).isLessThan(1000);
        assertThat(ensemble.tree(2).zxid()).isEqualTo(Zxid.startOf(1).next());
    }

    /// It cannot know that it is new, and not a new disk of a voter that has acknowledged a write.
    @Test
    void aServerThatWasNeverStartedDoesNotVote() {
        ensemble = new LockstepEnsemble(3);
        ensemble.guards = HEALING;
        ensemble.startUntilServing(1, 2);
        write(1, "/kept");
        ensemble.kill(2);

        ensemble.start(3);
        assertNoLeaderIsElected();

        ensemble.start(2);
        assertAllHave("/kept");
    }

    @Test
    void aMemberThatIsDeclaredNewStillRejoins() {
        write(3, "/kept");
        ensemble.kill(3);
        lose(2, Loss.EMPTY);
        ensemble.server(2).disk.declaredNew = true;

        ensemble.start(2);
        ensemble.pass(10_000);

        assertThat(ensemble.status(2).rejoining().reason()).isEqualTo(Rejoin.EMPTY);
        assertThat(ensemble.status(1).serving()).isFalse();
        ensemble.start(3);
        ensemble.passUntilServing(1, 2, 3);
    }

    @Test
    void oneOfTwoVotersMayComeBackEmpty() {
        ensemble = LockstepEnsemble.begun(2, HEALING);
        write(2, "/kept");
        lose(2, Loss.EMPTY);

        ensemble.start(2);

        assertAllHave("/kept");
    }

    @Test
    void damagedServersGiveUpWithoutAQuorumAndKeepTheirFiles() {
        lose(2, Loss.DAMAGED);
        lose(3, Loss.DAMAGED);

        ensemble.startCrashedServers();
        ensemble.pass(LONG_ENOUGH_MILLIS);

        assertThat(ensemble.status(1).rejoining().lacksQuorum()).isTrue();
        assertThat(ensemble.reportsOf(1, Effect.CannotRejoin.class)).isEmpty();
        for (long id = 2; id <= 3; id++) {
            assertThat(ensemble.reportsOf(id, Effect.CannotRejoin.class))
                    .containsExactly(new Effect.CannotRejoin(List.of(new ServerId(2), new ServerId(3))));
            assertThat(ensemble.server(id).disk.isDamaged).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void serversWithoutDataElectTheRecoveredSurvivor(Loss loss) {
        write(3, "/kept");
        lose(2, loss);
        lose(3, loss);
        ensemble.start(2);
        ensemble.pass(1000);
        assertThat(ensemble.leader()).isNull();

        recoverFrom(1);

        ensemble.passUntilServing(1, 2);
        ensemble.start(3);
        assertAllHave("/kept");
        assertThat(ensemble.leaderId()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void fiveVotersFormOnTheBestHistoryOnlyWhenTheLastIsPresent(Loss loss) {
        ensemble = LockstepEnsemble.begun(5, HEALING);
        write(5, "/earlier");
        ensemble.kill(1);
        write(5, "/kept");
        ensemble.kill(2);
        List.of(3L, 4L, 5L).forEach(server -> lose(server, loss));
        ensemble.start(1, 3, 4, 5);
        ensemble.pass(5000);
        assertThat(ensemble.leader()).isNull();

        ensemble.start(2);
        assertAllHave("/kept");
    }

    @Test
    void lostServersThatComeBackGiveUpTheirHistory() {
        recoverWithServer2();
        ensemble.passUntilServing(1, 2);

        ensemble.start(3);

        assertAllHave("/kept");
        assertThat(ensemble.tree(3).find("/lost")).isNull();
        assertThat(ensemble.status(3).epoch()).isGreaterThan(RECOVERED_EPOCH);
        for (long lost = 2; lost <= 3; lost++) {
            assertThat(ensemble.server(lost).disk.kept).singleElement().matches(tree -> tree.find("/lost") != null);
        }
    }

    @Test
    void aRecoveredServerWaitsIfTheLostServersServe() {
        write(3, "/kept");
        ensemble.kill(1);
        write(3, "/later");

        recoverFrom(1);

        assertServer1WaitsWith("/kept");
        assertAllHave("/later");
    }

    @Test
    void aServerThatHasMetAServingRecoveryNeverVotesWithItsHistoryAgain() {
        recoverWithServer2();
        ensemble.passUntilServing(1, 2);
        ensemble.onEffect = (_, effect) -> {
            if (effect instanceof Effect.SaveRejoin) {
                ensemble.partition(3, 1, 2);
            }
        };
        ensemble.start(3);
        ensemble.pass(100);
        ensemble.kill(1, 2, 3);

        ensemble.start(3);

        assertThat(ensemble.tree(3).find("/lost")).isNotNull();
        assertThat(ensemble.status(3).rejoining().reason()).isEqualTo(Rejoin.SUPERSEDED);
    }

    @Test
    void serversThatCrashBeforeTheyHaveTheRecoveredHistoryStillElectTheSurvivor() {
        recoverWithServer2();
        ensemble.onEvent = (server, event) -> {
            if (event instanceof Event.EpochsSaved && server.id.value() != 1) {
                ensemble.stuckDisks.add(server.id.value());
            }
        };
        ensemble.passUntil(() -> ensemble.stuckDisks.contains(2L));
        ensemble.kill(2);
        ensemble.onEvent = (_, _) -> {};
        ensemble.stuckDisks.clear();

        ensemble.startCrashedServers();

        assertAllHave("/kept");
    }

    @Test
    void aLossAfterARecoveryCountsAgain() {
        recoverWithServer2();
        ensemble.passUntilServing(1, 2);
        ensemble.start(3);
        assertAllHave("/kept");
        ensemble.kill(3);
        write(1, "/later");
        ensemble.kill(1);
        lose(2, Loss.EMPTY);

        ensemble.start(2, 3);
        assertNoLeaderIsElected();
    }

    @Test
    void aSurvivorWaitsIfClientsHaveWrittenToASecondHistory() {
        beginASecondHistory();

        ensemble.start(1);

        assertServer1WaitsWith("/first");
        assertAllHave("/second");
        assertThat(ensemble.tree(1).find("/first")).isNull();
    }

    @Test
    void aSurvivorTakesNoPartInTheElectionOfASecondHistory() {
        beginASecondHistory();
        ensemble.kill(2, 3);

        ensemble.startAll();

        ensemble.passUntilServing(2, 3);
        assertServer1WaitsWith("/first");
        assertAllHave("/second");
    }

    @Test
    void theOldRecoveryOfAnotherEnsembleDoesNotEndThisHistory() {
        write(3, "/kept");
        ensemble.kill(1);
        TestDisk foreign = ensemble.server(1).disk;
        foreign.recoverIn(RECOVERED_EPOCH);
        foreign.progress = Progress.NONE;
        var ancestry = new Lineage.Ancestry(List.of(idAt(2) + 1), Zxid.ZERO, RECOVERED_EPOCH, 1);
        foreign.roster = Roster.of(Lineage.shared(idAt(2) + 2).withAncestry(ancestry));
        write(3, "/later");
        ensemble.start(1);
        assertServer1WaitsWith("/kept");
        assertAllHave("/later");
    }

    @Test
    void unreadableWritesFromBeforeTheLastElectionMakeTheVotersWait() {
        write(3, "/earlier");
        ensemble.kill(1);
        Zxid readable = ensemble.server(1).disk.last();
        write(3, "/kept");
        ensemble.kill(2, 3);
        ensemble.startUntilServing(2, 3);
        ensemble.pass(500);
        for (long server = 2; server <= 3; server++) {
            lose(server, Loss.DAMAGED);
            ensemble.server(server).disk.loseTxnsAfter(readable);
        }
        ensemble.startAll();
        ensemble.pass(5000);

        assertThat(ensemble.leader()).isNull();
    }

    /// Servers 2 and 3 come back empty while server 1 is down. Both histories are in epoch 1.
    private void beginASecondHistory() {
        write(3, "/first");
        ensemble.kill(1, 2, 3);
        for (long id = 2; id <= 3; id++) {
            ensemble.server(id).disk.wipe();
            ensemble.start(id);
        }
        ensemble.passUntilServing(2, 3);
        write(3, "/second");
    }

    private void assertNoLeaderIsElected() {
        ensemble.pass(LONG_ENOUGH_MILLIS);
        assertThat(ensemble.leader()).isNull();
    }

    /// Servers 2 and 3 serve without an election, and server 1 keeps its znode until the operator's command.
    private void assertServer1WaitsWith(String path) {
        long epoch = ensemble.status(3).epoch();
        ensemble.pass(LONG_ENOUGH_MILLIS);

        assertThat(ensemble.status(3).serving()).isTrue();
        assertThat(ensemble.status(3).epoch()).isEqualTo(epoch);
        assertThat(ensemble.status(1).serving()).isFalse();
        assertThat(ensemble.server(1).disk.recover().tree().find(path)).isNotNull();
        assertThat(ensemble.reportsOf(1, Effect.ImpasseChanged.class).getLast().impasse())
                .extracting(Impasse::cause, Impasse::servers)
                .containsExactly(Impasse.Cause.OTHER_HISTORY, List.of(new ServerId(1)));
        ensemble.server(1).post(new Event.RejoinRequested());
    }

    /// Server 2 has a write that server 1 lacks. It elects the recovered server 1, while server 3 is down.
    private void recoverWithServer2() {
        write(3, "/kept");
        ensemble.kill(1);
        write(3, "/lost");
        ensemble.kill(2, 3);
        recoverFrom(1);
        ensemble.start(2);
    }

    private void recoverFrom(long survivor) {
        ensemble.kill(survivor);
        ensemble.server(survivor).disk.recoverIn(RECOVERED_EPOCH);
        ensemble.start(survivor);
    }
}
