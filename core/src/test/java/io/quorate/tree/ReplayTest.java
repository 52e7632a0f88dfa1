package io.quorate.tree;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.ZnodeImage;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Replays txns on a tree that already includes some or all of their effects. The result must be the same as
/// applying each txn once.
class ReplayTest {
    private static final int LENGTH = 200;

    private static Tree replay(Tree tree, List<History.Step> steps) {
        Tree replayed = tree;
        for (History.Step step : steps) {
            replayed = replayed.apply(step.header(), step.txn()).tree();
        }
        return replayed;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void anyWindowMayBeAppliedAgainOverALaterTree(long seed) {
        History history = History.of(seed, LENGTH);
        Random random = new Random(seed);
        for (int i = 0; i < 300; i++) {
            int from = random.nextInt(LENGTH);
            int later = random.nextInt(from, LENGTH + 1);
            int to = random.nextInt(later, LENGTH + 1);
            Tree replayed = replay(history.after(later), history.steps().subList(from, to));
            History.assertSameTree(replayed, history.after(to));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void replayRepairsASnapshotThatWasWrittenWhileTheTreeChanged(long seed) {
        History history = History.of(seed, LENGTH);
        Random random = new Random(seed);
        for (int i = 0; i < 400; i++) {
            int from = random.nextInt(LENGTH);
            FuzzySnapshot fuzzy = new FuzzySnapshot(history, from, random);
            Tree loaded = fuzzy.write();
            int to = random.nextInt(fuzzy.at, LENGTH + 1);
            History.assertSameTree(replay(loaded, history.steps().subList(from, to)), history.after(to));
        }
    }

    /// Writes a fuzzy snapshot as ZooKeeper does: it picks the zxid, copies the sessions, and then copies one
    /// znode at a time while further txns are applied.
    private static final class FuzzySnapshot {
        private final History history;
        private final Random random;
        private final int pace;
        private final TreeBuilder builder = new TreeBuilder();
        private int at;

        private FuzzySnapshot(History history, int from, Random random) {
            this.history = history;
            this.random = random;
            this.pace = random.nextInt(1, 12);
            this.at = from;
        }

        private Tree write() {
            Zxid named = history.after(at).zxid();
            applyMoreTxns();
            for (Map.Entry<SessionId, Integer> session : history.after(at).sessions()) {
                builder.session(session.getKey(), session.getValue());
            }
            visit("");
            return builder.build(named);
        }

        private void visit(String path) {
            applyMoreTxns();
            Znode znode = history.after(at).find(path.isEmpty() ? "/" : path);
            if (znode == null) {
                return;
            }
            builder.znode(new ZnodeImage(path, znode.data(), znode.storedAcl(), znode.storedStat()));
            for (String name : znode.childNameList()) {
                visit(path + "/" + name);
            }
        }

        private void applyMoreTxns() {
            at = Math.min(history.length(), at + Math.max(0, random.nextInt(-8, pace)));
        }
    }
}
