package io.quorate.tree;

import static io.quorate.tree.Trees.load;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SubtreeGrowth;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.Txn;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MemoryCostTest {
    private Tree tree = Tree.initial();

    private long growthBy(Txn txn) {
        long before = tree.memoryBytes();
        tree = Trees.after(tree, txn);
        return tree.memoryBytes() - before;
    }

    private long create(String path, int bytes, List<Acl> acl) {
        return growthBy(new Txn.Create(OpCode.CREATE, path, new byte[bytes], acl, false, -1, 0));
    }

    private static List<Acl> aclOf(String user) {
        return List.of(new Acl(Acl.ALL, new Identity("digest", user.repeat(5000))));
    }

    @Test
    void aLoadedTreeHasTheSizeOfTheTreeThatWasSaved() {
        History history = History.of(1, 400);
        for (int txns = 0; txns <= history.length(); txns += 10) {
            Tree saved = history.after(txns);
            List<ZnodeImage> znodes = Trees.images(saved);
            assertSameSize(load(saved, znodes), saved);
            znodes.sort(Comparator.comparingInt(znode -> znode.path().length()));
            assertSameSize(load(saved, znodes), saved);
        }
    }

    private static void assertSameSize(Tree loaded, Tree saved) {
        assertThat(loaded.memoryBytes()).isEqualTo(saved.memoryBytes());
        assertThat(loaded.persistentBytes()).isEqualTo(saved.persistentBytes());
        assertThat(loaded.recentAcls()).isEqualTo(saved.recentAcls());
    }

    @Test
    void aSharedAclCountsOnceUntilItsLastZnodeIsGone() {
        long empty = tree.memoryBytes();

        // "Aa" and "BB" have the same hash.
        assertThat(create("/a", 0, aclOf("Aa"))).isGreaterThan(10_000);
        assertThat(create("/b", 0, aclOf("BB"))).isGreaterThan(10_000);
        assertThat(create("/c", 0, aclOf("Aa"))).isLessThan(200);
        assertThat(growthBy(new Txn.Delete(OpCode.DELETE, "/a"))).isGreaterThan(-200);
        assertThat(growthBy(new Txn.SetAcl("/c", aclOf("BB"), 1))).isLessThan(-10_000);
        growthBy(new Txn.Delete(OpCode.DELETE, "/b"));
        growthBy(new Txn.Delete(OpCode.DELETE, "/c"));

        assertThat(tree.memoryBytes()).isEqualTo(empty);
    }

    @Test
    void aValueCountsWithThePartOfARegionThatItWastes() {
        assertThat(create("/small", 10_000, Acl.OPEN)).isBetween(10_000L, 10_200L);
        assertThat(create("/half", 530_000, Acl.OPEN)).isBetween(1L << 20, (1L << 20) + 200);
    }

    @Test
    void aDecimalCounterNeverGrows() {
        create("/counter", 1, Acl.OPEN);

        assertThat(growthBy(new Txn.SetData(OpCode.SET_DATA, "/counter", new byte[20], 1)))
                .isZero();
    }

    @Test
    void namesTheSubtreesThatHaveGrownAndNotTheLargest() {
        for (String path : List.of("/old", "/app", "/app/queue", "/app/state", "/jobs")) {
            create(path, 0, Acl.OPEN);
        }
        create("/old/large", 900_000, Acl.OPEN);
        Zxid since = tree.zxid();
        create("/app/state/leader", 100, Acl.OPEN);
        for (int i = 0; i < 50; i++) {
            create("/app/queue/" + i, 2000, Acl.OPEN);
            create("/jobs/" + i, 0, Acl.OPEN);
            create("/jobs/" + i + "/result", 1000, Acl.OPEN);
        }

        List<SubtreeGrowth> grown = GrownSubtrees.of(tree, since);

        assertThat(grown).extracting(SubtreeGrowth::path).containsExactly("/app/queue", "/jobs");
        assertThat(grown).extracting(SubtreeGrowth::znodes).containsExactly(51L, 101L);
        assertThat(GrownSubtrees.of(tree, Zxid.ZERO))
                .extracting(SubtreeGrowth::path)
                .containsExactly("/old");
        assertThat(GrownSubtrees.of(tree, tree.zxid())).isEmpty();
    }
}
