package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerMessage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sessions, their ephemerals, and the ordering guarantees for their requests.
final class SessionScenarioTest {
    /// Long enough for an isolated leader to step down.
    private static final long STEP_DOWN_SECONDS = 30;

    /// I-EPHEMERAL: an old bug has left an ephemeral whose session does not exist. The leader closes that
    /// session with a txn, so the znode is deleted on all servers and disks.
    @Test
    void anUnknownOwnerSessionIsClosedByATxn() {
        StoredStat owned = new StoredStat(2, 2, 0, 0, 0, 0, 0, 0x100000000000077L, 2);
        Scenario scenario = Scenario.unchecked(3);
        scenario.beginWith(DiskCopy.stateWith("/stray", owned));

        scenario.startAll();
        scenario.client(scenario.leader()).create("/a");
        scenario.crash(scenario.leader());
        scenario.assertConverges();
        scenario.assertNoneHas("/stray");
        for (int server : scenario.allServers()) {
            assertThat(scenario.diskHas(server, "/stray")).isFalse();
            assertThat(scenario.disk(server).tree().zxid().isAfter(Zxid.of(2, 1)))
                    .isTrue();
        }
    }

    /// I-SYNC: an isolated leader does not reply to a sync, even before it learns that there is a new leader.
    @Test
    void aSyncIsNotAnsweredByALeaderThatIsCutOff() {
        Scenario scenario = Scenario.of(3).startAll();
        int old = scenario.leader();
        ScriptedClient reader = scenario.client(old);
        reader.create("/before");
        scenario.isolate(old);
        scenario.pass(1);
        ScriptedClient.Pending early = reader.syncAsync();
        int leader = scenario.awaitLeader(scenario.others(old));
        scenario.client(leader).create("/w");
        scenario.pass(STEP_DOWN_SECONDS);
        assertThat(early.isAnswered()).isFalse();
        scenario.heal();
        ScriptedClient again = scenario.client(scenario.others(old)[0]).connectTo(old);
        again.sync();
        assertThat(again.exists("/w")).isTrue();
        scenario.assertConverges();
    }

    /// I-SYNC, the hardest case: the others elect a leader and commit a write before the old leader times out.
    /// The sync is sent after that commit.
    @Test
    void aSyncAfterAWriteElsewhereShowsItOrFails() {
        Scenario scenario = Scenario.of(3).startAll();
        int old = scenario.leader();
        int[] others = scenario.others(old);
        ScriptedClient reader = scenario.client(old);
        // The old leader's messages no longer arrive, and only the others notice that the links are broken.
        for (int other : others) {
            scenario.faults().cut(old, other);
            scenario.faults().breakLinks(old, other, other);
        }
        int leader = scenario.awaitLeader(others);
        ScriptedClient writer = scenario.client(leader);
        writer.create("/w");
        boolean stillLeads = scenario.isLeading(old);
        if (reader.isConnected()) {
            ScriptedClient.Pending sync = reader.syncAsync();
            ScriptedClient.Pending read = reader.send(new Request.Watchable(OpCode.EXISTS, "/w", false));
            scenario.pass(STEP_DOWN_SECONDS);
            assertThat(sync.isAnswered()).isFalse();
            assertThat(read.isAnswered()).isFalse();
        }
        assertThat(stillLeads)
                .as("the old leader has not noticed when it is asked")
                .isTrue();
        scenario.assertConverges();
    }

    /// I-SYNC: a follower's old ping reply arrives after the sync request, when the follower has already joined
    /// another leader. It must not confirm the sync.
    @Test
    void aSyncIsNotConfirmedByAnOldPingReply() {
        Scenario scenario = Scenario.of(3).startAll();
        int old = scenario.leader();
        int[] others = scenario.others(old);
        ScriptedClient reader = scenario.client(old, 40_000);
        // Slow the link down gradually, so that the leader does not time out.
        for (int times = 10_000; times <= 60_000; times += 10_000) {
            scenario.faults().slowDown(others[1], old, times);
            scenario.pass(4);
        }
        scenario.faults().cut(old, others[0]);
        scenario.faults().cut(old, others[1]);
        int leader = scenario.awaitLeader(others);
        scenario.client(leader).create("/w");

        assertThat(scenario.isLeading(old)).as("the old leader has not noticed").isTrue();
        Match.Latch late = scenario.watch(old, Match.receives(PeerMessage.LearnerPing.class));
        ScriptedClient.Pending sync = reader.syncAsync();
        scenario.until("an old ping reply arrives", late::hasMatched);
        scenario.pass(STEP_DOWN_SECONDS);
        assertThat(sync.isAnswered()).isFalse();
        scenario.assertConverges();
    }

    /// I-READ-LIN: with linearizable reads, an isolated leader does not reply. A lagging follower returns the
    /// latest state or nothing.
    @Test
    void anIsolatedLeaderDoesNotAnswerALinearizableRead() {
        Scenario scenario =
                Scenario.of(3, settings -> settings.linearizableReads = true).startAll();
        int old = scenario.leader();
        ScriptedClient reader = scenario.client(old);
        reader.create("/before");
        assertThat(reader.exists("/before")).isTrue();
        scenario.isolate(old);
        scenario.pass(1);
        ScriptedClient.Pending early = reader.send(new Request.Watchable(OpCode.EXISTS, "/w", false));
        int leader = scenario.awaitLeader(scenario.others(old));
        scenario.client(leader).create("/w");
        scenario.pass(STEP_DOWN_SECONDS);
        assertThat(early.isAnswered()).isFalse();
        scenario.heal();
        for (int server : scenario.allServers()) {
            assertThat(scenario.client(server).exists("/w"))
                    .as("server %d", server)
                    .isTrue();
        }
        scenario.assertConverges();
    }

    /// A session owns more ephemerals than one txn can list. Closing it still deletes all of them, and every
    /// server can read its log afterwards.
    @Test
    void aSessionMayOwnMoreThanATxnCanList() {
        Scenario scenario = Scenario.of(3).startAll();
        ScriptedClient owner = scenario.client(scenario.leader());
        String length = "x".repeat(20_000);
        int count = 0;
        for (int i = 0; i < 30; i++) {
            List<Request> creations = new ArrayList<>();
            for (int j = 0; j < 4; j++) {
                creations.add(new Request.Create(
                        OpCode.CREATE, "/e" + count++ + length, new byte[0], new ArrayList<>(Acl.OPEN), 1, 0));
            }
            owner.multi(creations.toArray(Request[]::new));
        }
        assertThat(scenario.tree(scenario.leader()).ephemeralCount()).isEqualTo(120);
        owner.closeSession();
        ScriptedClient client = scenario.client(scenario.followers()[0]);
        client.create("/after");
        scenario.crashAll();
        scenario.assertConvergesWith("/after");
        for (int server : scenario.allServers()) {
            assertThat(scenario.tree(server).ephemeralCount()).isZero();
        }
    }

    /// I-SESSION-EXPIRY: there is no leader for longer than the session timeout. The next leader restarts the
    /// timeout, so the client can resume its session and keeps its ephemerals.
    @Test
    void aSessionOutlivesALongElection() {
        Scenario scenario = Scenario.of(3).startAll();
        int leader = scenario.leader();
        ScriptedClient client = scenario.client(leader, 6_000);
        client.createEphemeral("/mine");
        int[] others = scenario.others(leader);
        scenario.crash(leader, others[0]);
        scenario.pass(60);
        scenario.launch(leader);
        scenario.awaitLeader(leader, others[1]);
        client.connectTo(scenario.awaitLeader(leader, others[1]));
        assertThat(client.isExpired()).isFalse();
        assertThat(client.exists("/mine")).isTrue();
        scenario.assertConvergesWith("/mine");
    }

    /// A client that is silent for too long learns on reconnect that its session has expired. Its ephemerals
    /// are deleted on all servers.
    @Test
    void aSessionEndsWhoseClientIsSilent() {
        Scenario scenario = Scenario.of(3).startAll();
        int follower = scenario.followers()[0];
        ScriptedClient client = scenario.client(follower, 6_000);
        client.createEphemeral("/mine");
        client.disconnect();
        scenario.pass(15);
        client.connectTo(scenario.followers()[1]);
        assertThat(client.isExpired()).isTrue();
        scenario.assertConverges();
        scenario.assertNoneHas("/mine");
    }

    /// Clock jumps, drift and pauses neither expire an active session nor cause duplicate session ids.
    @ParameterizedTest
    @ValueSource(longs = {-3_600_000, 3_600_000})
    void clocksThatJumpEndNoSession(long millis) {
        Scenario scenario = Scenario.of(3).startAll();
        int leader = scenario.leader();
        int follower = scenario.followers()[0];
        ScriptedClient client = scenario.client(follower, 6_000);
        client.createEphemeral("/mine");
        scenario.faults().jumpClock(leader, millis);
        scenario.faults().driftClock(follower, 50_000);
        scenario.faults().freeze(leader, 5_000);
        scenario.pass(20);
        assertThat(client.isConnected()).isTrue();
        assertThat(client.exists("/mine")).isTrue();

        ScriptedClient first = scenario.client(leader);
        scenario.faults().jumpClock(follower, -millis);
        scenario.restart(follower);
        ScriptedClient second = scenario.client(follower);
        assertThat(List.of(client.session(), first.session())).doesNotContain(second.session());
        scenario.assertConverges();
    }

    /// I-MOVED: a client moves to another server while its closeSession is in flight through the first one. The
    /// session is closed, and requests at the new server cannot keep it alive.
    @Test
    void aSessionThatEndsOnOneServerDoesNotGoOnAtAnother() {
        Scenario scenario = Scenario.of(3).startAll();
        int slow = scenario.followers()[0];
        int other = scenario.followers()[1];
        ScriptedClient client = scenario.client(slow);
        client.createEphemeral("/mine");
        scenario.faults().slowDown(slow, scenario.leader(), 1000);
        client.send(new Request.Bare(OpCode.CLOSE_SESSION));
        scenario.passMillis(5);

        client.startConnecting(other);
        scenario.until("the client is told", () -> client.isConnected() || client.isExpired());
        SessionId session = client.session();
        if (client.isConnected()) {
            client.createAsync("/too-late");
        }
        scenario.heal();
        scenario.pass(3);
        scenario.assertConverges();
        scenario.assertNoneHas("/mine");
        assertThat(scenario.tree(1).sessions().get(session)).isNull();
    }

    /// I-MOVED: a write that is in flight through the previous server is rejected once the client has written
    /// through the new one.
    @Test
    void aWriteThroughTheFormerServerComesTooLate() {
        Scenario scenario = Scenario.of(3).startAll();
        int slow = scenario.followers()[0];
        ScriptedClient client = scenario.client(slow);
        client.create("/a");
        scenario.faults().slowDown(slow, scenario.leader(), 1000);
        client.createAsync("/left-behind");
        scenario.passMillis(5);
        client.connectTo(scenario.followers()[1]);
        client.create("/b");
        scenario.pass(3);
        scenario.assertConvergesWith("/b");
        scenario.assertNoneHas("/left-behind");
    }

    /// ZOOKEEPER-2355 and 4541 from the user's view: despite crashes, no server keeps an ephemeral of a closed
    /// session.
    @Test
    void noEphemeralOutlivesItsSessionOnAnyServer() {
        for (long seed = 1; seed <= 4; seed++) {
            Scenario scenario = Scenario.of(3, 4, 2, seed).startAll();
            int away = scenario.followers()[0];
            ScriptedClient owner = scenario.client(scenario.followers()[1]);
            owner.createEphemeral("/e");
            scenario.crash(away);
            Request close = new Request.Bare(OpCode.CLOSE_SESSION);
            assertThat(owner.call(close).error()).isEqualTo(ErrorCode.OK);
            scenario.crash(scenario.leader());
            scenario.launch(scenario.allServers());
            scenario.assertConverges();
            scenario.assertNoneHas("/e");
        }
    }

    /// I-SESSION-ID: a server restarts with its clock set back, after its newest session was closed. Its state
    /// no longer contains that session, but new sessions still get different ids.
    @Test
    void aSessionIdIsNotReusedAfterTheClockIsSetBack() {
        Scenario scenario = Scenario.of(3).startAll();
        int server = scenario.others(scenario.leader())[0];
        ScriptedClient stays = scenario.client(server);
        ScriptedClient leaves = scenario.client(server);
        stays.create("/a");
        SessionId gone = leaves.session();
        leaves.closeSession();
        scenario.crash(server);
        scenario.faults().jumpClock(server, -3_600_000);
        scenario.start(server);
        stays.connectTo(server);
        assertThat(scenario.client(server).session().value()).isGreaterThan(gone.value());
        scenario.assertConverges();
    }

    /// I-SESSION-ID: a server's clock is set back, and its disk is replaced twice. Each time it knows only the
    /// same live sessions, but must not reuse an id.
    @Test
    void aSessionIdIsNotReusedAfterADiskReplacement() {
        Scenario scenario = Scenario.of(3).startAll();
        int server = scenario.others(scenario.leader())[0];
        ScriptedClient stays = scenario.client(server);
        stays.create("/a");
        stays.connectTo(scenario.leader());
        scenario.faults().jumpClock(server, -3_600_000);
        List<SessionId> given = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            scenario.crash(server);
            scenario.faults().data().wipe(server);
            scenario.start(server);
            ScriptedClient leaves = scenario.client(server);
            given.add(leaves.session());
            leaves.closeSession();
        }
        assertThat(given).doesNotHaveDuplicates();
        scenario.assertConverges();
    }
}
