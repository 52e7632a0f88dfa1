package io.quorate.simulation.checker;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.snapshot.SnapshotDecoder;
import io.quorate.protocol.snapshot.SnapshotEncoder;
import io.quorate.protocol.snapshot.SnapshotEncoder.Sections;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// I-REPLAY-IDEMPOTENT: loading an exact or fuzzy snapshot and replaying the log, from the snapshot's zxid or
/// earlier, gives the same state as the log alone.
///
/// Checked on samples: a server's tree is kept until a few more txns are committed.
final class ReplayChecker implements SimulationListener {
    /// The number of tree changes between two samples. Taking a snapshot also starts a sample.
    private static final int SAMPLE_INTERVAL = 256;

    private static final int MAX_TXNS_AFTER = 40;
    private static final int MAX_TXNS_REAPPLIED = 20;

    /// @param index the number of txns in the tree
    /// @param endIndex the number of committed txns at which the sample is checked
    private record Sample(Tree tree, int index, int endIndex) {}

    private final ReferenceStates states;
    private final RoleTracker roles;
    private final RandomGenerator random;
    private @Nullable Sample sample;
    private @Nullable Tree last;
    private long treeChanges;
    private long replayCount;

    ReplayChecker(ReferenceStates states, RoleTracker roles, RandomGenerator random) {
        this.states = states;
        this.roles = roles;
        this.random = random;
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        Sample waiting = sample;
        if (waiting != null) {
            if (states.count() >= waiting.endIndex()) {
                sample = null;
                replay(waiting);
            }
            return;
        }
        if (!roles.now(server.id()).broadcasting()) {
            return;
        }
        Tree tree = server.tree();
        boolean moved = tree != last && ++treeChanges % SAMPLE_INTERVAL == 0;
        last = tree;
        if (moved || effects.stream().anyMatch(Effect.TakeSnapshot.class::isInstance)) {
            int index = states.countUpTo(tree.zxid());
            sample = new Sample(tree, index, index + random.nextInt(MAX_TXNS_AFTER));
        }
    }

    @Override
    public void ended(Iterable<? extends ServerView> servers) {
        if (sample != null) {
            replay(new Sample(sample.tree(), sample.index(), Math.min(states.count(), sample.endIndex())));
        }
    }

    /// How many snapshots have been loaded and replayed.
    long replayCount() {
        return replayCount;
    }

    private void replay(Sample moment) {
        List<Tree> trees = new ArrayList<>();
        trees.add(moment.tree());
        for (int i = moment.index(); i < moment.endIndex(); i++) {
            trees.add(after(trees.getLast(), states.txn(i)));
        }
        replay("an exact snapshot", moment.tree(), moment);
        replay("a fuzzy snapshot", new FuzzySnapshot(trees, random), moment);
    }

    private void replay(String what, SnapshotSource source, Sample moment) {
        int from = Math.max(0, moment.index() - random.nextInt(MAX_TXNS_REAPPLIED));
        Tree tree = copy(source);
        for (int i = from; i < moment.endIndex(); i++) {
            tree = after(tree, states.txn(i));
        }
        replayCount++;
        Zxid end = moment.endIndex() == 0
                ? Zxid.ZERO
                : states.txn(moment.endIndex() - 1).zxid();
        State expected = states.committedAt(end);
        String difference = tree.zxid().equals(end)
                ? TreeComparison.difference(tree, expected)
                : "it is at %s".formatted(tree.zxid());
        if (difference != null) {
            throw Guarantee.I_REPLAY_IDEMPOTENT.violation(
                    "%s at %s is wrong after replaying %d txns up to %s: %s",
                    what, source.zxid(), moment.endIndex() - from, end, difference);
        }
    }

    private static Tree after(Tree tree, LoggedTxn txn) {
        return tree.apply(txn.header(), txn.txn()).tree();
    }

    private static Tree copy(SnapshotSource source) {
        TreeBuilder builder = new TreeBuilder();
        SnapshotDecoder decoder = SnapshotDecoder.forFile(builder, JuteReader.MAX_BUFFER_BYTES);
        SnapshotEncoder encoder = SnapshotEncoder.forFile(source, Sections.ALL);
        try {
            while (encoder.hasNext()) {
                byte[] chunk = encoder.next();
                decoder.feed(chunk, 0, chunk.length);
            }
            if (!decoder.isComplete()) {
                throw new MalformedException("the snapshot is incomplete");
            }
            return builder.build(source.zxid());
        } catch (MalformedException e) {
            throw Guarantee.I_REPLAY_IDEMPOTENT.violation("the snapshot at %s cannot be read: %s", source.zxid(), e);
        }
    }
}
