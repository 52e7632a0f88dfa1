package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.ServerState;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Three servers commit a write; then servers 2 and 3 crash, and server 1 has no quorum.
class ReadOnlyTest {
    private static final long SURVIVOR = 1;
    private static final int GRACE_MILLIS = 2000;

    private final TestEnsemble ensemble = new TestEnsemble(3, 13);
    private Zxid written = Zxid.ZERO;

    private void begin(NewSessions kind, boolean readOnlyMode) {
        ensemble.service = new ServiceSettings(true, false, kind, readOnlyMode);
        ensemble.startServing();
        TestClient writer = connected("w", 2, false);
        writer.create("/a", 0);
        ensemble.run(300);
        written = status().zxid();
    }

    private void loseQuorum() {
        ensemble.crash(2, 3);
        ensemble.await(() -> status().readOnly(), 10);
    }

    private Status status() {
        return ensemble.status(SURVIVOR);
    }

    private TestClient client(String name, boolean readOnly) {
        TestClient client = ensemble.client(name);
        client.readOnly = readOnly;
        return client;
    }

    private TestClient connected(String name, long to, boolean readOnly) {
        TestClient client = client(name, readOnly);
        ensemble.connect(client, to);
        return client;
    }

    private ServerMessage.Reply reply(TestClient client, Request request) {
        int xid = client.send(request);
        ServerMessage.Reply last = (ServerMessage.Reply) client.received.getLast();
        assertThat(last.xid()).isEqualTo(xid);
        return last;
    }

    private static ConnectResponse handshake(TestClient client) {
        return ((ServerMessage.Handshake) client.received.getFirst()).response();
    }

    @Test
    void readOnlyModeMustBeEnabled() {
        begin(NewSessions.LOCAL, false);
        ensemble.crash(2, 3);
        ensemble.run(10_000);
        assertThat(status().readOnly()).isFalse();
        TestClient reader = client("r", true);
        reader.connect(ensemble.server(SURVIVOR));
        assertThat(reader.received).isEmpty();
    }

    @Test
    void readOnlyModeStartsAfterTwoSecondsOfElection() {
        begin(NewSessions.LOCAL, true);
        ensemble.crash(2, 3);
        ensemble.await(() -> status().state() == ServerState.LOOKING, 10);
        long lookingMillis = ensemble.nowMillis();
        ensemble.await(() -> status().readOnly(), 10);
        assertThat(ensemble.nowMillis() - lookingMillis).isBetween((long) GRACE_MILLIS, (long) GRACE_MILLIS + 100);
        assertThat(status().serving()).isFalse();
        assertThat(status().phase()).isEqualTo("election");
    }

    @Test
    void gracePeriodAlsoAppliesAfterARestart() {
        begin(NewSessions.LOCAL, true);
        loseQuorum();
        ensemble.restart(SURVIVOR);
        ensemble.run(GRACE_MILLIS - 100);
        assertThat(status().readOnly()).isFalse();
        ensemble.await(() -> status().readOnly(), 1);
    }

    @Test
    void serverWithoutHistoryDoesNotEnterReadOnlyMode() {
        ensemble.service = new ServiceSettings(true, false, NewSessions.LOCAL, true);
        ensemble.server(SURVIVOR).disk.mayVote = false;
        ensemble.start(SURVIVOR);
        ensemble.run(10_000);
        assertThat(status().readOnly()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void readOnlyClientCanRead(NewSessions kind) {
        begin(kind, true);
        loseQuorum();
        TestClient reader = connected("r", SURVIVOR, true);

        assertThat(handshake(reader).readOnly()).isTrue();
        ServerMessage.Reply found = reply(reader, Requests.exists("/a", true));
        assertThat(found.error()).isEqualTo(ErrorCode.OK);
        assertThat(found.body()).isInstanceOf(Response.StatOnly.class);
        assertThat(found.zxid()).isEqualTo(written);
        assertThat(reply(reader, new Request.Bare(OpCode.WHO_AM_I)).error()).isEqualTo(ErrorCode.OK);
        reader.ping();
        assertThat(((ServerMessage.Reply) reader.received.getLast()).error()).isEqualTo(ErrorCode.OK);
    }

    @ParameterizedTest
    @EnumSource
    void writesAndSyncsAreRejected(NewSessions kind) {
        begin(kind, true);
        loseQuorum();
        TestClient reader = connected("r", SURVIVOR, true);
        List<Request> requests = List.of(
                Requests.create("/b", null, 0),
                Requests.create("/e", null, 1),
                new Request.Delete("/a", -1),
                new Request.SetData("/a", null, -1),
                new Request.SetAcl("/a", List.copyOf(Acl.OPEN), -1),
                Requests.multi(Requests.create("/e", null, 1)),
                new Request.Malformed(OpCode.CREATE, "made so"),
                new Request.Reconfig(null, null, null, -1),
                Requests.sync("/"));
        for (Request request : requests) {
            ServerMessage.Reply refusal = reply(reader, request);
            assertThat(refusal.error()).as(request.toString()).isEqualTo(ErrorCode.NOT_READ_ONLY);
            assertThat(refusal.zxid()).isEqualTo(written);
        }
        ensemble.run(500);
        assertThat(status().zxid()).isEqualTo(written);
        assertThat(ensemble.treeOnDisk(SURVIVOR).zxid()).isEqualTo(written);
    }

    @Test
    void readWriteClientIsDisconnectedWithoutAReply() {
        begin(NewSessions.LOCAL, true);
        loseQuorum();
        TestClient writer = client("w2", false);
        writer.connect(ensemble.server(SURVIVOR));
        ensemble.run(10);
        assertThat(writer.received).isEmpty();
        assertThat(writer.isConnected()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void globalSessionIsNotReportedAsExpired(NewSessions kind) {
        begin(kind, true);
        TestClient client = connected("c", SURVIVOR, true);
        client.create("/e", kind == NewSessions.LOCAL ? 0 : 1);
        ensemble.run(300);
        loseQuorum();
        client.connect(ensemble.server(SURVIVOR));
        ensemble.run(10);
        assertThat(client.expired).isZero();
        assertThat(client.isConnected())
                .as("only a local session can be resumed")
                .isEqualTo(kind == NewSessions.LOCAL);
    }

    @Test
    void anUnknownSessionWithTheRightPasswordIsExpiredWhereSessionsAreLocal() {
        begin(NewSessions.LOCAL, true);
        loseQuorum();
        TestClient stranger = client("s", true);
        stranger.session = new SessionId(0x0200_0000_0000_4711L);
        stranger.connect(ensemble.server(SURVIVOR));
        ensemble.run(10);
        assertThat(stranger.expired).isOne();
        assertThat(handshake(stranger).readOnly()).isTrue();
    }

    @Test
    void readOnlySessionsCanBeResumedAndClosed() {
        begin(NewSessions.GLOBAL, true);
        loseQuorum();
        TestClient reader = connected("r", SURVIVOR, true);
        SessionId session = reader.session;
        reader.connect(ensemble.server(SURVIVOR));
        assertThat(reader.session).isEqualTo(session);
        assertThat(reply(reader, Requests.CLOSE_SESSION).error()).isEqualTo(ErrorCode.OK);
        assertThat(reader.isConnected()).isFalse();
        assertThat(status().counts().localSessions()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void allConnectionsEndWhenThereIsALeader(NewSessions kind) {
        begin(kind, true);
        loseQuorum();
        TestClient reader = connected("r", SURVIVOR, true);
        SessionId session = reader.session;
        ensemble.start(2);
        ensemble.await(() -> !status().readOnly(), 20);
        assertThat(reader.isConnected()).isFalse();
        ensemble.await(() -> status().serving(), 20);
        reader.connect(ensemble.server(SURVIVOR));
        ensemble.run(200);
        if (kind == NewSessions.GLOBAL) {
            assertThat(reader.expired).isOne();
        } else {
            assertThat(reader.expired).isZero();
            assertThat(reader.session)
                    .as("it continues as an ordinary local session")
                    .isEqualTo(session);
        }
    }

    @Test
    void clientThatSawAnUncommittedTxnCanConnectToTheNextLeader() {
        begin(NewSessions.LOCAL, true);
        // Server 1 logs a txn that the leader neither commits nor flushes, and shows it in read-only mode.
        TestClient writer = connected("w3", 3, false);
        ensemble.isolate(2);
        ensemble.stuckDisks.add(3L);
        writer.create("/lost", 0);
        ensemble.await(() -> ensemble.treeOnDisk(SURVIVOR).find("/lost") != null, 5);
        loseQuorum();
        TestClient reader = connected("r", SURVIVOR, true);
        assertThat(reply(reader, Requests.exists("/lost", true)).error()).isEqualTo(ErrorCode.OK);

        ensemble.crash(SURVIVOR);
        reader.session = SessionId.NONE;
        ensemble.stuckDisks.clear();
        ensemble.heal();
        ensemble.start(2, 3);
        ensemble.await(() -> ensemble.leader() != null, 20);
        TestEnsemble.Server leader = Objects.requireNonNull(ensemble.leader());
        assertThat(leader.running().tree().find("/lost")).isNull();
        reader.connect(leader);
        ensemble.run(200);
        assertThat(reader.isConnected()).isTrue();
    }
}
