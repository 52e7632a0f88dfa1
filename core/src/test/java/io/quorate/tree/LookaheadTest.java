package io.quorate.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.ZnodeImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Batched lookups must give the same results as single ones.
class LookaheadTest {
    private static final String[] NAMES = {"a", "aa", "znode-", "znode-1", "znode-10", "znode-100", "水", "水€"};

    private static Tree tree(Iterable<String> paths) {
        TreeBuilder builder = new TreeBuilder();
        builder.znode(new ZnodeImage("", new byte[0], null, StoredStat.ZERO));
        for (String path : paths) {
            // Some are packed and some are not.
            builder.znode(new ZnodeImage(
                    path, path.getBytes(UTF_8), path.length() % 3 == 0 ? null : Acl.OPEN, StoredStat.ZERO));
        }
        return builder.build(new Zxid(1));
    }

    private static String name(Random random, int range) {
        return NAMES[random.nextInt(NAMES.length)] + random.nextInt(range);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 40, 5_000})
    void batchedLookupsMatchSingleLookups(int range) {
        Random random = new Random(range);
        TreeSet<String> paths = new TreeSet<>();
        for (int i = 0; i < 20_000; i++) {
            String path = "";
            for (int depth = random.nextInt(4); depth >= 0; depth--) {
                path += "/" + name(random, depth == 0 ? range : 3);
                paths.add(path);
            }
        }
        Tree tree = tree(paths);
        List<String> known = new ArrayList<>(paths);
        for (int round = 0; round < 200; round++) {
            List<String> asked = new ArrayList<>();
            for (int i = random.nextInt(60); i >= 0; i--) {
                String one = known.get(random.nextInt(known.size()));
                asked.add(random.nextInt(4) > 0 ? one : one + (random.nextBoolean() ? "/" : "") + name(random, range));
            }
            Tree other = tree.withZxid(tree.zxid());
            other.lookAhead(asked);
            for (String path : asked) {
                Znode alone = tree.find(path);
                Znode together = other.find(path);
                assertThat(together == null ? null : together.packed())
                        .as(path)
                        .isSameAs(alone == null ? null : alone.packed());
            }
        }
    }

    @Test
    void malformedPathsAreNotFound() {
        Tree tree = tree(List.of("/a", "/a/b"));
        List<String> asked = List.of("", "/", "//", "a", "/a/", "/a//b", "/a/b", "/a/b/", "/a/b/c");

        tree.lookAhead(asked);

        assertThat(asked).filteredOn(path -> tree.find(path) != null).containsExactly("/", "/a/b");
    }

    @Test
    void unexpectedPathsAreStillFound() {
        Tree tree = tree(List.of("/a", "/b", "/c"));

        tree.lookAhead(List.of("/a", "/b"));

        assertThat(List.of("/c", "/b", "/a", "/a", "/d"))
                .extracting(path -> tree.find(path) != null)
                .containsExactly(true, true, true, true, false);
    }

    /// A new tree must not use the prefetched znodes of the previous one.
    @Test
    void aChangeIsSeen() {
        Tree tree = Tree.initial();
        String path = "/zookeeper/config";
        tree.lookAhead(List.of(path));

        Tree changed = tree.withConfig("other", 1, 1);

        assertThat(changed.find(path)).isNotNull().extracting(Znode::data).isEqualTo("other".getBytes(UTF_8));
    }
}
