package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.ServerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Basic scenarios, with whole ensembles in one thread.
class ReplicaTest {
    private TestEnsemble ensemble = new TestEnsemble(3, 7);

    @BeforeEach
    void start() {
        ensemble.startServing();
    }

    @Test
    void threeFreshServersElectTheLargestIdAndServe() {
        assertThat(ensemble.leaderId()).isEqualTo(3);
        assertThat(ensemble.status(1).state()).isEqualTo(ServerState.FOLLOWING);
    }

    @Test
    void standaloneServerServes() {
        TestEnsemble alone = new TestEnsemble(1, 1);
        alone.startServing();
        assertThat(alone.status(1).zxid()).isEqualTo(Zxid.ZERO);
    }

    @Test
    void readAfterSyncSeesAWriteThroughAnotherServer() {
        TestClient writer = ensemble.connectedClient("w", 1);
        TestClient reader = ensemble.connectedClient("r", 2);
        ensemble.create(writer, "/a", 0);
        int sync = reader.send(Requests.sync("/a"));
        int read = reader.send(Requests.getData("/a", false));
        ensemble.run(500);
        List<ServerMessage.Reply> replies = reader.replies();
        assertThat(replies).hasSize(2);
        assertThat(replies.get(0).xid()).isEqualTo(sync);
        ServerMessage.Reply second = replies.get(1);
        assertThat(second.xid()).isEqualTo(read);
        assertThat(second.error()).isEqualTo(ErrorCode.OK);
    }

    /// Runs many event orders: on a standalone server, on a leader with followers, and on a follower.
    @Test
    void writeAfterASyncDoesNotOvertakeIt() {
        for (int seed = 0; seed < 60; seed++) {
            ensemble = new TestEnsemble(seed % 3 == 0 ? 1 : 3, seed);
            ensemble.startServing();
            TestClient client = ensemble.connectedClient("c", seed % 3 == 2 ? 1 : ensemble.servers.size());
            List<Integer> asked = new ArrayList<>();
            List<Integer> earlyReads = new ArrayList<>();
            for (String path : List.of("/a", "/b", "/c")) {
                asked.add(client.sync());
                int read = client.send(Requests.exists(path, false));
                asked.add(read);
                earlyReads.add(read);
                asked.add(client.send(Requests.create(path, new byte[0], 0)));
            }
            ensemble.run(1_000);
            List<ServerMessage.Reply> replies = client.replies();
            assertThat(replies)
                    .as("seed %d", seed)
                    .extracting(ServerMessage.Reply::xid)
                    .containsExactlyElementsOf(asked);
            assertThat(replies)
                    .filteredOn(reply -> earlyReads.contains(reply.xid()))
                    .as("seed %d", seed)
                    .allMatch(reply -> reply.error() == ErrorCode.NO_NODE);
        }
    }

    @Test
    void reconnectingFollowerKeepsCommittedTxnsThatTheLeaderHasNotFlushed() {
        TestClient client = ensemble.connectedClient("c", 1);
        ensemble.stuckDisks.add(3L);
        ensemble.create(client, "/kept", 0);
        Zxid kept = ensemble.server(1).disk.last();
        ensemble.isolate(2);
        ensemble.heal();
        ensemble.await(() -> !ensemble.allServe(), 5);
        BooleanSupplier hasTruncated = () -> ensemble.server(2).disk.last().value() < kept.value();
        ensemble.await(() -> hasTruncated.getAsBoolean() || ensemble.allServe(), 1);
        assertThat(hasTruncated.getAsBoolean())
                .as("the server that held %s beside server 1 gives it up", kept)
                .isFalse();
        ensemble.stuckDisks.clear();
        ensemble.run(300);
        assertThat(ensemble.tree(3).find("/kept")).isNotNull();
    }

    @Test
    void reconnectingFollowerServesOnlyWhenItsTxnsAreCommitted() {
        TestClient client = ensemble.connectedClient("c", 3);
        ensemble.stuckDisks.addAll(List.of(1L, 3L));
        client.create("/held", 0);
        ensemble.run(100);
        Zxid held = ensemble.server(2).disk.last();
        assertThat(client.inFlight()).isEqualTo(1);
        ensemble.isolate(2);
        ensemble.heal();
        ensemble.await(() -> !ensemble.status(2).serving(), 5);
        ensemble.run(300);
        assertThat(ensemble.server(2).disk.last()).isEqualTo(held);
        assertThat(ensemble.status(2).serving()).isFalse();
        ensemble.stuckDisks.remove(1L);
        ensemble.awaitAllServing();
        assertThat(ensemble.status(2).zxid()).isEqualTo(held);
        ensemble.stuckDisks.clear();
        ensemble.await(() -> client.inFlight() == 0, 5);
        assertThat(client.acknowledged).containsExactly("/held");
    }

    @Test
    void aFailedWriteTakesAZxidLikeAnyOther() {
        TestClient client = ensemble.connectedClient("c", 3);
        client.send(new Request.Delete("/none", -1));
        ensemble.run(300);
        ServerMessage.Reply reply = (ServerMessage.Reply) client.received.getLast();
        assertThat(reply.error()).isEqualTo(ErrorCode.NO_NODE);
        assertThat(reply.zxid()).isEqualTo(Zxid.of(1, 2));
    }

    @Test
    void onlyAMalformedMultiConsumesAZxid() {
        TestClient client = ensemble.connectedClient("c", 1);
        for (OpCode op : List.of(OpCode.CREATE, OpCode.MULTI, OpCode.GET_DATA)) {
            int xid = client.send(new Request.Malformed(op, "for a test"));
            ensemble.run(300);
            assertThat(client.received.getLast()).isInstanceOfSatisfying(ServerMessage.Reply.class, reply -> {
                assertThat(reply.xid()).isEqualTo(xid);
                assertThat(reply.error()).isEqualTo(ErrorCode.MARSHALLING_ERROR);
            });
        }
        assertThat(client.replies()).extracting(reply -> reply.zxid().counter()).containsExactly(1L, 2L, 2L);
    }

    @Test
    void malformedCredentialsCloseTheConnection() {
        TestClient client = ensemble.connectedClient("c", 1);
        client.send(new Request.Malformed(OpCode.AUTH, "for a test"));
        assertThat(client.isConnected()).isFalse();
    }

    @Test
    void watchEventPrecedesRepliesThatShowTheChange() {
        TestClient client = ensemble.connectedClient("c", 1);
        ensemble.create(client, "/a", 0);
        client.send(Requests.getData("/a", true));
        client.send(new Request.SetData("/a", new byte[] {2}, -1));
        client.send(Requests.getData("/a", false));
        ensemble.run(500);
        List<ServerMessage> last = client.received.subList(client.received.size() - 4, client.received.size());
        assertThat(last.get(0)).isInstanceOf(ServerMessage.Reply.class);
        assertThat(last.get(1)).isEqualTo(new ServerMessage.Notification(EventType.DATA_CHANGED, "/a", Zxid.of(1, 3)));
        assertThat(((ServerMessage.Reply) last.get(2)).body()).isInstanceOf(Response.StatOnly.class);
        assertThat(((ServerMessage.Reply) last.get(3)).body()).isInstanceOf(Response.Data.class);
    }

    @Test
    void watchesAreListedLocallyAndExpiriesOnTheLeader() {
        TestClient client = ensemble.connectedClient("c", 1);
        ensemble.create(client, "/mine", 1);
        client.send(Requests.getData("/mine", true));
        ensemble.run(100);

        SessionsAndWatches atFollower = ensemble.server(1).running().sessionsAndWatches();
        SessionsAndWatches atLeader = ensemble.server(3).running().sessionsAndWatches();

        assertThat(atFollower.watches()).containsExactly(new SessionsAndWatches.Watch(client.session, "/mine"));
        assertThat(atFollower.expiries()).isNull();
        assertThat(atFollower.tree().ephemeralOwners()).containsExactly(client.session);
        assertThat(atLeader.watches()).isEmpty();
        SortedMap<Long, List<SessionId>> expiries = Objects.requireNonNull(atLeader.expiries());
        assertThat(expiries.values()).containsExactly(List.of(client.session));
        assertThat(expiries.firstKey())
                .isBetween(ensemble.nowMillis(), ensemble.nowMillis() + 1000 + TestEnsemble.TICK_MILLIS);
        assertThat(atLeader.localExpiries())
                .as("there are none in this ensemble")
                .isNull();
    }

    @Test
    void aSessionSurvivesTheLeaderAndItsEphemeralsWithIt() {
        TestClient client = ensemble.connectedClient("c", 1);
        ensemble.create(client, "/mine", 1);
        ensemble.crash(3);
        ensemble.await(() -> !client.isConnected() || ensemble.leader() != null, 20);
        ensemble.await(() -> ensemble.leader() != null && ensemble.status(1).serving(), 20);
        client.connect(ensemble.server(1));
        ensemble.run(200);
        assertThat(client.isConnected()).isTrue();
        assertThat(client.expired).isZero();
        assertThat(ensemble.status(1).counts().ephemerals()).isEqualTo(1);
    }

    @Test
    void nothingIsAnsweredAfterTheSessionHasBeenClosed() {
        TestClient client = ensemble.connectedClient("c", 1);
        int close = client.send(Requests.CLOSE_SESSION);
        client.send(Requests.exists("/", false));
        ensemble.run(500);
        assertThat(client.isConnected()).isFalse();
        assertThat(((ServerMessage.Reply) client.received.getLast()).xid()).isEqualTo(close);
    }

    @Test
    void expiredSessionAndItsEphemeralsAreRemovedOnAllServers() {
        TestClient client = ensemble.connectedClient("c", 1);
        ensemble.create(client, "/mine", 1);
        ensemble.server(1).post(new Event.ClientDisconnected(new ConnectionId(-1)));
        ensemble.run(500);
        assertThat(ensemble.status(2).counts().ephemerals()).isEqualTo(1);
        ensemble.run(3000);
        for (long id = 1; id <= 3; id++) {
            assertThat(ensemble.status(id).counts().ephemerals()).isZero();
            assertThat(ensemble.status(id).counts().sessions()).isZero();
        }
    }

    @Test
    void pausedLeaderReadsPingsBeforeItExpiresSessions() {
        TestClient client = ensemble.connectedClient("c", 3);
        ensemble.sleep(1800);
        TestEnsemble.Server leader = ensemble.server(3);
        leader.post(new Event.Tick(ensemble.nowMillis() * 1_000_000, ensemble.nowMillis()));
        client.ping();
        ensemble.run(300);
        assertThat(leader.running().status().counts().sessions()).isEqualTo(1);
        ensemble.run(3000);
        assertThat(leader.running().status().counts().sessions())
                .as("silent for longer than its timeout")
                .isZero();
    }

    @Test
    void writeThroughTheSessionsPreviousServerIsRejected() {
        TestClient client = ensemble.connectedClient("c", 1);
        TestClient moved = ensemble.connectingClient(2, client.session, client.timeoutMillis);
        ensemble.run(300);
        assertThat(moved.isConnected()).isTrue();
        client.create("/late", 0);
        ensemble.run(300);
        assertThat(client.acknowledged).isEmpty();
        assertThat(client.isConnected()).as("disconnected without a reply").isFalse();
        ensemble.create(moved, "/new", 0);
        assertThat(moved.acknowledged).containsExactly("/new");
    }

    @Test
    void aWrongPasswordNeitherResumesASessionNorDisturbsIt() {
        TestClient owner = ensemble.connectedClient("c", 1);
        var request = new ConnectRequest(0, Zxid.ZERO, 1000, owner.session, new byte[16], true, false);
        ensemble.server(1).post(new Event.ClientHandshake(new ConnectionId(999_999), request, "127.0.0.1"));
        ensemble.run(200);
        ensemble.create(owner, "/still", 0);
        assertThat(owner.acknowledged).containsExactly("/still");
    }

    @Test
    void aDeposedLeaderAnswersNoSync() {
        TestClient behind = ensemble.connectedClient("b", 3);
        ensemble.isolate(3);
        int sync = behind.sync();
        ensemble.run(2000);
        assertThat(behind.replyTo(sync)).isEmpty();
    }

    @Test
    void uncommittedTxnsAreTruncatedWhenTheOldLeaderReturns() {
        TestClient client = ensemble.connectedClient("c", 3);
        ensemble.create(client, "/kept", 0);
        ensemble.run(300);
        ensemble.isolate(3);
        client.create("/orphan", 0);
        ensemble.run(100);
        ensemble.crash(3);
        ensemble.heal();
        ensemble.await(() -> ensemble.leader() != null, 20);
        TestClient other = ensemble.connectedClient("o", 2);
        ensemble.create(other, "/new", 0);
        ensemble.start(3);
        ensemble.awaitAllServing();
        ensemble.run(500);
        assertThat(ensemble.treeOnDisk(3).find("/orphan")).isNull();
        assertThat(ensemble.treeOnDisk(3).find("/new")).isNotNull();
        assertThat(ensemble.treeOnDisk(3).find("/kept")).isNotNull();
    }

    /// As with the data directory of a server that did not record its start time.
    @Test
    void newSessionIdsSkipThoseOfLiveSessions() {
        TestEnsemble alone = new TestEnsemble(1, 1);
        long began = alone.nowMillis();
        alone.startServing();
        SessionId first = alone.connectedClient("first", 1).session;
        alone.crash(1);
        alone.sleep((int) (began - alone.nowMillis()));
        alone.start(1);
        alone.await(alone::allServe, 10);
        assertThat(alone.connectedClient("second", 1).session.value()).isGreaterThan(first.value() + 0xFFFF);
    }

    /// An accepted epoch can be far ahead after a failed election, or because its file is corrupt.
    @Test
    void leaderRemembersTheAcceptedEpochThatMadeItStepDown() {
        for (int seed = 0; seed < 50; seed++) {
            TestEnsemble one = new TestEnsemble(3, seed);
            one.startServing();
            long leader = one.leaderId();
            long follower = leader == 1 ? 2 : 1;
            int established = one.leaders.size();
            one.crash(follower);
            one.server(follower).disk.submit(new Effect.SaveEpochs(1_000, 0));
            Event _ = one.server(follower).disk.executeNext(1);
            one.start(follower);
            one.await(() -> one.allServe() && one.leaders.containsKey(1_001L), 20);
            assertThat(one.leaders).as("seed %s", seed).hasSize(established + 1);
        }
    }
}
