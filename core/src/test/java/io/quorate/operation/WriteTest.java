package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.ALICE;
import static io.quorate.operation.InMemoryServer.LOCALHOST;
import static io.quorate.operation.InMemoryServer.SUPER;
import static io.quorate.operation.InMemoryServer.check;
import static io.quorate.operation.InMemoryServer.createRequest;
import static io.quorate.operation.InMemoryServer.delete;
import static io.quorate.operation.InMemoryServer.grant;
import static io.quorate.operation.InMemoryServer.setData;
import static io.quorate.protocol.client.Requests.CLOSE_SESSION;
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
        service.as(SUPER).assertWrite(delete(path), ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void aNullPathIsAMarshallingError() {
        service.assertWrite(new Request.Delete(null, -1), ErrorCode.MARSHALLING_ERROR);
        service.assertWrite(
                new Request.Create(OpCode.CREATE, null, null, List.copyOf(Acl.OPEN), 0, 0),
                ErrorCode.MARSHALLING_ERROR);
    }

    @Test
    void deleteChecksParentPermissionZnodeVersionAndChildrenInOrder() {
        service.as(SUPER)
                .create("/closed", ONLY_READ)
                .create("/open")
                .create("/open/a")
                .create("/open/a/b");
        service.as(LOCALHOST);

        service.assertWrite(delete("/missing/a"), ErrorCode.NO_NODE);
        service.assertWrite(delete("/closed/missing"), ErrorCode.NO_AUTH);
        service.assertWrite(delete("/open/missing"), ErrorCode.NO_NODE);
        service.assertWrite(new Request.Delete("/open/a", 7), ErrorCode.BAD_VERSION);
        service.assertWrite(new Request.Delete("/open/a", 0), ErrorCode.NOT_EMPTY);
        service.assertWrite(delete("/open/a/b"), ErrorCode.OK);
        service.assertWrite(delete("/open/a"), ErrorCode.OK);
    }

    @Test
    void deleteNeedsPermissionOnlyOnTheParent() {
        service.create("/p", grant(Acl.CREATE | Acl.DELETE, Identity.ANYONE)).create("/p/c", NOTHING);

        service.assertWrite(delete("/p/c"), ErrorCode.OK);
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
        service.assertWrite(setData(path, -1), ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void setDataChecksZnodePermissionAndVersionInOrder() {
        service.create("/closed", ONLY_READ).create("/open");

        service.assertWrite(setData("/missing", 7), ErrorCode.NO_NODE);
        service.assertWrite(setData("/closed", 7), ErrorCode.NO_AUTH);
        service.assertWrite(setData("/open", 7), ErrorCode.BAD_VERSION);
        service.assertWrite(setData("/open", 0), ErrorCode.OK);
        service.assertWrite(setData("/open", -1), ErrorCode.OK);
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
        service.assertWrite(setData("/zookeeper/config", -1), ErrorCode.NO_AUTH);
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

        service.assertPrepares(new Request.DeleteContainer("/c"), new Txn.Delete(OpCode.DELETE_CONTAINER, "/c"));
        service.assertWrite(new Request.DeleteContainer("/c"), ErrorCode.OK);
        assertThat(service.tree.find("/c")).isNull();
    }

    @Test
    void deleteContainerFailsForMissingNonEmptyOrOtherZnodes() {
        service.createContainer("/full").create("/full/a").create("/plain").createEphemeral("/e");

        service.assertWrite(new Request.DeleteContainer("/missing"), ErrorCode.NO_NODE);
        service.assertWrite(new Request.DeleteContainer("/full"), ErrorCode.NOT_EMPTY);
        service.assertWrite(new Request.DeleteContainer("/plain"), ErrorCode.BAD_VERSION);
        service.create("/plain/child");
        service.assertWrite(new Request.DeleteContainer("/plain"), ErrorCode.NOT_EMPTY);
        service.assertWrite(new Request.DeleteContainer("/e"), ErrorCode.BAD_VERSION);
        service.assertWrite(new Request.DeleteContainer("/"), ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void aZnodeWithATtlIsRemovedOnlyWhenItsTimeHasPassed() {
        TreeBuilder builder = new TreeBuilder();
        builder.znode(new ZnodeImage("", new byte[0], null, StoredStat.ZERO));
        builder.znode(new ZnodeImage(
                "/t", new byte[0], Acl.OPEN, new StoredStat(1, 1, 500, 500, 0, 0, 0, Txn.ttlOwner(100), 1)));
        service.tree = builder.build(new Zxid(1));

        service.nowMillis = 600;
        service.assertWrite(new Request.DeleteContainer("/t"), ErrorCode.BAD_VERSION);
        service.nowMillis = 601;
        service.assertWrite(new Request.DeleteContainer("/t"), ErrorCode.OK);
    }

    // ---- sessions

    @Test
    void aSessionThatClosesListsItsEphemerals() {
        service.inSession(new SessionId(1))
                .createEphemeral("/b")
                .createEphemeral("/a")
                .create("/stays");
        service.inSession(new SessionId(2)).createEphemeral("/theirs");

        assertThat(service.inSession(new SessionId(1)).prepare(CLOSE_SESSION))
                .isEqualTo(new Txn.CloseSession(List.of("/a", "/b")));
        assertThat(service.write(CLOSE_SESSION)).isEqualTo(OperationResult.empty());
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
        Txn.CloseSession txn = (Txn.CloseSession) service.prepare(CLOSE_SESSION);
        assertThat(txn.ephemerals()).hasSize(6);
        assertThat(TxnSize.of(txn)).isLessThanOrEqualTo(WriteContext.DEFAULT_MAX_TXN_BYTES);

        service.execute(CLOSE_SESSION);
        assertThat(service.tree.ephemeralCount()).isZero();
    }

    @Test
    void aNewSessionIsATxnWithItsTimeout() {
        service.assertPrepares(new Request.CreateSession(4000), new Txn.CreateSession(4000));
        assertThat(service.write(new Request.CreateSession(4000))).isEqualTo(OperationResult.empty());
    }

    // ---- size

    @Test
    void anOversizedTxnFails() {
        byte[] large = new byte[WriteContext.DEFAULT_MAX_TXN_BYTES];

        service.assertPrepares(
                new Request.SetData("/zookeeper", large, -1), new Txn.Failed(ErrorCode.MARSHALLING_ERROR));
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
        service.assertPrepares(
                new Request.Malformed(OpCode.CREATE, "too short"), new Txn.Failed(ErrorCode.MARSHALLING_ERROR));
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
                .allSatisfy(request -> service.assertPrepares(request, new Txn.Failed(ErrorCode.UNIMPLEMENTED)));
    }

    @Test
    void aFailedWriteChangesNothingButTheZxid() {
        service.create("/a");
        Zxid before = service.zxid();

        service.assertWrite(createRequest("/a", 0), ErrorCode.NODE_EXISTS);
        assertThat(service.zxid()).isEqualTo(before.next());
    }
}
