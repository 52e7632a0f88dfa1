package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What clients can rely on when servers are cut off, pause or change. Server 3 is the first leader.
class SessionConfirmationTest {
    private static final int EPHEMERAL = 1;

    private final LockstepEnsemble ensemble = new LockstepEnsemble(3);

    @BeforeEach
    void begin() {
        ensemble.begin();
    }

    private TestClient holder(long server, int timeoutMillis) {
        TestClient holder = ensemble.open(server, timeoutMillis);
        holder.create("/lock", EPHEMERAL);
        ensemble.pass(1000);
        holder.read();
        return holder;
    }

    private boolean isLockedAt(long server) {
        return ensemble.tree(server).find("/lock") != null;
    }

    private void pause(long server, int millis) {
        ensemble.server(server).freeze();
        ensemble.pass(millis);
        ensemble.server(server).thaw();
    }

    /// The pause of server 2 makes the leader's timeout for it grow.
    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aServerThatIsCutOffStopsAnsweringAndClosesBeforeTheExpiry(long server) {
        pause(2, 5000);
        TestClient holder = holder(server, 4000);
        ensemble.partition(server, 2, 4 - server);

        ensemble.pass(2050);
        int replies = holder.pingReplies;
        int millis = ensemble.passUntil(() -> !isLockedAt(2));

        assertThat(millis).isGreaterThan(4000 * 2 / 3);
        assertThat(holder.pingReplies).isEqualTo(replies);
        assertThat(holder.isConnected()).isFalse();
    }

    @Test
    void requestsContinueInOrderAfterAShortCut() {
        TestClient client = holder(1, 4000);
        ensemble.network.block(1, 3);
        client.create("/before");
        ensemble.pass(2500);
        client.exists("/before");
        client.create("/after");
        ensemble.pass(500);
        assertThat(client.read()).isEmpty();

        ensemble.heal();
        ensemble.pass(100);

        assertThat(client.read()).containsExactly("CREATE /before: OK", "EXISTS /before: OK", "CREATE /after: OK");
    }

    @Test
    void aClientThatOwnsNothingReadsWithoutConfirmations() {
        TestClient reader = ensemble.open(1, 4000);
        ensemble.network.block(3, 1);
        for (int i = 0; i < 8; i++) {
            ensemble.pass(1000);
            assertThat(reader.replyTo(reader.exists("/"))).isPresent();
        }

        ensemble.heal();
        ensemble.pass(100);
        reader.read();
        reader.create("/lock", EPHEMERAL);
        ensemble.pass(100);

        assertThat(reader.read()).containsExactly("CREATE /lock: OK");
        assertThat(reader.isConnected()).isTrue();
    }

    @Test
    void anUnconfirmedClientIsNotToldOfALockThatItHasLost() {
        TestClient client = ensemble.open(1, 4000);
        ensemble.network.block(3, 1);
        client.read();
        client.create("/lock", EPHEMERAL);
        ensemble.pass(100);
        ensemble.network.block(1, 3);
        ensemble.passUntil(() -> !isLockedAt(2));

        ensemble.heal();
        ensemble.pass(100);

        assertThat(client.read()).doesNotContain("CREATE /lock: OK");
        assertThat(client.isConnected()).isFalse();
    }

    /// The C client sends no ping while it waits for a reply.
    @Test
    void aSilentHolderGetsTheReplyToASlowWrite() {
        TestClient holder = holder(1, 6000);
        ensemble.silent.add(holder);
        ensemble.network.block(3, 1);
        holder.create("/slow");
        ensemble.pass(3500);

        ensemble.heal();
        ensemble.pass(100);

        assertThat(holder.read()).containsExactly("CREATE /slow: OK");
    }

    @Test
    void aFollowerThatCannotSendHoldsItsClientsOnlyBrieflyAfterSyncLimit() {
        TestClient client = holder(1, 30_000);
        ensemble.network.block(1, 3);
        ensemble.network.block(1, 2);
        ensemble.passUntil(() -> !ensemble.serves(1));

        assertThat(ensemble.passUntil(() -> !client.isConnected())).isLessThan(1000);
    }

    @Test
    void aSilentHolderGetsNoEventThatWouldOutlastItsSession() {
        TestClient holder = holder(1, 6000);
        holder.watchAll();
        ensemble.silent.add(holder);
        ensemble.pass(3000);
        holder.read();

        ensemble.open(2).create("/news");
        ensemble.pass(100);
        assertThat(holder.read()).isEmpty();

        holder.ping();
        ensemble.pass(10);
        assertThat(holder.read()).containsExactly("event CREATED /news");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientThatPingsRarelyOrOwnsNothingGetsItsEventsAtOnce(boolean pingsRarely) {
        TestClient client = pingsRarely ? holder(1, 6000) : ensemble.open(1, 6000);
        client.watchAll();
        ensemble.silent.add(client);
        if (pingsRarely) {
            for (int i = 0; i < 2; i++) {
                ensemble.pass(4000);
                client.ping();
            }
        }
        ensemble.pass(3500);
        client.read();

        ensemble.open(2).create("/news");
        ensemble.settle();

        assertThat(client.read()).containsExactly("event CREATED /news");
    }

    @Test
    void aBusyClientCausesFewReports() {
        TestClient client = ensemble.open(1, 30_000);
        AtomicInteger reports = new AtomicInteger();
        ensemble.onEffect = (_, effect) -> {
            if (effect instanceof Effect.SendToPeer(var _, PeerMessage.Renew _)) {
                reports.incrementAndGet();
            }
        };

        for (int i = 0; i < 500; i++) {
            int xid = client.exists("/");
            ensemble.pass(10);
            assertThat(client.replyTo(xid)).isPresent();
        }

        assertThat(reports).hasValueBetween(5, 6);
    }

    // ---- from one leader to the next

    @Test
    void aTimeoutRestartsOnlyOnceHoweverOftenTheLeaderChanges() {
        holder(1, 10_000).disconnect();
        TestClient alive = ensemble.open(2, 4000);
        int millis = 0;

        while (isLockedAt(1)) {
            ensemble.pass(2000);
            millis += 2000;
            ensemble.requestHandOver(ensemble.leaderId(), ensemble.leaderId() % 3 + 1);
            assertThat(millis).isLessThan(20_000);
        }

        assertThat(millis).isGreaterThan(12_000);
        assertThat(alive.isConnected()).isTrue();
    }

    @Test
    void timeWithoutALeaderDoesNotCount() {
        holder(1, 10_000).disconnect();
        ensemble.requestHandOver(3, 2);
        ensemble.pass(4000);
        ensemble.partition(1, 2, 3);
        ensemble.partition(2, 3);
        ensemble.pass(30_000);

        ensemble.heal();
        ensemble.passUntilServing(1, 2, 3);

        assertThat(ensemble.passUntil(() -> !isLockedAt(1))).isBetween(6000, 8000);
    }

    @Test
    void repeatedPausesCauseOneElectionAndNeitherDisconnectNorProlongASession() {
        holder(1, 20_000).disconnect();
        var clients =
                LongStream.of(1, 2, 3).mapToObj(id -> ensemble.open(id, 4000)).toList();

        for (int i = 0; i < 3; i++) {
            ensemble.pass(6500);
            pause(ensemble.leaderId(), 1000);
        }
        ensemble.pass(100);

        assertThat(isLockedAt(1)).isFalse();
        assertThat(ensemble.status(1).epoch()).isEqualTo(2);
        assertThat(clients).allMatch(TestClient::isConnected);
    }

    @Test
    void aLeaderHasTimeToEndASessionWithManyEphemeralZnodes() {
        TestClient owner = ensemble.open(1, 30_000);
        List<Request> creates = IntStream.range(0, 15_000)
                .<Request>mapToObj(i -> Requests.create("/" + i, new byte[0], EPHEMERAL))
                .toList();
        owner.send(new Request.Multi(OpCode.MULTI, creates));
        ensemble.pass(1000);

        pause(3, 900);
        ensemble.settle();

        assertThat(ensemble.status(3).state()).isEqualTo(ServerState.LEADING);
    }

    @Test
    void aLeaderStaysWhileNoServerCouldConnectToAnother() {
        LongStream.of(1, 2, 3).forEach(id -> ensemble.server(id).post(new Event.PatienceChanged(true)));

        pause(3, 5000);
        ensemble.settle();

        assertThat(ensemble.status(3).state()).isEqualTo(ServerState.LEADING);
    }

    @Test
    void aReplacedLeaderStepsDownWhenItWakes() {

        pause(3, 900);
        ensemble.settle();

        assertThat(ensemble.status(3).state()).isEqualTo(ServerState.FOLLOWING);
    }
}
