package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.createRequest;
import static io.quorate.operation.InMemoryServer.delete;
import static io.quorate.operation.InMemoryServer.grant;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.client.Response;
import io.quorate.tree.TreeBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests paging through the children of a znode.
class ChildrenPageTest {
    private static final String PAGES = "/zookeeper_children";

    private final InMemoryServer service = new InMemoryServer();

    private OperationResult read(OpCode op, String path) {
        return service.read(new Request.Watchable(op, path, false));
    }

    private List<String> names(String path) {
        return ((Response.Names) read(OpCode.GET_CHILDREN, path).response()).names();
    }

    /// Limits a page to `bytes` of names.
    private void pagesOf(int bytes) {
        service.maxTxnBytes = 8 * bytes;
    }

    @Test
    void aPageStartsAfterTheGivenName() {
        service.create("/p")
                .create("/p/a")
                .create("/p/b")
                .create("/p/c")
                .create("/p/cc")
                .create("/p/d");
        pagesOf(10);
        assertThat(names("/p" + PAGES)).containsExactly("a", "b");
        assertThat(names("/p" + PAGES + "/b")).containsExactly("c");
        assertThat(names("/p" + PAGES + "/c")).containsExactly("cc");
        assertThat(names("/p" + PAGES + "/cc")).containsExactly("d");
        assertThat(names("/p" + PAGES + "/d")).isEmpty();
        assertThat(names("/p" + PAGES + "/bb"))
                .as("after a name that does not exist")
                .containsExactly("c");
        assertThat(names("/p")).as("without paging").hasSize(5);
    }

    @Test
    void theRootCanBePaged() {
        service.create("/a").create("/b");
        assertThat(names(PAGES)).containsExactly("a", "b", "zookeeper");
        assertThat(names(PAGES + "/a")).containsExactly("b", "zookeeper");
    }

    @Test
    void anOversizedNameGetsItsOwnPage() {
        service.create("/p").create("/p/a").create("/p/" + "b".repeat(30)).create("/p/c");
        pagesOf(10);
        assertThat(names("/p" + PAGES)).containsExactly("a");
        assertThat(names("/p" + PAGES + "/a")).containsExactly("b".repeat(30));
    }

    @Test
    void theStatIsThatOfTheParent() {
        service.create("/p").create("/p/a");
        Stat stat = service.znode("/p").stat();
        assertThat(read(OpCode.GET_CHILDREN2, "/p" + PAGES).response())
                .isEqualTo(new Response.NamesAndStat(List.of("a"), stat));
        assertThat(read(OpCode.GET_CHILDREN2, "/p" + PAGES + "/a").response())
                .isEqualTo(new Response.NamesAndStat(List.of(), stat));
    }

    @Test
    void pagesNeedReadPermissionOnTheParent() {
        service.create("/p", grant(Acl.ALL & ~Acl.READ, Identity.ANYONE)).create("/p/a");
        assertThat(read(OpCode.GET_CHILDREN, "/p" + PAGES).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(read(OpCode.GET_CHILDREN, "/p" + PAGES + "/a").error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(read(OpCode.GET_CHILDREN, "/missing" + PAGES).error()).isEqualTo(ErrorCode.NO_NODE);
    }

    @Test
    void aPageCannotBeWatched() {
        service.create("/p");
        service.assertRead(InMemoryServer.watching(OpCode.GET_CHILDREN, "/p" + PAGES), ErrorCode.BAD_ARGUMENTS);
        assertThat(service.watches.count()).isZero();
    }

    @Test
    void pagePathsExistOnlyForGetChildren() {
        service.create("/p").create("/p/a");
        for (OpCode op : List.of(OpCode.EXISTS, OpCode.GET_DATA)) {
            assertThat(read(op, "/p" + PAGES).error()).isEqualTo(ErrorCode.NO_NODE);
        }
        service.assertWrite(delete("/p" + PAGES), ErrorCode.NO_NODE);
        assertThat(read(OpCode.GET_CHILDREN, "/p" + PAGES + "/a/b").error()).isEqualTo(ErrorCode.NO_NODE);
        assertThat(read(OpCode.GET_CHILDREN, "/p" + PAGES + "/").error()).isEqualTo(ErrorCode.NO_NODE);
        assertThat(read(OpCode.GET_CHILDREN, "/p" + PAGES + "x").error()).isEqualTo(ErrorCode.NO_NODE);
    }

    @Test
    void aRealZnodeWithThePageNameIsListedNormally() {
        service.create("/p").create("/p/a").create("/p" + PAGES).create("/p" + PAGES + "/mine");
        assertThat(names("/p" + PAGES)).containsExactly("mine");
        assertThat(names("/p" + PAGES + "/mine")).isEmpty();
        assertThat(names("/p" + PAGES + PAGES)).as("with paging").containsExactly("mine");
    }

    @Test
    void pagesCanBeReadInAMultiRead() {
        service.create("/p").create("/p/a");
        Request.Watchable page = new Request.Watchable(OpCode.GET_CHILDREN, "/p" + PAGES, false);
        Response.Multi answer =
                (Response.Multi) service.read(Requests.multiRead(page)).response();
        assertThat(answer.results().getFirst().body()).isEqualTo(new Response.Names(List.of("a")));
    }

    /// Other clients create and delete children between pages.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void aChildThatExistsThroughoutIsListedOnce(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        service.create("/p");
        TreeSet<String> existing = new TreeSet<>();
        for (int i = 0; i < 200; i++) {
            change(random, existing);
        }
        TreeSet<String> throughout = new TreeSet<>(existing);
        TreeSet<String> ever = new TreeSet<>(existing);
        pagesOf(60);
        List<String> listed = new ArrayList<>();
        List<String> page = names("/p" + PAGES);
        while (!page.isEmpty()) {
            listed.addAll(page);
            for (int i = 0; i < random.nextInt(8); i++) {
                change(random, existing);
                throughout.retainAll(existing);
                ever.addAll(existing);
            }
            page = names("/p" + PAGES + "/" + page.getLast());
        }
        assertThat(listed).doesNotHaveDuplicates().isSorted().containsAll(throughout);
        assertThat(ever).containsAll(listed);
    }

    private void change(RandomGenerator random, Set<String> existing) {
        String name = (random.nextInt(3) == 0 ? "é" : "n") + random.nextInt(300);
        if (existing.remove(name)) {
            service.execute(delete("/p/" + name));
        } else {
            service.execute(createRequest("/p/" + name, 0));
            existing.add(name);
        }
    }

    /// Pages through 24 MB of names, which is fast only if the last page costs no more than the first.
    @Test
    @Tag("long")
    void aMillionChildrenAreListed() {
        assertThat(countPages(1_000_000)).isBetween(100, 120);
    }

    @Test
    void manyChildrenAreListedInPagesOfLimitedSize() {
        assertThat(countPages(100_000)).isBetween(10, 12);
    }

    private int countPages(int children) {
        byte[] none = {};
        TreeBuilder builder = new TreeBuilder();
        builder.addReadOnly("", none, StoredStat.ZERO).addReadOnly("/p", none, StoredStat.ZERO);
        for (int i = 0; i < children; i++) {
            builder.addReadOnly("/p/member-with-number-%07d".formatted(i), none, StoredStat.ZERO);
        }
        service.tree = builder.build(Zxid.ZERO);
        int count = 0;
        int pages = 0;
        List<String> page = names("/p" + PAGES);
        while (!page.isEmpty()) {
            pages++;
            count += page.size();
            int bytes = page.stream()
                    .mapToInt(name -> Integer.BYTES + name.getBytes(StandardCharsets.UTF_8).length)
                    .sum();
            assertThat(bytes).isLessThanOrEqualTo(256 << 10);
            page = names("/p" + PAGES + "/" + page.getLast());
        }
        assertThat(count).isEqualTo(children);
        return pages;
    }
}
