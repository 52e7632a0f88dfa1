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
import io.quorate.simulation.world.Gate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sessions, their ephemerals, and the ordering guarantees for their requests.
final class SessionScenarioTest {
    /// Long enough for an isolated leader to step down.
    private static final long PATIENCE_SECONDS = 30;

    /// I-EPHEMERAL: an old bug has left an ephemeral whose session does not exist. The leader closes that
    /// session with a txn, so the znode is deleted on all servers and disks.
    @Test
    void aSessionThatNobodyKnowsIsEndedByATxn() {
        StoredStat owned = new StoredStat(2, 2, 0, 0, 0, 0, 0, 0x100000000000077L, 2);
        Stage stage = Stage.unjudged(3);
        stage.beginWith(Platter.stateWith("/stray", owned));

        stage.startAll();
        stage.guest(stage.leader()).create("/a");
        stage.crash(stage.leader());
        stage.allEndsWell();
        stage.noneHas("/stray");
        for (int server : stage.everybody()) {
            assertThat(stage.diskHas(server, "/stray")).isFalse();
            assertThat(stage.disk(server).tree().zxid().isAfter(Zxid.of(2, 1))).isTrue();
        }
    }

    /// I-SYNC: an isolated leader does not reply to a sync, even before it learns that there is a new leader.
    @Test
    void aSyncIsNotAnsweredByALeaderThatIsCutOff() {
        Stage stage = Stage.of(3).startAll();
        int old = stage.leader();
        Guest reader = stage.guest(old);
        reader.create("/before");
        stage.isolate(old);
        stage.pass(1);
        Guest.Pending early = reader.syncing();
        int leader = stage.awaitLeader(stage.others(old));
        stage.guest(leader).create("/w");
        stage.pass(PATIENCE_SECONDS);
        assertThat(early.isAnswered()).isFalse();
        stage.heal();
        Guest again = stage.guest(stage.others(old)[0]).comeTo(old);
        again.sync();
        assertThat(again.sees("/w")).isTrue();
        stage.allEndsWell();
    }

    /// I-SYNC, the hardest case: the others elect a leader and commit a write before the old leader times out.
    /// The sync is sent after that commit.
    @Test
    void aSyncAfterAWriteElsewhereShowsItOrFails() {
        Stage stage = Stage.of(3).startAll();
        int old = stage.leader();
        int[] others = stage.others(old);
        Guest reader = stage.guest(old);
        // The old leader's messages no longer arrive, and only the others notice that the links are broken.
        for (int other : others) {
            stage.fate().cut(old, other);
            stage.fate().breakLinks(old, other, other);
        }
        int leader = stage.awaitLeader(others);
        Guest writer = stage.guest(leader);
        writer.create("/w");
        boolean stillLeads = stage.isLeading(old);
        if (reader.isConnected()) {
            Guest.Pending sync = reader.syncing();
            Guest.Pending read = reader.tell(new Request.Watchable(OpCode.EXISTS, "/w", false));
            stage.pass(PATIENCE_SECONDS);
            assertThat(sync.isAnswered()).isFalse();
            assertThat(read.isAnswered()).isFalse();
        }
        assertThat(stillLeads)
                .as("the old leader has not noticed when it is asked")
                .isTrue();
        stage.allEndsWell();
    }

    /// I-SYNC: a follower's old ping reply arrives after the sync request, when the follower has already joined
    /// another leader. It must not confirm the sync.
    @Test
    void aSyncIsNotConfirmedByWhatWasSaidBeforeIt() {
        Stage stage = Stage.of(3).startAll();
        int old = stage.leader();
        int[] others = stage.others(old);
        Guest reader = stage.guest(old, 40_000);
        // Slow the link down gradually, so that the leader does not time out.
        for (int times = 10_000; times <= 60_000; times += 10_000) {
            stage.fate().slowDown(others[1], old, times);
            stage.pass(4);
        }
        stage.fate().cut(old, others[0]);
        stage.fate().cut(old, others[1]);
        int leader = stage.awaitLeader(others);
        stage.guest(leader).create("/w");

        assertThat(stage.isLeading(old)).as("the old leader has not noticed").isTrue();
        Moment.Awaited late = new Moment.Awaited(Moment.hears(PeerMessage.LearnerPing.class));
        stage.rule(old, late, Gate.Verdict.PASS);
        Guest.Pending sync = reader.syncing();
        stage.until("an old ping reply arrives", late::hasCome);
        stage.pass(PATIENCE_SECONDS);
        assertThat(sync.isAnswered()).isFalse();
        stage.allEndsWell();
    }

    /// I-READ-LIN: with linearizable reads, an isolated leader does not reply. A lagging follower returns the
    /// latest state or nothing.
    @Test
    void aReadIsNotAnsweredByWhoIsCutOff() {
        Stage stage = Stage.linearizable(3).startAll();
        int old = stage.leader();
        Guest reader = stage.guest(old);
        reader.create("/before");
        assertThat(reader.sees("/before")).isTrue();
        stage.isolate(old);
        stage.pass(1);
        Guest.Pending early = reader.tell(new Request.Watchable(OpCode.EXISTS, "/w", false));
        int leader = stage.awaitLeader(stage.others(old));
        stage.guest(leader).create("/w");
        stage.pass(PATIENCE_SECONDS);
        assertThat(early.isAnswered()).isFalse();
        stage.heal();
        for (int server : stage.everybody()) {
            assertThat(stage.guest(server).sees("/w")).as("server %d", server).isTrue();
        }
        stage.allEndsWell();
    }

    /// A session owns more ephemerals than one txn can list. Closing it still deletes all of them, and every
    /// server can read its log afterwards.
    @Test
    void aSessionMayOwnMoreThanATxnCanList() {
        Stage stage = Stage.of(3).startAll();
        Guest owner = stage.guest(stage.leader());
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
        assertThat(stage.tree(stage.leader()).ephemeralCount()).isEqualTo(120);
        owner.leave();
        Guest guest = stage.guest(stage.followers()[0]);
        guest.create("/after");
        stage.crashAll();
        stage.allEndsWell();
        stage.allHave("/after");
        for (int server : stage.everybody()) {
            assertThat(stage.tree(server).ephemeralCount()).isZero();
        }
    }

    /// I-SESSION-EXPIRY: there is no leader for longer than the session timeout. The next leader restarts the
    /// timeout, so the client can resume its session and keeps its ephemerals.
    @Test
    void aSessionOutlivesALongElection() {
        Stage stage = Stage.of(3).startAll();
        int leader = stage.leader();
        Guest guest = stage.guest(leader, 6_000);
        guest.createEphemeral("/mine");
        int[] others = stage.others(leader);
        stage.crash(leader, others[0]);
        stage.pass(60);
        stage.launch(leader);
        stage.awaitLeader(leader, others[1]);
        guest.comeTo(stage.awaitLeader(leader, others[1]));
        assertThat(guest.isExpired()).isFalse();
        assertThat(guest.sees("/mine")).isTrue();
        stage.allEndsWell();
        stage.allHave("/mine");
    }

    /// A client that is silent for too long learns on reconnect that its session has expired. Its ephemerals
    /// are deleted on all servers.
    @Test
    void aSessionEndsWhoseClientIsSilent() {
        Stage stage = Stage.of(3).startAll();
        int follower = stage.followers()[0];
        Guest guest = stage.guest(follower, 6_000);
        guest.createEphemeral("/mine");
        guest.vanish();
        stage.pass(15);
        guest.comeTo(stage.followers()[1]);
        assertThat(guest.isExpired()).isTrue();
        stage.allEndsWell();
        stage.noneHas("/mine");
    }

    /// Clock jumps, drift and pauses neither expire an active session nor cause duplicate session ids.
    @ParameterizedTest
    @ValueSource(longs = {-3_600_000, 3_600_000})
    void clocksThatJumpEndNoSession(long millis) {
        Stage stage = Stage.of(3).startAll();
        int leader = stage.leader();
        int follower = stage.followers()[0];
        Guest guest = stage.guest(follower, 6_000);
        guest.createEphemeral("/mine");
        stage.fate().jumpClock(leader, millis);
        stage.fate().driftClock(follower, 50_000);
        stage.fate().freeze(leader, 5_000);
        stage.pass(20);
        assertThat(guest.isConnected()).isTrue();
        assertThat(guest.sees("/mine")).isTrue();

        Guest first = stage.guest(leader);
        stage.fate().jumpClock(follower, -millis);
        stage.crash(follower);
        stage.start(follower);
        Guest second = stage.guest(follower);
        assertThat(List.of(guest.session(), first.session())).doesNotContain(second.session());
        stage.allEndsWell();
    }

    /// I-MOVED: a client moves to another server while its closeSession is in flight through the first one. The
    /// session is closed, and requests at the new server cannot keep it alive.
    @Test
    void aSessionThatEndsOnOneServerDoesNotGoOnAtAnother() {
        Stage stage = Stage.of(3).startAll();
        int slow = stage.followers()[0];
        int other = stage.followers()[1];
        Guest guest = stage.guest(slow);
        guest.createEphemeral("/mine");
        stage.fate().slowDown(slow, stage.leader(), 1000);
        guest.tell(new Request.Bare(OpCode.CLOSE_SESSION));
        stage.passMillis(5);

        guest.dial(other);
        stage.until("the client is told", () -> guest.isConnected() || guest.isExpired());
        SessionId session = guest.session();
        if (guest.isConnected()) {
            guest.creating("/too-late");
        }
        stage.heal();
        stage.pass(3);
        stage.allEndsWell();
        stage.noneHas("/mine");
        assertThat(stage.tree(1).sessions().get(session)).isNull();
    }

    /// I-MOVED: a write that is in flight through the previous server is rejected once the client has written
    /// through the new one.
    @Test
    void aWriteThroughTheFormerServerComesTooLate() {
        Stage stage = Stage.of(3).startAll();
        int slow = stage.followers()[0];
        Guest guest = stage.guest(slow);
        guest.create("/a");
        stage.fate().slowDown(slow, stage.leader(), 1000);
        guest.creating("/left-behind");
        stage.passMillis(5);
        guest.comeTo(stage.followers()[1]);
        guest.create("/b");
        stage.pass(3);
        stage.allEndsWell();
        stage.allHave("/b");
        stage.noneHas("/left-behind");
    }

    /// ZOOKEEPER-2355 and 4541 from the user's view: despite crashes, no server keeps an ephemeral of a closed
    /// session.
    @Test
    void noEphemeralOutlivesItsSessionOnAnyServer() {
        for (long seed = 1; seed <= 4; seed++) {
            Stage stage = Stage.of(3, 4, 2, seed).startAll();
            int away = stage.followers()[0];
            Guest owner = stage.guest(stage.followers()[1]);
            owner.createEphemeral("/e");
            stage.crash(away);
            Request close = new Request.Bare(OpCode.CLOSE_SESSION);
            assertThat(owner.ask(close).error()).isEqualTo(ErrorCode.OK);
            stage.crash(stage.leader());
            stage.launch(stage.everybody());
            stage.allEndsWell();
            stage.noneHas("/e");
        }
    }

    /// I-SESSION-ID: a server restarts with its clock set back, after its newest session was closed. Its state
    /// no longer contains that session, but new sessions still get different ids.
    @Test
    void anIdDoesNotComeBackWithTheTimeOfDay() {
        Stage stage = Stage.of(3).startAll();
        int server = stage.others(stage.leader())[0];
        Guest stays = stage.guest(server);
        Guest leaves = stage.guest(server);
        stays.create("/a");
        SessionId gone = leaves.session();
        leaves.leave();
        stage.crash(server);
        stage.fate().jumpClock(server, -3_600_000);
        stage.start(server);
        stage.awaitServing(server);
        stays.comeTo(server);
        assertThat(stage.guest(server).session().value()).isGreaterThan(gone.value());
        stage.allEndsWell();
    }

    /// I-SESSION-ID: a server's clock is set back, and its disk is replaced twice. Each time it knows only the
    /// same live sessions, but must not reuse an id.
    @Test
    void anIdDoesNotComeBackWithAnEmptyDisk() {
        Stage stage = Stage.of(3).startAll();
        int server = stage.others(stage.leader())[0];
        Guest stays = stage.guest(server);
        stays.create("/a");
        stays.comeTo(stage.leader());
        stage.fate().jumpClock(server, -3_600_000);
        List<SessionId> given = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            stage.crash(server);
            stage.fate().wipe(server);
            stage.start(server);
            stage.awaitServing(server);
            Guest leaves = stage.guest(server);
            given.add(leaves.session());
            leaves.leave();
        }
        assertThat(given).doesNotHaveDuplicates();
        stage.allEndsWell();
    }
}
