package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.simulation.world.EnsembleSettings;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// A follower answers a write before the leader has its ACK.
final class EarlyCommitScenarioTest {
    private static Scenario farApart(int servers, Consumer<EnsembleSettings.Builder> changes) {
        Scenario scenario = Scenario.of(servers, settings -> {
            settings.latencyMicros = 5000;
            changes.accept(settings);
        });
        // The leader measures the distance first.
        scenario.startAll().pass(15);
        return scenario;
    }

    private static void loseAcks(Scenario scenario) {
        scenario.pass(1);
        scenario.drop(scenario.leader(), Match.receives(PeerMessage.Ack.class));
    }

    @Test
    void theWriteSurvivesItsLeader() {
        Scenario scenario = farApart(3, _ -> {});
        int leader = scenario.leader();
        ScriptedClient writer = scenario.client(scenario.followers()[0]);
        loseAcks(scenario);
        scenario.isolate(scenario.followers()[1]);

        writer.create("/early");

        assertThat(scenario.tree(leader).find("/early")).isNull();
        scenario.crash(leader);
        scenario.clearRules();
        scenario.heal();
        scenario.awaitLeader(scenario.others(leader));
        scenario.assertConvergesWith("/early");
    }

    /// I-LEADER-READ: also if a later proposal has removed the znode again.
    @Test
    void onlyTheLeadersReadsOfThatZnodeWaitAndOnlyOnce() {
        Scenario scenario = farApart(3, _ -> {});
        ScriptedClient writer = scenario.client(scenario.followers()[0]);
        ScriptedClient reader = scenario.client(scenario.leader());
        ScriptedClient remover = scenario.client(scenario.leader());
        writer.create("/other");
        loseAcks(scenario);
        writer.create("/early");
        var _ = remover.send(new Request.Delete("/early", -1));

        assertThat(reader.exists("/other")).isTrue();
        assertThat(reader.exists("/other/missing")).isFalse();
        ScriptedClient.Pending read = reader.send(new Request.Watchable(OpCode.EXISTS, "/early", false));
        scenario.pass(1);
        assertThat(read.isAnswered()).isFalse();

        scenario.clearRules();
        writer.create("/later");
        scenario.until("the read is answered", read::isAnswered);

        loseAcks(scenario);
        ScriptedClient.Pending next = writer.createAsync("/next");
        scenario.pass(1);
        assertThat(next.isAnswered()).as("a further early commit").isFalse();
        assertThat(reader.exists("/next")).isFalse();
    }

    /// I-FIFO: the leader flushes both writes before it can answer the sync between them.
    @Test
    void aWriteDoesNotOvertakeTheSyncBeforeIt() {
        Scenario scenario = farApart(3, _ -> {});
        ScriptedClient writer = scenario.client(scenario.followers()[0]);
        loseAcks(scenario);

        var _ = writer.createAsync("/first");
        var _ = writer.syncAsync();
        ScriptedClient.Pending second = writer.createAsync("/second");
        scenario.pass(1);
        scenario.clearRules();
        scenario.client(scenario.leader()).create("/later");

        scenario.until("the second write is answered", second::isAnswered);
    }

    /// It would vote again without the txn, which only the leader has now.
    @Test
    void aFollowerThatHasLostItsDiskGetsNoOlderSnapshot() {
        Scenario scenario = farApart(3, _ -> {});
        int follower = scenario.followers()[0];
        ScriptedClient writer = scenario.client(follower);
        loseAcks(scenario);
        writer.create("/early");
        Match.Latch connected = scenario.watch(scenario.leader(), Match.receives(PeerMessage.AckEpoch.class));
        Match.Latch snapshot = scenario.watch(scenario.leader(), Match.sends(PeerMessage.Snap.class));

        scenario.crash(follower);
        scenario.faults().data().wipe(follower);
        scenario.launch(follower);
        scenario.until("it has connected", connected::hasMatched);
        scenario.pass(1);

        assertThat(snapshot.hasMatched()).isFalse();
        scenario.clearRules();
        scenario.client(scenario.leader()).create("/later");
        scenario.assertConvergesWith("/early");
    }

    @Test
    void fiveVotersMixedEnsemblesAndNearServersWaitForTheCommit() {
        for (Scenario scenario : List.of(
                farApart(5, _ -> {}),
                farApart(3, Scenario.zooKeepers(0b001)),
                farApart(3, settings -> settings.latencyMicros = 100))) {
            var flushed = scenario.watchAll(Match.sends(PeerMessage.Flushed.class));

            for (int server = 2; server <= 3; server++) {
                scenario.client(server).create("/at" + server);
            }

            assertThat(flushed.getAsBoolean()).isFalse();
        }
    }
}
