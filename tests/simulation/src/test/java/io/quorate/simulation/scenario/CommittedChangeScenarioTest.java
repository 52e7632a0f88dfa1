package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.simulation.world.Membership;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// I-DURABLE: three voters grow to five. Server 2 is elected by old voters that have not activated the change, while
/// the leader commits a txn with the new voters alone.
final class CommittedChangeScenarioTest {
    private final Scenario scenario =
            Scenario.of(3, settings -> settings.membership = new Membership(true, 0, 2, false, 0));

    /// The first notification of each server that names server 3 as the leader.
    private final Map<Integer, Event.NotificationReceived> outdated = new TreeMap<>();

    /// The servers that get all packets of the leader again.
    private final Set<Integer> caughtUp = new TreeSet<>();

    private boolean deliversOutdated;

    @Test
    void aNewVoterWithALongerHistoryDoesNotCountForTheCandidate() {
        List.of(1, 2, 3, 4, 5).forEach(this::recordNotification);
        scenario.start(2, 3).start(1);
        scenario.install(4, 5);
        scenario.pass(3);
        ScriptedClient client = scenario.client(3);
        scenario.pass(1);
        Map.of(1, 2, 2, 2, 4, 1, 5, 3).forEach(this::limitTo);
        client.reconfigureAsync(null, 4, 5);
        client.createAsync("/uncommitted");
        ScriptedClient.Pending write = client.createAsync("/kept");
        scenario.passMillis(200);
        electServerTwo();

        returnServerFourToItsLeader();
        assertThat(write.await().error()).isEqualTo(ErrorCode.OK);
        scenario.crash(3, 4);
        caughtUp.add(5);
        scenario.faults().breakLeaderLink(5);

        scenario.awaitServing(1, 2, 5);
        scenario.assertConvergesWith("/kept");
    }

    private void recordNotification(int server) {
        scenario.watch(server, moment -> {
            if (moment instanceof Effect.SendNotification(var _, var sent)
                    && sent.state() != ServerState.LOOKING
                    && sent.vote().leader().value() == 3) {
                outdated.putIfAbsent(server, new Event.NotificationReceived(new ServerId(server), sent));
            }
            return false;
        });
    }

    /// The server gets only that many further proposals, no commit, and no notification that would lead it back.
    private void limitTo(int server, int proposals) {
        long last = scenario.tree(3).zxid().value() + proposals;
        scenario.drop(
                server,
                moment -> !caughtUp.contains(server)
                        && moment instanceof Event.FromLeader(var _, var packet)
                        && (packet instanceof PeerMessage.CommitAndActivate
                                || packet instanceof PeerMessage.Commit
                                || (packet instanceof PeerMessage.Proposal(var txn)
                                        && txn.zxid().value() > last)));
        scenario.drop(
                server,
                moment -> !deliversOutdated
                        && moment instanceof Event.NotificationReceived(ServerId from, var _)
                        && (from.value() == 3
                                || (from.value() == 4 && caughtUp.contains(4))
                                || (from.value() == 5 && !caughtUp.contains(5))));
    }

    /// Server 4 helps to choose the epoch, but never accepts it.
    private void electServerTwo() {
        scenario.drop(
                4,
                moment ->
                        moment instanceof Event.FromLeader(var _, PeerMessage.LeaderInfo info) && info.newEpoch() > 1);
        scenario.drop(2, Match.handles(Event.LinkLost.class).and(_ -> caughtUp.contains(4)));
        Match.Latch promise = scenario.watch(2, Match.receives(PeerMessage.AckEpoch.class));
        List.of(1, 2, 4).forEach(server -> scenario.faults().breakLinks(server, 3, server));
        scenario.until("server 2 has a promise", promise::hasMatched);
        caughtUp.addAll(List.of(1, 2, 4));
    }

    private void returnServerFourToItsLeader() {
        scenario.drop(4, moment -> !deliversOutdated && moment instanceof Event.NotificationReceived);
        scenario.faults().kill(4);
        scenario.launch(4);
        scenario.awaitLooking(4);
        deliversOutdated = true;
        outdated.remove(4);
        outdated.values().forEach(notification -> scenario.faults().deliverLate(4, notification));
        deliversOutdated = false;
    }
}
