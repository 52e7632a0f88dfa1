package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.check;
import static io.quorate.operation.InMemoryServer.create2Request;
import static io.quorate.operation.InMemoryServer.createRequest;
import static io.quorate.operation.InMemoryServer.delete;
import static io.quorate.operation.InMemoryServer.grant;
import static io.quorate.operation.InMemoryServer.setData;
import static io.quorate.protocol.client.Requests.multi;
import static io.quorate.protocol.client.Response.Result.failed;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Applied;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MultiTest {
    private final InMemoryServer service = new InMemoryServer();

    private static Response.Result ok(OpCode op, Response body) {
        return new Response.Result(op, ErrorCode.OK, body);
    }

    @Test
    void eachOperationSeesWhatTheOnesBeforeItDid() {
        service.create("/q");
        List<Response.Result> results = service.results(
                createRequest("/q/n", 2),
                createRequest("/q/n", 2),
                setData("/q/n0000000000", 0),
                check("/q/n0000000000", 1),
                delete("/q/n0000000001"),
                createRequest("/q/n", 2));

        assertThat(results)
                .containsExactly(
                        ok(OpCode.CREATE, new Response.Path("/q/n0000000000")),
                        ok(OpCode.CREATE, new Response.Path("/q/n0000000001")),
                        ok(
                                OpCode.SET_DATA,
                                new Response.StatOnly(
                                        service.znode("/q/n0000000000").stat())),
                        ok(OpCode.CHECK, new Response.Empty()),
                        ok(OpCode.DELETE, new Response.Empty()),
                        ok(OpCode.CREATE, new Response.Path("/q/n0000000002")));
    }

    @Test
    void anEphemeralOfALocalSessionFailsTheWholeMulti() {
        service.inLocalSession(new SessionId(0xB0B));
        assertThat(service.results(createRequest("/a", 0), createRequest("/b", 1), createRequest("/c", 0)))
                .containsExactly(
                        failed(ErrorCode.OK),
                        failed(ErrorCode.EPHEMERAL_ON_LOCAL_SESSION),
                        failed(ErrorCode.RUNTIME_INCONSISTENCY));
        assertThat(service.tree.find("/a")).isNull();
    }

    @Test
    void everyCreateWithAStatIsReportedAsCreate2() {
        Request container = new Request.Create(OpCode.CREATE_CONTAINER, "/c", null, List.copyOf(Acl.OPEN), 4, 0);

        assertThat(service.results(create2Request("/a", 0), container))
                .containsExactly(
                        ok(
                                OpCode.CREATE2,
                                new Response.Created("/a", service.znode("/a").stat())),
                        ok(
                                OpCode.CREATE2,
                                new Response.Created("/c", service.znode("/c").stat())));
    }

    @Test
    void aFailureAppliesNothingAndGivesEachOperationAnError() {
        Zxid before = service.zxid();
        List<Response.Result> results = service.results(
                createRequest("/a", 0),
                createRequest("/b", 0),
                check("/a", 7),
                createRequest("/c", 0),
                delete("/missing"));

        assertThat(results)
                .containsExactly(
                        failed(ErrorCode.OK),
                        failed(ErrorCode.OK),
                        failed(ErrorCode.BAD_VERSION),
                        failed(ErrorCode.RUNTIME_INCONSISTENCY),
                        failed(ErrorCode.RUNTIME_INCONSISTENCY));
        assertThat(service.tree.find("/a")).isNull();
        assertThat(service.zxid()).isEqualTo(before.next());
    }

    @Test
    void theTxnOfAFailureKeepsWhatWasPreparedBeforeIt() {
        service.assertPrepares(
                multi(createRequest("/a", 0), delete("/missing"), delete("/a")),
                new Txn.Multi(List.of(
                        service.prepare(createRequest("/a", 0)),
                        new Txn.Failed(ErrorCode.NO_NODE),
                        new Txn.Failed(ErrorCode.RUNTIME_INCONSISTENCY))));
    }

    @Test
    void anAclSetByAnEarlierOperationIsEnforced() {
        Request closed = new Request.Create(OpCode.CREATE, "/p", null, List.of(grant(Acl.READ, Identity.ANYONE)), 0, 0);

        assertThat(service.results(closed, createRequest("/p/c", 0)))
                .containsExactly(failed(ErrorCode.OK), failed(ErrorCode.NO_AUTH));
    }

    @Test
    void anEmptyMultiSucceedsAndTakesAZxid() {
        Zxid before = service.zxid();

        assertThat(service.results()).isEmpty();
        assertThat(service.zxid()).isEqualTo(before.next());
    }

    @Test
    void anUnsupportedOperationFailsTheWholeMulti() {
        List<Request> strangers = List.of(
                new Request.SetAcl("/a", List.copyOf(Acl.OPEN), -1),
                new Request.Watchable(OpCode.GET_DATA, "/", false),
                multi(createRequest("/b", 0)),
                new Request.Bare(OpCode.CLOSE_SESSION),
                new Request.DeleteContainer("/c"));

        assertThat(strangers)
                .allSatisfy(stranger ->
                        service.assertWrite(multi(createRequest("/a", 0), stranger), ErrorCode.MARSHALLING_ERROR));
        assertThat(service.tree.find("/a")).isNull();
    }

    @Test
    void aNullPathFailsTheWholeMultiEvenAfterAFailure() {
        service.assertWrite(
                multi(new Request.Check("/missing", 0), new Request.Delete(null, -1)), ErrorCode.MARSHALLING_ERROR);
    }

    /// Each member fits into a txn, but together they are too large for a log record.
    @Test
    void aMultiThatGrowsTooLargeFailsAsAWhole() {
        List<Request> creations = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            creations.add(new Request.SetData("/zookeeper", new byte[800_000], -1));
        }
        service.assertWrite(new Request.Multi(OpCode.MULTI, creations), ErrorCode.MARSHALLING_ERROR);
    }

    /// Preparing a multi applies its operations and caches the outcome. The cached outcome must equal a fresh
    /// one.
    @Test
    void theCachedOutcomeEqualsApplyingTheTxn() {
        service.create("/a").create("/a/b").create("/a/b/c");
        Request.Multi multi = multi(
                createRequest("/n", 0),
                new Request.RemoveRecursive("/a", 10),
                setData("/n", -1),
                createRequest("/n/m", 0));
        Tree tree = service.tree;
        Txn txn = service.prepare(multi);
        TxnHeader header = new TxnHeader(InMemoryServer.SESSION, 5, tree.zxid().next(), service.nowMillis);

        Applied foreseen = tree.apply(header, txn);
        Applied applied = tree.apply(header, txn);

        assertThat(foreseen.tree()).isNotSameAs(applied.tree());
        assertThat(foreseen.tree().contentEquals(applied.tree())).isTrue();
        assertThat(foreseen.tree().digest()).isEqualTo(applied.tree().digest());
        assertThat(foreseen.result()).isEqualTo(applied.result());
        assertThat(foreseen.changes()).isEqualTo(applied.changes());
    }

    @Test
    void preparingAMultiChangesNothing() {
        service.prepare(multi(createRequest("/a", 0), createRequest("/a/b", 0)));

        assertThat(service.tree.find("/a")).isNull();
    }
}
