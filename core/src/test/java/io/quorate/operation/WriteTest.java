package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.ALICE;
import static io.quorate.operation.InMemoryServer.LOCALHOST;
import static io.quorate.operation.InMemoryServer.SUPER;
import static io.quorate.operation.InMemoryServer.check;
import static io.quorate.operation.InMemoryServer.closeSession;
import static io.quorate.operation.InMemoryServer.createRequest;
import static io.quorate.operation.InMemoryServer.delete;
import static io.quorate.operation.InMemoryServer.grant;
import static io.quorate.operation.InMemoryServer.setData;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.TreeBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests delete, setData, setACL, deleteContainer, closeSession, and requests that are not writes.
class WriteTest {
    private static final Acl ONLY_READ = grant(Acl.READ, Identity.ANYONE);
    private static final Acl NOTHING = grant(Acl.ALL, ALICE);

    private final InMemoryServer service = new InMemoryServer();

    // ---- delete

    @ParameterizedTest
    @ValueSource(strings = {"/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config", "", "a", "/a\0b"})
    void systemZnodesAndInvalidPathsCannotBeDeleted(String path) {
        assertThat(service.as(SUPER).errorOf(delete(path))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void aNullPathIsAMarshallingError() {
        assertThat(service.errorOf(new Request.Delete(null, -1))).isEqualTo(ErrorCode.MARSHALLING_ERROR);
        assertThat(service.errorOf(new Request.Create(OpCode.CREATE, null, null, List.copyOf(Acl.OPEN), 0, 0)))
                .isEqualTo(ErrorCode.MARSHALLING_ERROR);
    }

    @Test
    void deleteChecksParentPermissionZnodeVersionAndChildrenInOrder() {
        service.as(SUPER)
                .create("/closed", ONLY_READ)
                .create("/open")
                .create("/open/a")
                .create("/open/a/b");
        service.as(LOCALHOST);

        assertThat(service.errorOf(delete("/missing/a"))).isEqualTo(ErrorCode.NO_NODE);
        assertThat(service.errorOf(delete("/closed/missing"))).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(service.errorOf(delete("/open/missing"))).isEqualTo(ErrorCode.NO_NODE);
        assertThat(service.errorOf(new Request.Delete("/open/a", 7))).isEqualTo(ErrorCode.BAD_VERSION);
        assertThat(service.errorOf(new Request.Delete("/open/a", 0))).isEqualTo(ErrorCode.NOT_EMPTY);
        assertThat(service.errorOf(delete("/open/a/b"))).isEqualTo(ErrorCode.OK);
        assertThat(service.errorOf(delete("/open/a"))).isEqualTo(ErrorCode.OK);
    }

    @Test
    void deleteNeedsPermissionOnlyOnTheParent() {
        service.create("/p", grant(Acl.CREATE | Acl.DELETE, Identity.ANYONE)).create("/p/c", NOTHING);

        assertThat(service.errorOf(delete("/p/c"))).isEqualTo(ErrorCode.OK);
    }

    @Test
    void deleteHasAnEmptyReply() {
        service.create("/a");

        assertThat(service.write(delete("/a")).response()).isEqualTo(new Response.Empty());
    }

    // ---- setData

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "/a/", "/a//b", "/a/../b", "/a\u0001"})
    void setDataRejectsInvalidPaths(String path) {
        assertThat(service.errorOf(setData(path, -1))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void setDataChecksZnodePermissionAndVersionInOrder() {
        service.create("/closed", ONLY_READ).create("/open");

        assertThat(service.errorOf(setData("/missing", 7))).isEqualTo(ErrorCode.NO_NODE);
        assertThat(service.errorOf(setData("/closed", 7))).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(service.errorOf(setData("/open", 7))).isEqualTo(ErrorCode.BAD_VERSION);
        assertThat(service.errorOf(setData("/open", 0))).isEqualTo(ErrorCode.OK);
        assertThat(service.errorOf(setData("/open", -1))).isEqualTo(ErrorCode.OK);
        assertThat(service.znode("/open").stat().version()).isEqualTo(2);
    }

    @Test
    void settingDataIsAnsweredWithTheNewStat() {
        service.create("/a");

        assertThat(service.write(setData("/a", 0)).response())
                .isEqualTo(new Response.StatOnly(service.znode("/a").stat()));
    }

    @ParameterizedTest
    @CsvSource({"2147483647,-2147483648", "-3,-2", "-2,0", "-1,0"})
    void aVersionIsNeverMinusOneWhichMeansAny(int before, int after) {
        TreeBuilder builder = new TreeBuilder();
        StoredStat stat = new StoredStat(1, 1, 0, 0, before, 0, before, 0, 1);
        builder.znode(new ZnodeImage("", new byte[0], null, StoredStat.ZERO));
        builder.znode(new ZnodeImage("/old", new byte[0], Acl.OPEN, stat));
        service.tree = builder.build(new Zxid(1));

        service.execute(setData("/old", -1)).execute(new Request.SetAcl("/old", List.copyOf(Acl.OPEN), -1));
        assertThat(service.znode("/old").stat().version()).isEqualTo(after);
        assertThat(service.znode("/old").stat().aversion()).isEqualTo(after);
    }

    @Test
    void theConfigIsWrittenBySuperOnly() {
        assertThat(service.errorOf(setData("/zookeeper/config", -1))).isEqualTo(ErrorCode.NO_AUTH);
    }

    // ---- setACL

    private ErrorCode setAcl(String path, Acl acl, int version) {
        return service.errorOf(new Request.SetAcl(path, List.of(acl), version));
    }

    @Test
    void setAclChecksPathAclZnodePermissionAndVersionInOrder() {
        Acl invalid = grant(Acl.ALL, new Identity("nobody", ""));
        service.create("/closed", ONLY_READ).create("/open");

        assertThat(setAcl("/a/", invalid, 7)).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(setAcl("/missing", invalid, 7)).isEqualTo(ErrorCode.INVALID_ACL);
        assertThat(setAcl("/missing", ONLY_READ, 7)).isEqualTo(ErrorCode.NO_NODE);
        assertThat(setAcl("/closed", ONLY_READ, 7)).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(setAcl("/open", ONLY_READ, 7)).isEqualTo(ErrorCode.BAD_VERSION);
        assertThat(setAcl("/open", ONLY_READ, 0)).isEqualTo(ErrorCode.OK);
        assertThat(service.znode("/open").acl()).containsExactly(ONLY_READ);
        assertThat(setAcl("/open", ONLY_READ, 1)).isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void settingAnAclIsAnsweredWithTheNewStat() {
        service.create("/a");

        assertThat(service.write(new Request.SetAcl("/a", List.of(ONLY_READ), -1))
                        .response())
                .isEqualTo(new Response.StatOnly(service.znode("/a").stat()));
        assertThat(service.znode("/a").stat().aversion()).isEqualTo(1);
    }

    // ---- deleteContainer

    @Test
    void anEmptyContainerIsRemoved() {
        service.createContainer("/c").create("/c/a").execute(delete("/c/a"));

        assertThat(service.prepare(new Request.DeleteContainer("/c")))
                .isEqualTo(new Txn.Delete(OpCode.DELETE_CONTAINER, "/c"));
        assertThat(service.errorOf(new Request.DeleteContainer("/c"))).isEqualTo(ErrorCode.OK);
        assertThat(service.tree.find("/c")).isNull();
    }

    @Test
    void deleteContainerFailsForMissingNonEmptyOrOtherZnodes() {
        service.createContainer("/full").create("/full/a").create("/plain").createEphemeral("/e");

        assertThat(service.errorOf(new Request.DeleteContainer("/missing"))).isEqualTo(ErrorCode.NO_NODE);
        assertThat(service.errorOf(new Request.DeleteContainer("/full"))).isEqualTo(ErrorCode.NOT_EMPTY);
        assertThat(service.errorOf(new Request.DeleteContainer("/plain"))).isEqualTo(ErrorCode.BAD_VERSION);
        service.create("/plain/child");
        assertThat(service.errorOf(new Request.DeleteContainer("/plain"))).isEqualTo(ErrorCode.NOT_EMPTY);
        assertThat(service.errorOf(new Request.DeleteContainer("/e"))).isEqualTo(ErrorCode.BAD_VERSION);
        assertThat(service.errorOf(new Request.DeleteContainer("/"))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void aZnodeWithATtlIsRemovedOnlyWhenItsTimeHasPassed() {
        TreeBuilder builder = new TreeBuilder();
        builder.znode(new ZnodeImage("", new byte[0], null, StoredStat.ZERO));
        builder.znode(new ZnodeImage(
                "/t", new byte[0], Acl.OPEN, new StoredStat(1, 1, 500, 500, 0, 0, 0, Txn.ttlOwner(100), 1)));
        service.tree = builder.build(new Zxid(1));

        service.nowMillis = 600;
        assertThat(service.errorOf(new Request.DeleteContainer("/t"))).isEqualTo(ErrorCode.BAD_VERSION);
        service.nowMillis = 601;
        assertThat(service.errorOf(new Request.DeleteContainer("/t"))).isEqualTo(ErrorCode.OK);
    }

    // ---- sessions

    @Test
    void aSessionThatClosesListsItsEphemerals() {
        service.inSession(new SessionId(1))
                .createEphemeral("/b")
                .createEphemeral("/a")
                .create("/stays");
        service.inSession(new SessionId(2)).createEphemeral("/theirs");

        assertThat(service.inSession(new SessionId(1)).prepare(closeSession()))
                .isEqualTo(new Txn.CloseSession(List.of("/a", "/b")));
        assertThat(service.write(closeSession())).isEqualTo(OperationResult.empty());
        assertThat(service.tree.find("/a")).isNull();
        assertThat(service.tree.find("/theirs")).isNotNull();
    }

    /// In this case ZooKeeper writes a txn that no server can read.
    @Test
    void aSessionClosesEvenIfItsPathsExceedATxn() {
        String longName = "x".repeat(300_000);
        for (int i = 0; i < 9; i++) {
            service.createEphemeral("/" + i + longName);
        }
        Txn.CloseSession txn = (Txn.CloseSession) service.prepare(closeSession());
        assertThat(txn.ephemerals()).hasSize(6);
        assertThat(TxnSize.of(txn)).isLessThanOrEqualTo(WriteContext.DEFAULT_MAX_TXN_BYTES);

        service.execute(closeSession());
        assertThat(service.tree.ephemeralCount()).isZero();
    }

    @Test
    void aNewSessionIsATxnWithItsTimeout() {
        assertThat(service.prepare(new Request.CreateSession(4000))).isEqualTo(new Txn.CreateSession(4000));
        assertThat(service.write(new Request.CreateSession(4000))).isEqualTo(OperationResult.empty());
    }

    // ---- size

    @Test
    void anOversizedTxnFails() {
        byte[] large = new byte[WriteContext.DEFAULT_MAX_TXN_BYTES];

        assertThat(service.prepare(new Request.SetData("/zookeeper", large, -1)))
                .isEqualTo(new Txn.Failed(ErrorCode.MARSHALLING_ERROR));
    }

    @Test
    void theLimitIsExact() {
        Txn.SetData empty = (Txn.SetData) service.prepare(new Request.SetData("/zookeeper", new byte[0], -1));
        int room = WriteContext.DEFAULT_MAX_TXN_BYTES - TxnSize.of(empty);

        assertThat(service.prepare(new Request.SetData("/zookeeper", new byte[room], -1)))
                .isInstanceOf(Txn.SetData.class);
        assertThat(service.prepare(new Request.SetData("/zookeeper", new byte[room + 1], -1)))
                .isInstanceOf(Txn.Failed.class);
    }

    @Test
    void theTxnSizeLimitIsConfigurable() {

        assertThat(service.prepareWithin(2_000, new Request.SetData("/zookeeper", new byte[1_800], -1)))
                .isInstanceOf(Txn.SetData.class);
        assertThat(service.prepareWithin(2_000, new Request.SetData("/zookeeper", new byte[2_000], -1)))
                .isEqualTo(new Txn.Failed(ErrorCode.MARSHALLING_ERROR));
    }

    // ---- requests that are not writes

    @Test
    void aRequestThatCouldNotBeReadIsAFailedTxn() {
        assertThat(service.prepare(new Request.Malformed(OpCode.CREATE, "too short")))
                .isEqualTo(new Txn.Failed(ErrorCode.MARSHALLING_ERROR));
    }

    @Test
    void otherRequestsAreUnimplemented() {
        List<Request> others = List.of(
                new Request.Reconfig(null, null, null, -1),
                check("/", -1),
                new Request.Sasl(null),
                new Request.Unknown(4711),
                new Request.Bare(OpCode.PING),
                new Request.Watchable(OpCode.GET_DATA, "/", false));

        assertThat(others)
                .allSatisfy(request ->
                        assertThat(service.prepare(request)).isEqualTo(new Txn.Failed(ErrorCode.UNIMPLEMENTED)));
    }

    @Test
    void aFailedWriteChangesNothingButTheZxid() {
        service.create("/a");
        Zxid before = service.zxid();

        assertThat(service.errorOf(createRequest("/a", 0))).isEqualTo(ErrorCode.NODE_EXISTS);
        assertThat(service.zxid()).isEqualTo(before.next());
    }
}
