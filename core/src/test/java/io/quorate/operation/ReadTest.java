package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.ALICE;
import static io.quorate.operation.InMemoryServer.LOCALHOST;
import static io.quorate.operation.InMemoryServer.SUPER;
import static io.quorate.operation.InMemoryServer.createRequest;
import static io.quorate.operation.InMemoryServer.grant;
import static io.quorate.operation.InMemoryServer.pathOnly;
import static io.quorate.operation.InMemoryServer.watching;
import static io.quorate.protocol.Bytes.assertSameFields;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.client.Response;
import io.quorate.watch.Watches;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReadTest {
    private static final int CHILDREN = 1;
    private static final int DATA = 2;
    private static final int ANY = 3;
    private static final Acl FOR_ALICE = grant(Acl.ALL, ALICE);

    private final InMemoryServer service = new InMemoryServer();

    // ---- exists, getData, getChildren

    @ParameterizedTest
    @EnumSource(names = {"EXISTS", "GET_DATA", "GET_CHILDREN", "GET_CHILDREN2"})
    void anEmptyPathIsTheRootAndANullPathIsAnError(OpCode op) {
        OperationResult ofRoot = service.read(new Request.Watchable(op, "/", false));
        assertSameFields(service.read(new Request.Watchable(op, "", false)), ofRoot);
        service.assertRead(new Request.Watchable(op, null, true), ErrorCode.MARSHALLING_ERROR);
        assertThat(service.watches.count()).isZero();
    }

    /// The watch is registered for the empty path, but events are reported for `/`.
    @Test
    void aWatchOnTheEmptyPathIsKeptAndNeverFires() {
        service.assertRead(watching(OpCode.GET_CHILDREN, ""), ErrorCode.OK);
        service.create("/a");
        assertThat(service.isWatching("", CHILDREN)).isTrue();
        assertThat(service.isWatching("/", CHILDREN)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"EXISTS", "GET_DATA", "GET_CHILDREN", "GET_CHILDREN2"})
    void aDeniedReadSetsNoWatch(OpCode op) {
        service.create("/secret", FOR_ALICE);

        service.assertRead(watching(op, "/secret"), ErrorCode.NO_AUTH);
        assertThat(service.watches.count()).isZero();
        service.as(LOCALHOST, ALICE).assertRead(watching(op, "/secret"), ErrorCode.OK);
        assertThat(service.watches.count()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"EXISTS,1", "GET_DATA,0", "GET_CHILDREN,0", "GET_CHILDREN2,0"})
    void onlyExistsWatchesAMissingZnode(OpCode op, int watches) {
        service.assertRead(watching(op, "/later"), ErrorCode.NO_NODE);
        assertThat(service.watches.count()).isEqualTo(watches);
    }

    @ParameterizedTest
    @CsvSource({"EXISTS,2", "GET_DATA,2", "GET_CHILDREN,1", "GET_CHILDREN2,1"})
    void aReadLeavesAWatchOfItsKind(OpCode op, int selector) {
        service.create("/a").read(watching(op, "/a"));

        assertThat(service.isWatching("/a", selector)).isTrue();
        assertThat(service.watches.count()).isEqualTo(1);
    }

    @Test
    void aReadLeavesNoWatchUnlessItAsksForOne() {
        service.create("/a").read(new Request.Watchable(OpCode.GET_DATA, "/a", false));

        assertThat(service.watches.count()).isZero();
    }

    @Test
    void existsRefusesANulAndNoOtherBadPath() {
        service.assertRead(watching(OpCode.EXISTS, "/a\0"), ErrorCode.BAD_ARGUMENTS);
        service.assertRead(watching(OpCode.EXISTS, "/a/"), ErrorCode.NO_NODE);
        service.assertRead(watching(OpCode.GET_DATA, "/a\0"), ErrorCode.NO_NODE);
    }

    @Test
    void repliesContainTheZnodesContent() {
        service.create("/a").create("/a/c").create("/a/b").createEphemeral("/a/d");
        var stat = service.znode("/a").stat();

        service.assertRead(watching(OpCode.EXISTS, "/a"), new Response.StatOnly(stat));
        assertSameFields(
                service.read(watching(OpCode.GET_DATA, "/a")).response(),
                new Response.Data(service.znode("/a").data(), stat));
        service.assertRead(watching(OpCode.GET_CHILDREN, "/a"), new Response.Names(List.of("b", "c", "d")));
        service.assertRead(
                watching(OpCode.GET_CHILDREN2, "/a"), new Response.NamesAndStat(List.of("b", "c", "d"), stat));
    }

    // ---- getACL

    @Test
    void hashesAreVisibleOnlyWithAdminPermission() {
        Acl readable = grant(Acl.READ, Identity.ANYONE);
        service.create("/a", FOR_ALICE, readable);
        var stat = service.znode("/a").stat();

        service.assertRead(
                pathOnly(OpCode.GET_ACL, "/a"),
                new Response.AclAndStat(List.of(grant(Acl.ALL, new Identity("digest", "alice:x")), readable), stat));
        service.as(LOCALHOST, ALICE)
                .assertRead(
                        pathOnly(OpCode.GET_ACL, "/a"), new Response.AclAndStat(List.of(FOR_ALICE, readable), stat));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            1,  OK
            16, OK
            14, NO_AUTH
            """)
    void getAclNeedsReadOrAdminPermission(int permissions, ErrorCode error) {
        service.create("/a", grant(permissions, Identity.ANYONE));

        service.assertRead(pathOnly(OpCode.GET_ACL, "/a"), error);
    }

    @Test
    void aMissingZnodeHasNoAcl() {
        service.assertRead(pathOnly(OpCode.GET_ACL, "/a"), ErrorCode.NO_NODE);
        assertThat(service.read(pathOnly(OpCode.GET_ACL, ""))).isEqualTo(service.read(pathOnly(OpCode.GET_ACL, "/")));
    }

    // ---- getEphemerals, getAllChildrenNumber, whoAmI, sync

    @ParameterizedTest
    @CsvSource(nullValues = "null", textBlock = """
                    /,     '/a/x,/ab,/b'
                    '',    '/a/x,/ab,/b'
                    ' ',   '/a/x,/ab,/b'
                    ' / ', '/a/x,/ab,/b'
                    '\u0000', '/a/x,/ab,/b'
                    null,  '/a/x,/ab,/b'
                    /a,    '/a/x,/ab'
                    /a/,   '/a/x'
                    /c,    ''
                    """)
    void ownEphemeralsAreFoundByStringPrefix(String prefix, String expected) {
        service.create("/a").createEphemeral("/b").createEphemeral("/ab").createEphemeral("/a/x");
        service.inSession(new SessionId(99)).createEphemeral("/aaa");
        service.inSession(InMemoryServer.SESSION);

        Response.Names names = (Response.Names)
                service.read(pathOnly(OpCode.GET_EPHEMERALS, prefix)).response();
        assertThat(String.join(",", names.names())).isEqualTo(expected);
    }

    @Test
    void getAllChildrenNumberCountsAllDescendants() {
        service.create("/a").create("/a/b").create("/a/b/c").create("/a/d").create("/e");

        service.assertRead(pathOnly(OpCode.GET_ALL_CHILDREN_NUMBER, "/a"), new Response.Count(3));
        service.assertRead(pathOnly(OpCode.GET_ALL_CHILDREN_NUMBER, "/"), new Response.Count(8));
        service.assertRead(pathOnly(OpCode.GET_ALL_CHILDREN_NUMBER, "/x"), ErrorCode.NO_NODE);
        service.assertRead(pathOnly(OpCode.GET_ALL_CHILDREN_NUMBER, ""), new Response.Count(8));
    }

    @Test
    void countingChildrenNeedsOnlyTheTopToBeReadable() {
        service.create("/a").create("/a/b", FOR_ALICE).create("/c", FOR_ALICE);

        service.assertRead(pathOnly(OpCode.GET_ALL_CHILDREN_NUMBER, "/a"), new Response.Count(1));
        service.assertRead(pathOnly(OpCode.GET_ALL_CHILDREN_NUMBER, "/c"), ErrorCode.NO_AUTH);
    }

    @Test
    void whoAmIReturnsDisplayNames() {
        service.as(LOCALHOST, ALICE, SUPER);

        service.assertRead(
                new Request.Bare(OpCode.WHO_AM_I),
                new Response.Identities(
                        List.of(LOCALHOST, new Identity("digest", "alice"), new Identity("super", ""))));
    }

    @Test
    void syncIsAnsweredWithWhateverPathWasSent() {
        service.assertRead(pathOnly(OpCode.SYNC, "not a path"), new Response.Path("not a path"));
    }

    // ---- addWatch, checkWatches, removeWatches

    @Test
    void aPersistentWatchNeedsNeitherZnodeNorPermission() {
        service.create("/secret", FOR_ALICE);

        service.assertRead(new Request.WatchSelection(OpCode.ADD_WATCH, "/secret", 0), new Response.WatchAdded());
        service.assertRead(new Request.WatchSelection(OpCode.ADD_WATCH, "/missing", 1), new Response.WatchAdded());
        assertThat(service.isWatching("/secret", 4)).isTrue();
        assertThat(service.isWatching("/missing", 5)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            /a,  2, MARSHALLING_ERROR
            '', -1, MARSHALLING_ERROR
            """)
    void aPersistentWatchNeedsAMode(String path, int mode, ErrorCode error) {
        service.assertRead(new Request.WatchSelection(OpCode.ADD_WATCH, path, mode), error);
        assertThat(service.watches.count()).isZero();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"", "a", "/a/", "//", "/a/../b"})
    void aPersistentWatchMayHaveAnInvalidPath(@Nullable String path) {
        service.assertRead(new Request.WatchSelection(OpCode.ADD_WATCH, path, 1), new Response.WatchAdded());
        assertThat(service.read(new Request.WatchSelection(OpCode.REMOVE_WATCHES, path, 5)))
                .isEqualTo(OperationResult.empty());
        assertThat(service.watches.count()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"CHECK_WATCHES", "REMOVE_WATCHES"})
    void watchesAreSelectedByNumber(OpCode op) {
        service.create("/a").read(watching(OpCode.GET_DATA, "/a"));

        service.assertRead(new Request.WatchSelection(op, "/a", 0), ErrorCode.MARSHALLING_ERROR);
        service.assertRead(new Request.WatchSelection(op, "", ANY), ErrorCode.NO_WATCHER);
        service.assertRead(new Request.WatchSelection(op, null, ANY), ErrorCode.NO_WATCHER);
        service.assertRead(new Request.WatchSelection(op, "/a", CHILDREN), ErrorCode.NO_WATCHER);
        assertThat(service.read(new Request.WatchSelection(op, "/a", DATA))).isEqualTo(OperationResult.empty());
        assertThat(service.isWatching("/a", DATA)).isEqualTo(op == OpCode.CHECK_WATCHES);
    }

    // ---- multiRead

    @Test
    void eachReadOfAMultiReadFailsIndependently() {
        service.create("/a").create("/a/b");
        OperationResult answer = service.read(Requests.multiRead(
                new Request.Watchable(OpCode.GET_CHILDREN, "/a", false),
                new Request.Watchable(OpCode.GET_DATA, "/missing", true),
                watching(OpCode.GET_DATA, "/a/b")));

        assertThat(answer.error()).isEqualTo(ErrorCode.OK);
        assertThat(((Response.Multi) answer.response()).results())
                .usingRecursiveFieldByFieldElementComparator()
                .containsExactly(
                        new Response.Result(OpCode.GET_CHILDREN, ErrorCode.OK, new Response.Names(List.of("b"))),
                        Response.Result.failed(ErrorCode.NO_NODE),
                        new Response.Result(
                                OpCode.GET_DATA,
                                ErrorCode.OK,
                                new Response.Data(
                                        service.znode("/a/b").data(),
                                        service.znode("/a/b").stat())));
        assertThat(service.watches.count()).isZero();
    }

    @Test
    void aMultiReadHoldsOnlyGetDataAndGetChildren() {
        OperationResult answer =
                service.read(Requests.multiRead(watching(OpCode.GET_DATA, "/"), watching(OpCode.EXISTS, "/")));

        assertThat(answer).isEqualTo(OperationResult.failed(ErrorCode.MARSHALLING_ERROR));
        assertThat(service.watches.count()).isZero();
    }

    @Test
    void aMultiReadWithANullPathFailsAsAWhole() {
        Request noPath = new Request.Watchable(OpCode.GET_DATA, null, false);

        service.assertRead(Requests.multiRead(watching(OpCode.GET_DATA, "/"), noPath), ErrorCode.MARSHALLING_ERROR);
    }

    @Test
    void aMultiReadRespectsTheConfiguredLimits() {
        service.create("/a");
        List<Request> two = List.of(watching(OpCode.GET_DATA, "/a"), watching(OpCode.GET_DATA, "/a"));
        Request.Multi multi = new Request.Multi(OpCode.MULTI_READ, two);

        service.assertRead(multi, ErrorCode.OK);
        service.reads = new ReadSettings(2, 202, 1024, ResponseMemory.ENOUGH);
        service.assertRead(multi, ErrorCode.OK);
        service.reads = new ReadSettings(1, 202, 1024, ResponseMemory.ENOUGH);
        service.assertRead(multi, ErrorCode.BAD_ARGUMENTS);
        service.reads = new ReadSettings(0, 201, 1024, ResponseMemory.ENOUGH);
        service.assertRead(multi, ErrorCode.BAD_ARGUMENTS);
    }

    // ---- requests that are not reads

    @Test
    void aRequestThatCouldNotBeReadIsAMarshallingError() {
        service.assertRead(new Request.Malformed(OpCode.GET_DATA, "too short"), ErrorCode.MARSHALLING_ERROR);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 13, 4711})
    void otherRequestsAreUnimplemented(int code) {
        service.assertRead(new Request.Unknown(code), ErrorCode.UNIMPLEMENTED);
        service.assertRead(createRequest("/a", 0), ErrorCode.UNIMPLEMENTED);
    }

    /// So the watch cannot miss a change after the read.
    @Test
    void aWatchIsLeftInTheSameStepAsTheRead() {
        service.create("/a").read(watching(OpCode.GET_DATA, "/a"));
        assertThat(service.isWatching("/a", DATA)).isTrue();
        Watches.Delivery nobody = (_, _, _) -> {};
        service.watches.fire(EventType.DATA_CHANGED, "/a", nobody);
        assertThat(service.isWatching("/a", DATA)).isFalse();
    }
}
