package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.GuardSettings;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// I-ADMISSION: server 5 leads five voters, and server 1 loses its disk. Times are virtual.
final class AdmissionScenarioTest {
    /// Less than the time between two regular pings.
    private static final long AT_ONCE_MILLIS = 300;

    private final Scenario scenario = Scenario.of(5, settings -> settings.guards = new GuardSettings(true, 0));
    private boolean isDelivering;

    private void begin() {
        scenario.start(3, 4, 5).start(1).start(2).client(5).create("/kept");
        scenario.pass(1);
    }

    /// @return the time from the server's FOLLOWERINFO until it serves
    private long emptyAndRejoin(int server) {
        scenario.crash(server);
        scenario.faults().data().wipe(server);
        Match.Latch asks = scenario.watch(server, Match.sends(PeerMessage.LearnerInfo.class));
        scenario.launch(server);
        scenario.until("the emptied server asks for its admission", asks::hasMatched);
        assertThat(scenario.tree(server).find("/kept")).isNull();
        return scenario.millisOf(() -> scenario.awaitServing(server));
    }

    @Test
    void withAVoterDownEachEmptiedServerHealsAtOnceAfterOneTxn() {
        begin();
        scenario.faults().kill(4);
        scenario.pass(1);
        for (int server = 1; server <= 3; server++) {
            Zxid before = scenario.tree(5).zxid();
            long digest = scenario.tree(5).digest().treeDigest();

            assertThat(emptyAndRejoin(server)).isLessThan(AT_ONCE_MILLIS);

            assertThat(scenario.tree(server).zxid()).isEqualTo(before.next());
            assertThat(scenario.tree(server).digest().treeDigest()).isEqualTo(digest);
        }
        scenario.assertConvergesWith("/kept");
    }

    @Test
    void withAllVotersPresentNoTxnIsMade() {
        begin();
        scenario.faults().slowDown(4, 5, 20);
        Zxid before = scenario.tree(5).zxid();

        assertThat(emptyAndRejoin(1)).isLessThan(AT_ONCE_MILLIS);

        assertThat(scenario.tree(1).zxid()).isEqualTo(before);
        scenario.assertConvergesWith("/kept");
    }

    @Test
    void aSilentVoterCountsAsAbsentBeforeItsLinkTimesOut() {
        begin();
        scenario.isolate(4);
        Zxid before = scenario.tree(5).zxid();

        assertThat(emptyAndRejoin(1)).isLessThan(2L * scenario.world().setting().tickMillis());

        assertThat(scenario.tree(1).zxid()).isEqualTo(before.next());
        scenario.assertConvergesWith("/kept");
    }

    /// With the promises of servers 1 and 3, server 4 would lead without a write that servers 1, 2 and 5 have
    /// committed. Late notifications send servers 2 and 3 from one leader to the other.
    @Test
    void aCandidateThatHoldsTheLostPromiseGetsNoQuorum() {
        Map<Integer, Event.NotificationReceived> forLeader = notificationsThatName(5);
        Map<Integer, Event.NotificationReceived> forRival = notificationsThatName(4);
        begin();
        letServer4GetThePromiseOfServer1();
        scenario.drop(
                3, Match.handles(Event.NotificationReceived.class).and(_ -> !isDelivering && !scenario.isServing(3)));
        leave(3, 5);
        scenario.until("servers 1, 2 and 4 name server 4", () -> forRival.size() == 3);
        scenario.drop(4, Match.handles(Event.NotificationReceived.class));
        scenario.heal();
        deliverLate(forLeader, 3);
        scenario.faults().kill(2);
        scenario.launch(2);
        scenario.awaitLooking(2);
        deliverLate(forLeader, 2);
        scenario.awaitServing(2, 3);

        emptyAndRejoin(1);

        leave(3, 5);
        scenario.client(5).create("/acknowledged");
        Match.Latch isAnswered = scenario.watch(4, Match.receives(PeerMessage.AckEpoch.class));
        Match.Latch leads = scenario.watch(4, Match.sends(PeerMessage.NewLeader.class));
        deliverLate(forRival, 3);
        scenario.until("server 3 promises to follow server 4", isAnswered::hasMatched);
        scenario.pass(1);

        assertThat(leads.hasMatched()).isFalse();
        scenario.assertConvergesWith("/kept", "/acknowledged");
    }

    /// Server 2 completes the quorum that chooses the epoch, but makes no promise. No leader notices a broken link.
    private void letServer4GetThePromiseOfServer1() {
        AtomicBoolean hasLeft = new AtomicBoolean();
        scenario.drop(
                2, what -> what instanceof Event.FromLeader(var _, PeerMessage.LeaderInfo info) && info.newEpoch() > 1);
        scenario.drop(4, Match.handles(Event.LinkLost.class).and(_ -> hasLeft.get()));
        Match.Latch promise = scenario.watch(4, Match.receives(PeerMessage.AckEpoch.class));
        scenario.isolate(5);
        for (int server : new int[] {1, 2, 4}) {
            leave(server, 5);
        }
        hasLeft.set(true);
        scenario.until("server 1 promises to follow server 4", promise::hasMatched);
    }

    private void leave(int server, int leader) {
        scenario.faults().breakLinks(server, leader, server);
        scenario.awaitLooking(server);
    }

    /// Collects the last notification in which each server follows `leader`, or leads as that server.
    private Map<Integer, Event.NotificationReceived> notificationsThatName(int leader) {
        Map<Integer, Event.NotificationReceived> last = new TreeMap<>();
        for (int server : scenario.allServers()) {
            scenario.watch(server, what -> {
                if (what instanceof Effect.SendNotification(var _, var notification)
                        && notification.state() != ServerState.LOOKING
                        && notification.vote().leader().value() == leader) {
                    last.put(server, new Event.NotificationReceived(new ServerId(server), notification));
                }
                return false;
            });
        }
        return last;
    }

    private void deliverLate(Map<Integer, Event.NotificationReceived> notifications, int server) {
        isDelivering = true;
        notifications.forEach((sender, notification) -> {
            if (sender != server) {
                scenario.faults().deliverLate(server, notification);
            }
        });
        isDelivering = false;
    }
}
