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
import io.quorate.replica.EpochLimits;
import io.quorate.simulation.world.ZooKeeperPeers;
import io.quorate.tree.Tree;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Unusual requests and boundary values that must not harm the ensemble.
final class RequestScenarioTest {
    /// I-ZXID-UNIQUE: a malformed write gets an error reply and does not reuse a zxid. Later writes succeed.
    @ParameterizedTest
    @EnumSource
    void aMalformedWriteDoesNotAffectOtherWrites(OpCode op) {
        if (op.kind() != OpCode.Kind.WRITE) {
            return;
        }
        Scenario scenario = Scenario.of(3).startAll();
        for (int server : scenario.allServers()) {
            ScriptedClient client = scenario.client(server);
            client.create("/before" + server);
            ScriptedClient.Pending malformed = client.send(new Request.Malformed(op, "it ends too early"));
            ScriptedClient.Pending next = client.createAsync("/after" + server);
            assertThat(malformed.await().error()).isEqualTo(ErrorCode.MARSHALLING_ERROR);
            assertThat(next.await().error()).isEqualTo(ErrorCode.OK);
        }
        scenario.assertConvergesWith("/after1", "/after2", "/after3");
    }

    /// A txn would be too large for peers or for log recovery to read. It is not proposed: its client gets an
    /// error, and other clients are not affected.
    @Test
    void aTxnThatNoServerCouldReadIsNotProposed() {
        Scenario scenario = Scenario.of(3).startAll();
        ScriptedClient client = scenario.client(scenario.followers()[0]);
        client.create("/a");
        byte[] half = new byte[1_100_000];
        Request multi = new Request.Multi(
                OpCode.MULTI, List.of(new Request.SetData("/a", half, -1), new Request.SetData("/a", half, -1)));
        assertThat(client.call(multi).error()).isEqualTo(ErrorCode.MARSHALLING_ERROR);
        assertThat(client.call(new Request.SetData("/a", new byte[2_200_000], -1))
                        .error())
                .isEqualTo(ErrorCode.MARSHALLING_ERROR);
        client.create("/after");
        scenario.crashAll();
        scenario.assertConvergesWith("/a", "/after");
    }

    /// ZOOKEEPER-2623: a check outside a multi is rejected and creates no txn.
    @Test
    void aBareCheckBecomesNoTxn() {
        Scenario scenario = Scenario.of(3).startAll();
        ScriptedClient client = scenario.client(scenario.followers()[0]);
        Zxid before = client.create("/a");
        assertThat(client.call(new Request.Check("/a", 0)).error()).isEqualTo(ErrorCode.UNIMPLEMENTED);
        assertThat(client.call(new Request.Unknown(OpCode.CHECK.code())).error())
                .isEqualTo(ErrorCode.UNIMPLEMENTED);
        scenario.passMillis(500);
        assertThat(scenario.tree(scenario.leader()).zxid()).isEqualTo(before);
        scenario.assertConverges();
    }

    /// Related to ZOOKEEPER-3127, I-ATOMIC-MULTI: a multi whose last operation fails changes nothing on any
    /// server.
    @Test
    void aMultiThatFailsDoesNothing() {
        Scenario scenario = Scenario.of(3).startAll();
        ScriptedClient client = scenario.client(scenario.followers()[0]);
        Request multi = new Request.Multi(
                OpCode.MULTI,
                List.of(
                        ScriptedClient.createRequest("/m", 0),
                        ScriptedClient.createRequest("/m/a", 0),
                        new Request.Delete("/missing", -1)));
        assertThat(client.call(multi).body()).isInstanceOf(Response.Multi.class);
        assertThat(client.exists("/m")).isFalse();
        scenario.crashAll();
        scenario.assertConverges();
        scenario.assertNoneHas("/m");
    }

    /// A proposal is lost, which a real link never does. The follower neither skips it nor exits: it requests a
    /// snapshot.
    @Test
    void aFollowerThatMissedAProposalAsksForASnapshot() {
        Scenario scenario = Scenario.unchecked(3).startAll();
        int leader = scenario.leader();
        ScriptedClient client = scenario.client(leader);
        client.create("/a");
        scenario.dropFirst(leader, Match.sends(PeerMessage.Proposal.class));
        client.create("/lost-on-one-link");
        client.create("/next");
        scenario.until(
                "a follower is sent a snapshot",
                () -> scenario.syncModeOf(1).equals("snap")
                        || scenario.syncModeOf(2).equals("snap")
                        || scenario.syncModeOf(3).equals("snap"));
        scenario.assertConvergesWith("/a", "/lost-on-one-link", "/next");
    }

    /// The same for a lost commit.
    @Test
    void aFollowerThatMissedACommitAsksForASnapshot() {
        Scenario scenario = Scenario.unchecked(3).startAll();
        int leader = scenario.leader();
        ScriptedClient client = scenario.client(leader);
        scenario.dropFirst(leader, Match.sends(PeerMessage.Commit.class));
        client.create("/lost-on-one-link");
        client.create("/next");
        scenario.assertConvergesWith("/lost-on-one-link", "/next");
    }

    /// ZOOKEEPER-4743: after an overflow, a version skips -1, which means any version.
    @Test
    void aVersionNeverMeansAnyVersion() {
        Scenario scenario = Scenario.unchecked(3);
        scenario.beginWith(DiskCopy.stateWith("/round", new StoredStat(1, 2, 0, 0, -2, 0, 0, 0, 1)));
        ScriptedClient client = scenario.startAll().client(scenario.leader());
        int version = set(client, -2);
        assertThat(version).isNotEqualTo(-1);
        assertThat(set(client, version)).isEqualTo(version + 1);
        assertThat(client.call(new Request.SetData("/round", new byte[0], version))
                        .error())
                .isEqualTo(ErrorCode.BAD_VERSION);
        scenario.assertConverges();
    }

    private static int set(ScriptedClient client, int version) {
        Response body =
                client.call(new Request.SetData("/round", new byte[0], version)).body();
        return body instanceof Response.StatOnly(var stat) ? stat.version() : Integer.MIN_VALUE;
    }

    /// ZOOKEEPER-1277, 2789 and 4883: the history ends with the last counter of an epoch. The next epoch
    /// continues from there, and no zxid spills into another epoch.
    @Test
    void anEpochThatUsedAllItsCountersIsFollowedByTheNext() {
        Zxid last = Zxid.of(1, Zxid.LAST_COUNTER);
        Tree beforeLast = DiskCopy.stateAt(new Zxid(last.value() - 3), List.of());
        Scenario scenario = Scenario.unchecked(3);
        scenario.beginWith(beforeLast, creation(beforeLast, 1), creation(beforeLast, 2), creation(beforeLast, 3));

        scenario.startAll();
        assertThat(scenario.tree(1).zxid()).isEqualTo(last);
        ScriptedClient client = scenario.client(scenario.leader());
        assertThat(client.create("/next").epoch()).isEqualTo(2);
        int behind = scenario.followers()[0];
        scenario.crash(behind);
        client.create("/later");
        scenario.start(behind);
        scenario.assertConvergesWith("/c1", "/c2", "/c3", "/next", "/later");
    }

    /// Its followers are ZooKeepers, so it cannot hand over.
    @Test
    void anIdleLeaderRollsTheEpochOverWithoutFailingWrites() {
        Scenario scenario = Scenario.of(3, settings -> {
            settings.epoch = new EpochLimits(20, Zxid.LAST_COUNTER);
            settings.others = new ZooKeeperPeers(0b011, Set.of(), ZooKeeperPeers.MIN_DEPTH_LIMIT);
            settings.extensions = false;
        });
        scenario.start(2, 3).start(1);
        ScriptedClient client = scenario.client(scenario.leader());
        long epoch = client.create("/first").epoch();
        for (int i = 0; i < 21; i++) {
            client.create("/c" + i);
        }
        scenario.pass(5);
        ScriptedClient later = scenario.client(scenario.leader());
        assertThat(later.create("/next").epoch()).isEqualTo(epoch + 1);
        scenario.assertConvergesWith("/first", "/c20", "/next");
    }

    @Test
    void aLeaderStepsDownAtOnceWhenItsCounterIsExhausted() {
        Scenario scenario = Scenario.of(3, settings -> settings.epoch = new EpochLimits(Zxid.LAST_COUNTER, 20))
                .startAll();
        ScriptedClient client = scenario.client(scenario.leader());
        long epoch = client.create("/first").epoch();
        for (int i = 0; i < 40; i++) {
            client.createAsync("/c" + i);
        }
        scenario.until("the client has lost its leader", () -> !client.isConnected());
        ScriptedClient later = scenario.client(scenario.leader());
        assertThat(later.create("/next").epoch()).isEqualTo(epoch + 1);
        scenario.assertConvergesWith("/first", "/next");
    }

    private static LoggedTxn creation(Tree after, int number) {
        TxnHeader header =
                new TxnHeader(SessionId.NONE, 0, new Zxid(after.zxid().value() + number), 0);
        Txn txn = new Txn.Create(OpCode.CREATE, "/c" + number, new byte[0], Acl.OPEN, false, number, 0);
        return TxnCodec.toLogged(header, txn, null);
    }
}
