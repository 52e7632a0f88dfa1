package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.replica.Effect;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.Membership;
import java.util.Arrays;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Clients that have left a server without the server noticing, while it holds their connections.
class HeldConnectionsScenarioTest {
    private static final int NEVER_SECONDS = 1000;

    private static Scenario start(Consumer<EnsembleSettings.Builder> changes) {
        return Scenario.withFailover(3, changes).startAll();
    }

    @Test
    void aFollowerThatRejoinsItsLeaderDoesNotProlongADeadSession() {
        Scenario scenario = start(_ -> {});
        int follower = scenario.followers()[0];
        ScriptedClient client = scenario.client(follower, 30_000);
        client.createEphemeral("/lock");
        client.abandonWithCreate("/never", NEVER_SECONDS);
        scenario.pass(12);

        scenario.faults().breakLeaderLink(follower);
        scenario.pass(22);

        scenario.assertNoneHas("/lock");
    }

    @Test
    void aDelayedWriteDoesNotFollowAMoveIntoTheNextEpoch() {
        Scenario scenario = start(_ -> {});
        int leader = scenario.leader();
        int[] followers = scenario.followers();
        ScriptedClient client = scenario.client(followers[0]);
        client.abandonWithCreate("/late", 3);
        client.connectTo(followers[1]);
        scenario.crash(leader);
        scenario.pass(5);
        assertThat(client.isConnected()).isTrue();
        scenario.assertConverges();
        scenario.assertNoneHas("/late");
    }

    @Test
    void aDelayedWriteDoesNotFollowANewerWriteThatASnapshotHid() {
        Scenario scenario = start(settings -> {
            settings.snapCount = 2;
            settings.recentTxns = 2;
        });
        int leader = scenario.leader();
        int left = scenario.followers()[0];
        int other = scenario.followers()[1];
        ScriptedClient client = scenario.client(left);
        scenario.isolate(left);
        client.abandonWithCreate("/late", 10);
        client.connectTo(other);
        for (int i = 0; i < 20; i++) {
            client.create("/newer" + i);
        }
        scenario.faults().purge(leader, 3);
        scenario.faults().purge(other, 3);
        scenario.passMillis(100);
        scenario.restart(leader, other);
        scenario.heal();
        scenario.pass(12);
        assertThat(scenario.syncModeOf(left)).isEqualTo("snap");
        scenario.assertConverges();
        scenario.assertNoneHas("/late");
    }

    @Test
    void aDelayedWriteDoesNotFollowANewerWriteAfterAMoveUnderZooKeeper() {
        Scenario scenario = Scenario.withFailover(3, Scenario.zooKeepers(0b100));
        scenario.start(3, 1).start(2);
        assertThat(scenario.leader()).isEqualTo(3);
        ScriptedClient client = scenario.client(1);
        client.abandonWithCreate("/late", 3);
        client.connectTo(2);
        client.create("/newer");
        scenario.faults().kill(3);
        scenario.pass(5);
        scenario.assertConvergesWith("/newer");
        scenario.assertNoneHas("/late");
    }

    @Test
    void aDelayedWriteDoesNotFollowAMoveFromAHeldObserverToItsNewMaster() {
        Scenario scenario = start(settings -> {
            settings.servers = 7;
            settings.membership = new Membership(false, 1, 0, true, 0);
        });
        int observer = 8;
        ScriptedClient client = scenario.client(observer);
        scenario.faults().kill(scenario.leader());
        scenario.pass(4);
        client.create("/held");
        client.abandonWithCreate("/late", 3);
        int master = Arrays.stream(scenario.followers())
                .filter(server -> scenario.isUp(server)
                        && scenario.status(server).learners().observers() > 0)
                .findFirst()
                .orElseThrow();
        client.connectTo(master);
        client.create("/newer");
        scenario.pass(5);
        scenario.assertConvergesWith("/newer");
        scenario.assertNoneHas("/late");
    }

    @Test
    void aReleasedRequestIsNoSignThatTheClientIsStillThere() {
        Scenario scenario = start(_ -> {});
        int server = scenario.followers()[0];
        ScriptedClient client = scenario.client(server);
        scenario.isolate(server);
        scenario.faults().breakLinks(scenario.leader(), server, 0);
        client.createAsync("/held");
        client.abandonWithCreate("/late", NEVER_SECONDS);
        scenario.pass(1);
        scenario.heal();
        scenario.awaitServing(server);
        scenario.until(
                "the held write is committed", () -> scenario.tree(server).find("/held") != null);
        Match.Latch closed = scenario.watch(server, Match.emits(Effect.CloseConnection.class));
        // More than two thirds of the timeout have then passed since the request, but less since its release.
        scenario.passMillis(12_400);
        scenario.faults().kill(scenario.leader());
        scenario.awaitLooking(server);
        scenario.awaitServing(server);
        assertThat(closed.hasMatched()).isTrue();
        scenario.assertConverges();
    }
}
