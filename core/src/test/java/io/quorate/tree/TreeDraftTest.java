package io.quorate.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Acl;
import io.quorate.model.Invariant;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the trees of a draft with those of txns that copy every page.
class TreeDraftTest {
    private record Pair(Tree drafted, Tree copied) {}

    private final TreeDraft draft = new TreeDraft();
    private final Pair initial = new Pair(Tree.initial(), Tree.initial());

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void everyTreeKeepsItsContentUnderAllKindsOfTxns(int seed) {
        History history = History.of(seed, 200);
        Random random = new Random(seed);
        List<Pair> pairs = new ArrayList<>(List.of(new Pair(Tree.initial(), history.after(0))));
        for (History.Step step : history.steps()) {
            pairs.add(apply(pairs.getLast(), step.header(), step.txn()));
            if (random.nextInt(20) == 0) {
                pairs.get(random.nextInt(pairs.size())).drafted().seal();
            }
        }
        Collections.shuffle(pairs, random);
        pairs.forEach(pair -> History.assertSameTree(pair.drafted().seal(), pair.copied()));
    }

    /// The parents grow to several levels of pages and shrink again. Txns hit existing and missing znodes alike.
    @ParameterizedTest
    @ValueSource(ints = {3, 40, 3000})
    void sealedTreesNeverChangeWhilePagesSplitAndMerge(int txnsPerSeal) {
        Random random = new Random(txnsPerSeal);
        Pair pair = initial;
        for (String parent : List.of("/a", "/a/ä", "/a/ä/b", "/ab")) {
            pair = apply(pair, create(parent));
        }
        List<Pair> kept = new ArrayList<>();
        int steps = 9000;
        for (int step = 0; step < steps; step++) {
            String path = randomPath(random);
            int kind = random.nextInt(10);
            Txn txn = kind < 3 ? setData(path, step) : kind < (step < steps / 2 ? 9 : 4) ? create(path) : delete(path);
            Pair before = pair;
            assertSameZnode(
                    draft.open(before.drafted()).findForUpdate(path),
                    before.copied().find(path));
            pair = apply(before, txn);
            if (random.nextInt(300) == 0) {
                // As after a refused write: the txn is dropped, and the next one continues from the tree before it.
                pair = before;
            }
            boolean isSealed = random.nextInt(txnsPerSeal) == 0;
            if (isSealed) {
                draft.seal();
            }
            if (random.nextInt(isSealed ? 1 + 600 / txnsPerSeal : 1000) == 0) {
                kept.add(pair);
            }
        }
        kept.add(pair);
        for (Pair each : kept) {
            assertThat(each.drafted().seal().contentEquals(each.copied())).isTrue();
        }
        History.assertSameTree(pair.drafted(), pair.copied());
        BTreeShape.check(Objects.requireNonNull(pair.drafted().find("/ab")).children());
    }

    private static String randomPath(Random random) {
        return switch (random.nextInt(6)) {
            case 0 -> "/a/" + random.nextInt(20);
            case 1 -> "/a/ä/b/" + random.nextInt(100);
            case 2 -> "/a/" + random.nextInt(20) + "/" + random.nextInt(3);
            default -> "/ab/znode-" + random.nextInt(4000);
        };
    }

    private static void assertSameZnode(@Nullable Znode znode, @Nullable Znode expected) {
        assertThat(znode == null ? null : znode.stat()).isEqualTo(expected == null ? null : expected.stat());
    }

    @Test
    void txnsShareTheirPagesUntilTheDraftIsSealed() {
        Pair pair = apply(initial, create("/a"));
        pair = apply(apply(pair, create("/a/b")), setData("/a/b", 1));
        Znode root = pair.drafted().root();
        pair = apply(pair, setData("/a/b", 2));
        assertThat(pair.drafted().root()).isSameAs(root);
        draft.seal();
        assertThat(apply(pair, setData("/a/b", 3)).drafted().root()).isNotSameAs(root);
    }

    @Test
    void supersededTreeShowsItsOwnState() {
        Pair created = apply(initial, create("/a"));
        Pair first = apply(created, setData("/a", 1));
        Pair second = apply(first, setData("/a", 2));
        Pair deleted = apply(second, delete("/a"));
        assertThat(Objects.requireNonNull(first.drafted().find("/a")).version()).isEqualTo(1);
        assertThat(Objects.requireNonNull(second.drafted().find("/a")).version())
                .isEqualTo(2);
        assertThat(deleted.drafted().find("/a")).isNull();
    }

    /// The leader applies the members of a multi while it checks them, and then asks for the same tree again.
    @Test
    void cachedOutcomeOfAMultiSurvivesReopening() {
        Tree tree = Tree.initial();
        TxnHeader header = header(tree);
        Txn.Multi multi = new Txn.Multi(List.of(create("/a")));
        Tree opened = draft.open(tree);
        Applied member = opened.apply(header, multi.txns().getFirst());
        opened.cacheOutcome(header, multi, List.of(member));
        assertThat(draft.open(tree).apply(header, multi).tree()).isSameAs(member.tree());
    }

    @Test
    void onlyASealedTreeCanBeWalked() {
        Pair superseded = apply(initial, create("/a"));
        Pair newest = apply(superseded, create("/b"));
        for (Pair pair : List.of(superseded, newest)) {
            assertThatThrownBy(pair.drafted()::znodeViews)
                    .isInstanceOf(Invariant.ViolationException.class)
                    .hasMessageContaining("must be sealed");
            History.assertSameTree(pair.drafted().seal(), pair.copied());
        }
    }

    private Pair apply(Pair before, Txn txn) {
        return apply(before, header(before.copied()), txn);
    }

    private Pair apply(Pair before, TxnHeader header, Txn txn) {
        Applied drafted = draft.open(before.drafted()).apply(header, txn);
        Applied copied = before.copied().apply(header, txn);
        assertThat(drafted.result()).isEqualTo(copied.result());
        assertThat(drafted.changes()).isEqualTo(copied.changes());
        return new Pair(drafted.tree(), copied.tree());
    }

    private static TxnHeader header(Tree before) {
        Zxid zxid = before.zxid().next();
        return new TxnHeader(new SessionId(1), 0, zxid, zxid.value());
    }

    private static Txn create(String path) {
        return new Txn.Create(OpCode.CREATE2, path, new byte[3], Acl.OPEN, false, -1, 0);
    }

    private static Txn setData(String path, int version) {
        return new Txn.SetData(OpCode.SET_DATA, path, new byte[version % 5], version);
    }

    private static Txn delete(String path) {
        return new Txn.Delete(OpCode.DELETE, path);
    }
}
