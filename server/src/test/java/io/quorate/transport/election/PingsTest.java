package io.quorate.transport.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Loopback;
import io.quorate.Opened;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.harness.TcpProxy;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.replica.Event;
import io.quorate.transport.Mailbox;
import io.quorate.transport.PeerFailure;
import io.quorate.transport.PeerFailures;
import io.quorate.transport.RawPeer;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two election ports behind a firewall that can forget the open connections.
final class PingsTest {
    private static final ServerId ONE = new ServerId(1);
    private static final ServerId TWO = new ServerId(2);

    @AutoClose
    private final Opened opened = new Opened();

    private final AtomicInteger firewallResets = new AtomicInteger();
    private final Side one = side(ONE);
    private final Side two = side(TWO);

    private record Side(ServerId id, ElectionPort port, Mailbox inbox, TcpProxy firewall) {
        void vote(Side to, long candidate) {
            ElectionNotification plain = RawPeer.notification(candidate);
            var pings = PeerCapabilities.of(PeerCapabilities.Feature.FAILOVER);
            port.notify(
                    to.id,
                    new ElectionNotification(
                            plain.state(), plain.vote(), 2, plain.config(), pings, false, plain.report()));
        }

        /// Fails on any other event, such as a lost peer.
        void awaitVote(long candidate) throws InterruptedException {
            while (inbox.next(Event.NotificationReceived.class)
                            .notification()
                            .vote()
                            .leader()
                            .value()
                    != candidate) {
                // A new connection repeats the last vote.
            }
        }
    }

    private Side side(ServerId id) {
        Mailbox inbox = new Mailbox();
        InetSocketAddress address = Loopback.at(Ports.reserve());
        ElectionPort port = opened.add(RawPeer.port(id.value(), inbox, address));
        TcpProxy firewall = opened.add(TcpProxy.to(port.awaitBound(), () -> {
            int resets = firewallResets.get();
            return (_, bytes) -> resets == firewallResets.get() ? bytes : ByteBuffer.allocate(0);
        }));
        port.listenAt(List.of(address), List.of(firewall.address()));
        return new Side(id, port, inbox, firewall);
    }

    @BeforeEach
    void connect() throws InterruptedException {
        one.port.setMembers(Map.of(TWO, List.of(Loopback.at(two.firewall.port()))));
        two.port.setMembers(Map.of(ONE, List.of(Loopback.at(one.firewall.port()))));
        two.vote(one, 1);
        one.awaitVote(1);
        one.vote(two, 1);
        two.awaitVote(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVoteReplacesAForgottenConnectionWithoutALoss(boolean isFromLowerId) throws Exception {
        Side from = isFromLowerId ? one : two;
        Side to = isFromLowerId ? two : one;
        firewallResets.incrementAndGet();

        from.vote(to, 7);

        to.awaitVote(7);
        to.vote(from, 8);
        from.awaitVote(8);
    }

    @Test
    void aPeerCountsAsFailedUntilItAnswers() {
        one.firewall.stall();
        two.vote(one, 7);
        PeerFailures failures = two.port.failures();
        Eventually.holds("server 1 has failed", () -> !failures.current().isEmpty());
        assertThat(failures.current().getFirst().description())
                .asString()
                .contains("The connection with server 1 fails", "no answer");

        one.firewall.heal();

        Eventually.holds("server 1 has answered", () -> failures.current().isEmpty());
    }

    /// @return null if it has succeeded
    private @Nullable PeerFailure trial(Side from, ServerId expected, Side reached) throws Exception {
        var result = new CompletableFuture<@Nullable PeerFailure>();
        from.port.startTrial(expected, List.of(Loopback.at(reached.firewall.port())), result::complete);
        return result.get();
    }

    @Test
    void aTrialReplacesNoConnection() throws Exception {
        assertThat(trial(one, TWO, two)).isNull();
        assertThat(trial(two, ONE, one)).isNull();
        int connections = one.firewall.acceptedCount() + two.firewall.acceptedCount();

        two.vote(one, 7);

        one.awaitVote(7);
        assertThat(one.firewall.acceptedCount() + two.firewall.acceptedCount()).isEqualTo(connections);
    }

    @Test
    void aTrialNeedsTheAnswerOfTheRightServer() throws Exception {
        assertThat(trial(one, new ServerId(3), two))
                .extracting(PeerFailure::detail)
                .isEqualTo("another server has its address");

        two.firewall.disconnect();

        assertThat(trial(one, TWO, two)).isNotNull();
    }

    @Test
    @Tag("long")
    void bothServersLearnWhoseTrialsFail() throws Exception {
        one.port.tryConnectionsTo(() -> List.of(TWO));
        two.firewall.stall();

        Eventually.holds("a trial has failed twice", () -> one.port.risk().isPresent());
        two.firewall.heal();

        for (Side side : List.of(one, two)) {
            assertThat(side.inbox.nextOf(Event.PatienceChanged.class))
                    .isEqualTo(new Event.PatienceChanged(true, Set.of(ONE)));
        }
        Eventually.holds("a trial has succeeded", () -> one.port.risk().isEmpty());
    }

    @Test
    void bothServersLearnThatOneNeedsPatience() throws Exception {
        for (boolean lacks : List.of(true, false)) {
            one.port.setRejoinsSlowly(lacks);
            two.vote(one, 7);

            for (Side side : List.of(one, two)) {
                assertThat(side.inbox.nextOf(Event.PatienceChanged.class).isNeeded())
                        .isEqualTo(lacks);
            }
        }
    }
}
