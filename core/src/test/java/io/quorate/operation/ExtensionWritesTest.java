package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.check;
import static io.quorate.operation.InMemoryServer.createIfNotExistsRequest;
import static io.quorate.operation.InMemoryServer.createRequest;
import static io.quorate.operation.InMemoryServer.delete;
import static io.quorate.operation.InMemoryServer.grant;
import static io.quorate.operation.InMemoryServer.setData;
import static io.quorate.protocol.client.Requests.multi;
import static io.quorate.protocol.client.Response.Result.failed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests ClickHouse Keeper's write operations, on their own and in a multi. They must become standard ZooKeeper
/// txns.
class ExtensionWritesTest {
    private static final int NO_LIMIT = -1;
    private static final Acl EVERYTHING_BUT_DELETE = grant(Acl.ALL & ~Acl.DELETE, Identity.ANYONE);
    private static final Acl EVERYTHING_BUT_READ = grant(Acl.ALL & ~Acl.READ, Identity.ANYONE);

    private final InMemoryServer service = new InMemoryServer();

    private static Request tryRemove(@Nullable String path, int version) {
        return new Request.TryRemove(path, version);
    }

    private static Request removeRecursive(@Nullable String path, int limit) {
        return new Request.RemoveRecursive(path, limit);
    }

    private static Request checkNotExists(@Nullable String path, int version) {
        return new Request.CheckNotExists(path, version);
    }

    private static Request checkStat(String path, int version, Stat stat) {
        return new Request.CheckStat(path, version, stat);
    }

    private static Stat anyStat() {
        return new Stat(-1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1);
    }

    private static Txn noOp(String path) {
        return new Txn.Check(path, 0);
    }

    private static Txn removal(String path) {
        return new Txn.Delete(OpCode.DELETE, path);
    }

    private static Response.Result ok(OpCode op) {
        return new Response.Result(op, ErrorCode.OK, new Response.Empty());
    }

    private static Response.Result ok(OpCode op, String path) {
        return new Response.Result(op, ErrorCode.OK, new Response.Path(path));
    }

    // ---- createIfNotExists

    @Test
    void createIfNotExistsCreatesAMissingZnode() {
        OperationResult answer = service.write(createIfNotExistsRequest("/a", 0));

        assertThat(answer).isEqualTo(OperationResult.of(new Response.Path("/a")));
        assertThat(service.znode("/a").data()).containsExactly(1);
    }

    @Test
    void createIfNotExistsIsAnOrdinaryCreateInTheLog() {
        assertThat(service.prepare(createIfNotExistsRequest("/a", 1)))
                .isInstanceOfSatisfying(Txn.Create.class, create -> {
                    assertThat(create.type()).isEqualTo(OpCode.CREATE);
                    assertThat(create.ephemeral()).isTrue();
                });
    }

    @Test
    void createIfNotExistsLeavesAnExistingZnodeUnchanged() {
        service.create("/a").execute(setData("/a", -1));
        Stat before = service.znode("/a").stat();
        service.assertPrepares(createIfNotExistsRequest("/a", 0), new Txn.Multi(List.of(noOp("/a"))));

        assertThat(service.write(createIfNotExistsRequest("/a", 0)))
                .isEqualTo(OperationResult.of(new Response.Path("/a")));
        assertThat(service.znode("/a").stat()).isEqualTo(before);
    }

    @Test
    void sequentialCreateIfNotExistsIsABadArgument() {
        service.create("/q");
        service.assertWrite(createIfNotExistsRequest("/q/n", 2), ErrorCode.BAD_ARGUMENTS);
        service.assertWrite(createIfNotExistsRequest("/q/n", 3), ErrorCode.BAD_ARGUMENTS);
        service.assertWrite(createIfNotExistsRequest("/missing/n", 2), ErrorCode.NO_NODE);
        assertThat(service.znode("/q").stat().numChildren()).isZero();
    }

    @Test
    void createIfNotExistsHasTheOtherErrorsOfCreate() {
        service.create("/closed", EVERYTHING_BUT_READ).create("/shut", grant(Acl.READ, Identity.ANYONE));
        service.create("/shut2").createEphemeral("/e");
        service.assertWrite(createIfNotExistsRequest("/missing/a", 0), ErrorCode.NO_NODE);
        service.assertWrite(createIfNotExistsRequest("/shut/a", 0), ErrorCode.NO_AUTH);
        service.assertWrite(createIfNotExistsRequest("/e/a", 0), ErrorCode.NO_CHILDREN_FOR_EPHEMERALS);
        service.assertWrite(createIfNotExistsRequest("/a//b", 0), ErrorCode.NO_NODE);
        service.assertWrite(createIfNotExistsRequest("/a/", 0), ErrorCode.NO_NODE);
        service.assertWrite(createIfNotExistsRequest("a", 0), ErrorCode.BAD_ARGUMENTS);
        service.assertWrite(createIfNotExistsRequest("/c", 4), ErrorCode.BAD_ARGUMENTS);
        service.assertWrite(createIfNotExistsRequest(null, 0), ErrorCode.MARSHALLING_ERROR);
    }

    @Test
    void aLocalSessionCannotCreateEphemerals() {
        service.inLocalSession(new SessionId(0xB0B));
        service.assertWrite(createIfNotExistsRequest("/e", 1), ErrorCode.EPHEMERAL_ON_LOCAL_SESSION);
        service.assertWrite(createIfNotExistsRequest("/a", 0), ErrorCode.OK);
        assertThat(Operations.needsGlobalSession(createIfNotExistsRequest("/e", 1)))
                .isTrue();
        assertThat(Operations.needsGlobalSession(multi(createIfNotExistsRequest("/e", 3))))
                .isTrue();
        assertThat(Operations.needsGlobalSession(createIfNotExistsRequest("/e", 0)))
                .isFalse();
    }

    // ---- tryRemove

    @Test
    void tryRemoveRemoves() {
        service.create("/a");
        service.assertPrepares(tryRemove("/a", 0), removal("/a"));
        assertThat(service.write(tryRemove("/a", 0))).isEqualTo(OperationResult.empty());
        assertThat(service.tree.find("/a")).isNull();
    }

    @Test
    void tryRemoveSucceedsIfItCannotDelete() {
        service.create("/a").create("/a/b");
        for (Request request : List.of(
                tryRemove("/missing", -1), tryRemove("/missing/b", -1), tryRemove("/a", -1), tryRemove("/a/b", 7))) {
            assertThat(service.write(request)).as(request.toString()).isEqualTo(OperationResult.empty());
        }
        assertThat(service.tree.find("/a/b")).isNotNull();
    }

    @Test
    void tryRemoveNeedsPermissionOnTheParent() {
        service.create("/a", EVERYTHING_BUT_DELETE).create("/a/b");
        service.assertWrite(tryRemove("/a/b", -1), ErrorCode.NO_AUTH);
        service.assertWrite(tryRemove("/a/missing", -1), ErrorCode.NO_AUTH);
        service.assertWrite(tryRemove("/zookeeper", -1), ErrorCode.BAD_ARGUMENTS);
        service.assertWrite(tryRemove("/a/", -1), ErrorCode.BAD_ARGUMENTS);
        service.assertWrite(tryRemove(null, -1), ErrorCode.MARSHALLING_ERROR);
    }

    // ---- removeRecursive

    @Test
    void aSubtreeIsDeletedLeavesFirst() {
        service.create("/t").create("/t/a").create("/t/a/x").create("/t/b").create("/u");
        service.assertPrepares(
                removeRecursive("/t", NO_LIMIT),
                new Txn.Multi(List.of(removal("/t/a/x"), removal("/t/a"), removal("/t/b"), removal("/t"), noOp("/t"))));

        assertThat(service.write(removeRecursive("/t", 4))).isEqualTo(OperationResult.empty());
        assertThat(service.tree.find("/t")).isNull();
        assertThat(service.tree.find("/u")).isNotNull();
    }

    @Test
    void removingAMissingSubtreeIsANoOp() {
        service.assertPrepares(removeRecursive("/t/a", 0), new Txn.Multi(List.of(noOp("/t/a"))));
        assertThat(service.write(removeRecursive("/t", 0))).isEqualTo(OperationResult.empty());
    }

    @Test
    void aSubtreeOverTheLimitIsNotDeleted() {
        service.create("/t").create("/t/a").create("/t/b");
        service.assertWrite(removeRecursive("/t", 2), ErrorCode.NOT_EMPTY);
        service.assertWrite(removeRecursive("/t/a", 0), ErrorCode.NOT_EMPTY);
        service.assertWrite(removeRecursive("/t/a", 1), ErrorCode.OK);
        service.assertWrite(removeRecursive("/t", 2), ErrorCode.OK);
    }

    /// A txn that some server could not read would stop the ensemble.
    @Test
    void aSubtreeTooLargeForATxnIsNotDeleted() {
        service.create("/t");
        for (int i = 0; i < 50; i++) {
            service.create("/t/child-with-a-rather-long-name-" + i);
        }
        int needed = TxnSize.of(service.prepare(removeRecursive("/t", NO_LIMIT)));
        assertThat(service.prepareWithin(needed, removeRecursive("/t", NO_LIMIT)))
                .isInstanceOf(Txn.Multi.class);
        assertThat(service.prepareWithin(needed - 1, removeRecursive("/t", NO_LIMIT)))
                .isEqualTo(new Txn.Failed(ErrorCode.NOT_EMPTY));
        // Each operation fits into a txn, but not both together.
        assertThat(service.prepareWithin(needed, multi(createRequest("/other", 0), removeRecursive("/t", NO_LIMIT))))
                .isEqualTo(new Txn.Failed(ErrorCode.MARSHALLING_ERROR));
    }

    @Test
    void eachParentHasToGrantTheRemoval() {
        service.create("/t")
                .create("/t/a", EVERYTHING_BUT_DELETE)
                .create("/t/a/x")
                .create("/t/b", EVERYTHING_BUT_DELETE);
        service.assertWrite(removeRecursive("/t", NO_LIMIT), ErrorCode.NO_AUTH);
        service.assertWrite(removeRecursive("/t/a/x", NO_LIMIT), ErrorCode.NO_AUTH);
        service.assertWrite(removeRecursive("/t", 3), ErrorCode.NOT_EMPTY);
        // As with delete, the ACL of a leaf does not matter.
        service.assertWrite(removeRecursive("/t/b", NO_LIMIT), ErrorCode.OK);
        service.as(InMemoryServer.SUPER).assertWrite(removeRecursive("/t", NO_LIMIT), ErrorCode.OK);
    }

    @Test
    void systemZnodesAreNotRemoved() {
        for (String path : List.of("/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config")) {
            assertThat(service.errorOf(removeRecursive(path, NO_LIMIT)))
                    .as(path)
                    .isEqualTo(ErrorCode.BAD_ARGUMENTS);
        }
        service.assertWrite(removeRecursive("/a/../b", NO_LIMIT), ErrorCode.BAD_ARGUMENTS);
        service.assertWrite(removeRecursive(null, NO_LIMIT), ErrorCode.MARSHALLING_ERROR);
    }

    @Test
    void aSubtreeTakesItsEphemeralsContainersAndQuotasWithIt() {
        String limits = "/zookeeper/quota/t/zookeeper_limits";
        service.create("/t").create("/zookeeper/quota/t");
        for (String path : List.of(limits, "/zookeeper/quota/t/zookeeper_stats")) {
            service.execute(new Request.Create(OpCode.CREATE, path, new byte[0], List.copyOf(Acl.OPEN), 0, 0));
        }
        service.createEphemeral("/t/e").createContainer("/t/c").create("/t/c/x");
        assertThat(service.tree.ephemeralsOf(InMemoryServer.SESSION).isEmpty()).isFalse();

        service.execute(removeRecursive("/t", NO_LIMIT));

        assertThat(service.tree.ephemeralsOf(InMemoryServer.SESSION).isEmpty()).isTrue();
        assertThat(service.tree.containers().isEmpty()).isTrue();
        assertThat(new String(
                        service.znode("/zookeeper/quota/t/zookeeper_stats").data(), UTF_8))
                .startsWith("count=0,");
        service.execute(removeRecursive("/zookeeper/quota/t", NO_LIMIT));
        assertThat(service.tree.find(limits)).isNull();
    }

    // ---- in a multi

    @Test
    void eachOperationHasItsOwnResult() {
        service.create("/t").create("/t/a").create("/there").create("/gone");
        assertThat(service.results(
                        createRequest("/new", 0),
                        removeRecursive("/t", NO_LIMIT),
                        delete("/gone"),
                        removeRecursive("/missing", NO_LIMIT),
                        checkNotExists("/t", -1),
                        createIfNotExistsRequest("/there", 0),
                        createIfNotExistsRequest("/t", 0),
                        tryRemove("/missing", -1),
                        tryRemove("/there", -1),
                        checkStat("/t", 0, anyStat()),
                        check("/t", 0)))
                .containsExactly(
                        ok(OpCode.CREATE, "/new"),
                        ok(OpCode.REMOVE_RECURSIVE),
                        ok(OpCode.DELETE),
                        ok(OpCode.REMOVE_RECURSIVE),
                        ok(OpCode.CHECK_NOT_EXISTS),
                        ok(OpCode.CREATE_IF_NOT_EXISTS, "/there"),
                        ok(OpCode.CREATE_IF_NOT_EXISTS, "/t"),
                        ok(OpCode.TRY_REMOVE),
                        ok(OpCode.TRY_REMOVE),
                        ok(OpCode.CHECK_STAT),
                        ok(OpCode.CHECK));
        assertThat(service.znode("/t").childCount()).isZero();
        assertThat(service.tree.find("/there")).isNull();
    }

    @Test
    void aMultiThatFailsHasOnePartForEachOperation() {
        service.create("/t").create("/t/a");
        assertThat(service.results(
                        removeRecursive("/t", NO_LIMIT),
                        tryRemove("/t", -1),
                        checkNotExists("/zookeeper", -1),
                        removeRecursive("/t", NO_LIMIT)))
                .containsExactly(
                        failed(ErrorCode.OK),
                        failed(ErrorCode.OK),
                        failed(ErrorCode.NODE_EXISTS),
                        failed(ErrorCode.RUNTIME_INCONSISTENCY));
        assertThat(service.tree.find("/t/a")).isNotNull();
    }

    @Test
    void theResultOfADifferentMultiStillGivesAValidReply() {
        Request asked = multi(removeRecursive("/t", NO_LIMIT), createRequest("/a", 0));
        service.create("/x").create("/y");
        var result = service.tree
                .apply(
                        new TxnHeader(
                                InMemoryServer.SESSION, 1, service.tree.zxid().next(), 5),
                        service.prepare(multi(delete("/x"), delete("/y"))))
                .result();
        assertThat(Operations.reply(asked, result).response())
                .isEqualTo(new Response.Multi(List.of(ok(OpCode.DELETE), ok(OpCode.DELETE))));
    }

    @Test
    void aNullPathFailsTheWholeMulti() {
        for (Request request : List.of(
                tryRemove(null, -1),
                removeRecursive(null, 1),
                checkNotExists(null, 0),
                createIfNotExistsRequest(null, 0))) {
            service.assertWrite(multi(createRequest("/a", 0), request), ErrorCode.MARSHALLING_ERROR);
        }
        service.assertWrite(multi(new Request.ListRecursive("/", 1)), ErrorCode.MARSHALLING_ERROR);
    }

    @Test
    void checkNotExistsLooksForAZnodeOrForItsVersion() {
        service.create("/a").execute(setData("/a", -1)).create("/secret", EVERYTHING_BUT_READ);
        assertThat(service.results(checkNotExists("/b", -1), checkNotExists("/b", 3), checkNotExists("/a", 0)))
                .containsOnly(ok(OpCode.CHECK_NOT_EXISTS));
        assertThat(service.results(checkNotExists("/a", 1))).containsExactly(failed(ErrorCode.NODE_EXISTS));
        assertThat(service.results(checkNotExists("/a", -1))).containsExactly(failed(ErrorCode.NODE_EXISTS));
        assertThat(service.results(checkNotExists("/secret", 9))).containsExactly(failed(ErrorCode.NO_AUTH));
        assertThat(service.results(checkNotExists("/a/", -1))).containsExactly(failed(ErrorCode.BAD_ARGUMENTS));
        assertThat(service.results(createRequest("/b", 0), checkNotExists("/b", -1)))
                .containsExactly(failed(ErrorCode.OK), failed(ErrorCode.NODE_EXISTS));
    }

    @Test
    void checkStatComparesOnlyTheGivenFields() {
        service.create("/a").create("/a/b").create("/secret", EVERYTHING_BUT_READ);
        Stat stat = service.znode("/a").stat();
        assertThat(service.results(checkStat("/a", -1, anyStat()), checkStat("/a", 0, stat)))
                .containsOnly(ok(OpCode.CHECK_STAT));
        assertThat(service.results(checkStat("/a", 1, anyStat()))).containsExactly(failed(ErrorCode.BAD_VERSION));
        assertThat(service.results(checkStat("/missing", -1, anyStat()))).containsExactly(failed(ErrorCode.NO_NODE));
        assertThat(service.results(checkStat("/secret", -1, anyStat()))).containsExactly(failed(ErrorCode.NO_AUTH));
        assertThat(service.results(checkStat("//", -1, anyStat()))).containsExactly(failed(ErrorCode.BAD_ARGUMENTS));
        for (int field = 0; field < 11; field++) {
            assertThat(service.results(checkStat("/a", -1, onlyWrong(field, stat))))
                    .as("field %d", field)
                    .containsExactly(failed(ErrorCode.BAD_VERSION));
        }
    }

    /// Returns a stat in which one field is wrong and all others are -1 (not compared).
    private static Stat onlyWrong(int field, Stat stat) {
        return new Stat(
                field == 0 ? stat.czxid() + 1 : -1,
                field == 1 ? stat.mzxid() + 1 : -1,
                field == 2 ? stat.ctime() + 1 : -1,
                field == 3 ? stat.mtime() + 1 : -1,
                field == 4 ? stat.version() + 1 : -1,
                field == 5 ? stat.cversion() + 1 : -1,
                field == 6 ? stat.aversion() + 1 : -1,
                field == 7 ? stat.ephemeralOwner() + 1 : -1,
                field == 8 ? stat.dataLength() + 1 : -1,
                field == 9 ? stat.numChildren() + 1 : -1,
                field == 10 ? stat.pzxid() + 1 : -1);
    }
}
