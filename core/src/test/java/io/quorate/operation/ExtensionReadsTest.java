package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.grant;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.client.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests ClickHouse Keeper's read operations.
class ExtensionReadsTest {
    private static final int NO_LIMIT = -1;
    private static final Acl SECRET = grant(Acl.ALL & ~Acl.READ, Identity.ANYONE);

    private final InMemoryServer service = new InMemoryServer();

    @BeforeEach
    void createZnodes() {
        service.create("/p")
                .createEphemeral("/p/e")
                .create("/p/x")
                .create("/p/x/y")
                .createContainer("/p/c");
    }

    private OperationResult list(@Nullable String path, int filter) {
        return service.read(new Request.FilteredList(OpCode.FILTERED_LIST, path, false, filter, false, false));
    }

    private OperationResult listing(String path, int filter, boolean withStats, boolean withData) {
        return service.read(
                new Request.FilteredList(OpCode.LIST_WITH_STATS_AND_DATA, path, true, filter, withStats, withData));
    }

    private Response.NamesAndStat children(String... names) {
        return new Response.NamesAndStat(List.of(names), service.znode("/p").stat());
    }

    @Test
    void childrenAreFilteredByWhetherTheyAreEphemeral() {
        assertThat(list("/p", 0)).isEqualTo(OperationResult.of(children("c", "e", "x")));
        assertThat(list("/p", 1)).isEqualTo(OperationResult.of(children("c", "x")));
        assertThat(list("/p", 2)).isEqualTo(OperationResult.of(children("e")));
        assertThat(list("/p", 3)).isEqualTo(OperationResult.failed(ErrorCode.BAD_ARGUMENTS));
    }

    @Test
    void aListHasTheErrorsOfGetChildren() {
        service.create("/secret", SECRET);
        assertThat(list("/missing", 0).error()).isEqualTo(ErrorCode.NO_NODE);
        assertThat(list("/secret", 0).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(list("", 0)).isEqualTo(list("/", 0));
        assertThat(list(null, 0).error()).isEqualTo(ErrorCode.MARSHALLING_ERROR);
    }

    /// Names need read permission on the parent. Everything else needs it on each child.
    @Test
    void filtersStatsAndDataNeedPermissionOnEachChild() {
        service.create("/p/s", SECRET);
        assertThat(list("/p", 0).response()).isEqualTo(children("c", "e", "s", "x"));
        assertThat(list("/p", 1).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(list("/p", 2).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(listing("/p", 0, true, false).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(listing("/p", 0, false, true).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(service.watches.count()).isZero();
        assertThat(listing("/p", 0, false, false).error()).isEqualTo(ErrorCode.OK);
    }

    @Test
    void aListLeavesAWatchOnTheChildren() {
        listing("/p", 2, false, false);
        assertThat(service.isWatching("/p", 1)).isTrue();
        assertThat(service.watches.count()).isEqualTo(1);
        list("/p", 0);
        assertThat(service.watches.count()).isEqualTo(1);
    }

    @Test
    void statsAndDataAreInTheOrderOfTheNames() {
        Stat stat = service.znode("/p").stat();
        Stat c = service.znode("/p/c").stat();
        Stat x = service.znode("/p/x").stat();
        Response.Listing full = (Response.Listing) listing("/p", 1, true, true).response();
        assertThat(full.names()).containsExactly("c", "x");
        assertThat(full.stat()).isEqualTo(stat);
        assertThat(full.stats()).containsExactly(c, x);
        assertThat(full.data()).hasSize(2).allSatisfy(data -> assertThat(data).containsExactly(1));

        Response.Listing bare =
                (Response.Listing) listing("/p", 0, false, false).response();
        assertThat(bare).isEqualTo(new Response.Listing(List.of("c", "e", "x"), stat, List.of(), List.of()));
    }

    @Test
    void aSubtreeIsListedBreadthFirstUpToTheLimit() {
        assertThat(paths("/p", NO_LIMIT)).containsExactly("/p/c", "/p/e", "/p/x", "/p/x/y");
        assertThat(paths("/p", 2)).containsExactly("/p/c", "/p/e");
        assertThat(paths("/p", 0)).isEmpty();
        assertThat(paths("/p/x/y", NO_LIMIT)).isEmpty();
        assertThat(paths("/", 3)).containsExactly("/p", "/zookeeper", "/p/c");
    }

    @Test
    void unreadableSubtreesAreSkipped() {
        service.create("/p/s", SECRET).create("/p/s/open");
        assertThat(paths("/p", NO_LIMIT)).containsExactly("/p/c", "/p/e", "/p/x", "/p/x/y");
        assertThat(recursive("/p/s", NO_LIMIT).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(recursive("/missing", NO_LIMIT).error()).isEqualTo(ErrorCode.NO_NODE);
        assertThat(paths("", 3)).isEqualTo(paths("/", 3));
        assertThat(recursive(null, NO_LIMIT).error()).isEqualTo(ErrorCode.MARSHALLING_ERROR);
    }

    private OperationResult recursive(@Nullable String path, int limit) {
        return service.read(new Request.ListRecursive(path, limit));
    }

    private List<String> paths(String path, int limit) {
        return ((Response.Names) recursive(path, limit).response()).names();
    }

    @Test
    void anOversizedReplyFailsWithBadArguments() {
        service.reads = new ReadSettings(0, 300, 1024, ResponseMemory.ENOUGH);
        assertThat(recursive("/p", 2).error()).isEqualTo(ErrorCode.OK);
        assertThat(recursive("/p", NO_LIMIT).error()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(list("/p", 2).error()).isEqualTo(ErrorCode.OK);
        assertThat(list("/p", 0).error()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(listing("/p", 1, true, true).error()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(service.watches.count()).isZero();
    }

    @Test
    void onlyKeeperClientsMayUseListRecursiveInAMultiRead() {
        Request.Multi multi = Requests.multiRead(new Request.ListRecursive("/p", 2));
        service.assertRead(multi, ErrorCode.MARSHALLING_ERROR);
        assertThat(service.asKeeperClient().read(multi).response())
                .isEqualTo(new Response.MultiRead(List.of(new Response.Result(
                        OpCode.LIST_RECURSIVE, ErrorCode.OK, new Response.Names(List.of("/p/c", "/p/e"))))));
    }

    @Test
    void standaloneChecksAreReads() {
        Stat stat = service.znode("/p").stat();
        assertThat(service.read(new Request.CheckNotExists("/q", -1))).isEqualTo(OperationResult.empty());
        service.assertRead(new Request.CheckNotExists("/p", -1), ErrorCode.NODE_EXISTS);
        service.assertRead(new Request.CheckNotExists(null, -1), ErrorCode.BAD_ARGUMENTS);
        assertThat(service.read(new Request.CheckStat("/p", 0, stat))).isEqualTo(OperationResult.empty());
        service.assertRead(new Request.CheckStat("/p/x", 0, stat), ErrorCode.BAD_VERSION);
        service.assertRead(new Request.CheckStat("/q", 0, stat), ErrorCode.NO_NODE);
        service.assertRead(new Request.CheckStat(null, 0, stat), ErrorCode.BAD_ARGUMENTS);
    }
}
