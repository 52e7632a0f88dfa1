package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Effect;
import io.quorate.replica.EpochLimits;
import io.quorate.simulation.world.Gate;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Unusual requests and boundary values that must not harm the ensemble.
final class RequestScenarioTest {
    /// I-ZXID-UNIQUE: a malformed write gets an error reply and does not reuse a zxid. Later writes succeed.
    @ParameterizedTest
    @EnumSource
    void aWriteThatCannotBeReadDisturbsNobody(OpCode op) {
        if (op.kind() != OpCode.Kind.WRITE) {
            return;
        }
        Stage stage = Stage.of(3).startAll();
        for (int server : stage.everybody()) {
            Guest guest = stage.guest(server);
            guest.create("/before" + server);
            Guest.Pending malformed = guest.tell(new Request.Malformed(op, "it ends too early"));
            Guest.Pending next = guest.creating("/after" + server);
            assertThat(malformed.await().error()).isEqualTo(ErrorCode.MARSHALLING_ERROR);
            assertThat(next.await().error()).isEqualTo(ErrorCode.OK);
        }
        stage.allEndsWell();
        stage.allHave("/after1", "/after2", "/after3");
    }

    /// A txn would be too large for peers or for log recovery to read. It is not proposed: its client gets an
    /// error, and other clients are not affected.
    @Test
    void aTxnThatNoServerCouldReadIsNotProposed() {
        Stage stage = Stage.of(3).startAll();
        Guest guest = stage.guest(stage.followers()[0]);
        guest.create("/a");
        byte[] half = new byte[1_100_000];
        Request multi = new Request.Multi(
                OpCode.MULTI, List.of(new Request.SetData("/a", half, -1), new Request.SetData("/a", half, -1)));
        assertThat(guest.ask(multi).error()).isEqualTo(ErrorCode.MARSHALLING_ERROR);
        assertThat(guest.ask(new Request.SetData("/a", new byte[2_200_000], -1)).error())
                .isEqualTo(ErrorCode.MARSHALLING_ERROR);
        guest.create("/after");
        stage.crashAll();
        stage.allEndsWell();
        stage.allHave("/a", "/after");
    }

    /// ZOOKEEPER-2623: a check outside a multi is rejected and creates no txn.
    @Test
    void aBareCheckBecomesNoTxn() {
        Stage stage = Stage.of(3).startAll();
        Guest guest = stage.guest(stage.followers()[0]);
        Zxid before = guest.create("/a");
        assertThat(guest.ask(new Request.Check("/a", 0)).error()).isEqualTo(ErrorCode.UNIMPLEMENTED);
        assertThat(guest.ask(new Request.Unknown(OpCode.CHECK.code())).error()).isEqualTo(ErrorCode.UNIMPLEMENTED);
        stage.passMillis(500);
        assertThat(stage.tree(stage.leader()).zxid()).isEqualTo(before);
        stage.allEndsWell();
    }

    /// Related to ZOOKEEPER-3127, I-ATOMIC-MULTI: a multi whose last operation fails changes nothing on any
    /// server.
    @Test
    void aMultiThatFailsDoesNothing() {
        Stage stage = Stage.of(3).startAll();
        Guest guest = stage.guest(stage.followers()[0]);
        Request multi = new Request.Multi(
                OpCode.MULTI,
                List.of(Guest.creation("/m", 0), Guest.creation("/m/a", 0), new Request.Delete("/missing", -1)));
        assertThat(guest.ask(multi).body()).isInstanceOf(Response.Multi.class);
        assertThat(guest.sees("/m")).isFalse();
        stage.crashAll();
        stage.allEndsWell();
        stage.noneHas("/m");
    }

    /// A proposal is lost, which a real link never does. The follower neither skips it nor exits: it requests a
    /// snapshot.
    @Test
    void aFollowerThatMissedAProposalAsksForASnapshot() {
        Stage stage = Stage.unjudged(3).startAll();
        int leader = stage.leader();
        Guest guest = stage.guest(leader);
        guest.create("/a");
        boolean[] lost = {false};
        stage.rule(
                leader,
                what -> {
                    boolean proposal = Moment.says(PeerMessage.Proposal.class).test(what);
                    boolean first = proposal && !lost[0];
                    lost[0] |= proposal;
                    return first;
                },
                Gate.Verdict.LOSE);
        guest.create("/lost-on-one-link");
        guest.create("/next");
        stage.until(
                "a follower is sent a snapshot",
                () -> stage.synchronisationOf(1).equals("snap")
                        || stage.synchronisationOf(2).equals("snap")
                        || stage.synchronisationOf(3).equals("snap"));
        stage.allEndsWell();
        stage.allHave("/a", "/lost-on-one-link", "/next");
    }

    /// The same for a lost commit.
    @Test
    void aFollowerThatMissedACommitAsksForASnapshot() {
        Stage stage = Stage.unjudged(3).startAll();
        int leader = stage.leader();
        Guest guest = stage.guest(leader);
        boolean[] lost = {false};
        stage.rule(
                leader,
                what -> {
                    boolean commit = what instanceof Effect.Send(var _, PeerMessage.Commit _);
                    boolean first = commit && !lost[0];
                    lost[0] |= commit;
                    return first;
                },
                Gate.Verdict.LOSE);
        guest.create("/lost-on-one-link");
        guest.create("/next");
        stage.allEndsWell();
        stage.allHave("/lost-on-one-link", "/next");
    }

    /// ZOOKEEPER-4743: after an overflow, a version skips -1, which means any version.
    @Test
    void aVersionNeverMeansAnyVersion() {
        Stage stage = Stage.unjudged(3);
        stage.beginWith(Platter.stateWith("/round", new StoredStat(1, 2, 0, 0, -2, 0, 0, 0, 1)));
        Guest guest = stage.startAll().guest(stage.leader());
        int version = set(guest, -2);
        assertThat(version).isNotEqualTo(-1);
        assertThat(set(guest, version)).isEqualTo(version + 1);
        assertThat(guest.ask(new Request.SetData("/round", new byte[0], version))
                        .error())
                .isEqualTo(ErrorCode.BAD_VERSION);
        stage.allEndsWell();
    }

    private static int set(Guest guest, int version) {
        Response body =
                guest.ask(new Request.SetData("/round", new byte[0], version)).body();
        return body instanceof Response.StatOnly(var stat) ? stat.version() : Integer.MIN_VALUE;
    }

    /// ZOOKEEPER-1277, 2789 and 4883: the history ends with the last counter of an epoch. The next epoch
    /// continues from there, and no zxid spills into another epoch.
    @Test
    void anEpochThatUsedAllItsCountersIsFollowedByTheNext() {
        Zxid last = Zxid.of(1, Zxid.LAST_COUNTER);
        Tree past = Tree.fresh();
        TreeBuilder builder = new TreeBuilder();
        past.znodes().forEachRemaining(builder::znode);
        Tree beforeLast = builder.build(new Zxid(last.value() - 3));
        Stage stage = Stage.unjudged(3);
        stage.beginWith(beforeLast, creation(beforeLast, 1), creation(beforeLast, 2), creation(beforeLast, 3));

        stage.startAll();
        assertThat(stage.tree(1).zxid()).isEqualTo(last);
        Guest guest = stage.guest(stage.leader());
        assertThat(guest.create("/next").epoch()).isEqualTo(2);
        int behind = stage.followers()[0];
        stage.crash(behind);
        guest.create("/later");
        stage.start(behind);
        stage.allEndsWell();
        stage.allHave("/c1", "/c2", "/c3", "/next", "/later");
    }

    @Test
    void aLeaderMakesWayForTheNextEpochWhenNothingIsUnderWayAndNobodysWriteFails() {
        Stage stage = Stage.of(3, new EpochLimits(20, Zxid.LAST_COUNTER)).startAll();
        Guest guest = stage.guest(stage.leader());
        long epoch = guest.create("/first").epoch();
        for (int i = 0; i < 21; i++) {
            guest.create("/c" + i);
        }
        stage.pass(5);
        Guest later = stage.guest(stage.leader());
        assertThat(later.create("/next").epoch()).isEqualTo(epoch + 1);
        stage.allEndsWell();
        stage.allHave("/first", "/c20", "/next");
    }

    @Test
    void aLeaderWithoutAnotherCounterMakesWayAtOnce() {
        Stage stage = Stage.of(3, new EpochLimits(Zxid.LAST_COUNTER, 20)).startAll();
        Guest guest = stage.guest(stage.leader());
        long epoch = guest.create("/first").epoch();
        for (int i = 0; i < 40; i++) {
            guest.creating("/c" + i);
        }
        stage.until("the client has lost its leader", () -> !guest.isConnected());
        Guest later = stage.guest(stage.leader());
        assertThat(later.create("/next").epoch()).isEqualTo(epoch + 1);
        stage.allEndsWell();
        stage.allHave("/first", "/next");
    }

    private static LoggedTxn creation(Tree after, int number) {
        TxnHeader header =
                new TxnHeader(SessionId.NONE, 0, new Zxid(after.zxid().value() + number), 0);
        Txn txn = new Txn.Create(OpCode.CREATE, "/c" + number, new byte[0], Acl.OPEN, false, number, 0);
        return TxnCodec.seal(header, txn, null);
    }
}
