package io.quorate.simulation.world;

import io.quorate.replica.Effects;
import io.quorate.replica.Event;
import io.quorate.replica.Status;
import io.quorate.replica.roles.Replica;
import io.quorate.tree.Tree;
import org.jspecify.annotations.Nullable;

/// The state machine of a server process.
public interface ServerLogic {
    void start(Event.Tick now, Effects effects);

    /// @param next the next event of the same batch, or null
    void step(Event event, @Nullable Event next, Effects effects);

    long wakeAtNanos();

    Status status();

    Tree tree();

    /// Quorate's replica.
    record QuorateReplica(Replica replica) implements ServerLogic {
        @Override
        public void start(Event.Tick now, Effects effects) {
            replica.start(now, effects);
        }

        @Override
        public void step(Event event, @Nullable Event next, Effects effects) {
            replica.step(event, next, effects);
        }

        @Override
        public long wakeAtNanos() {
            return replica.wakeAtNanos();
        }

        @Override
        public Status status() {
            return replica.status();
        }

        @Override
        public Tree tree() {
            return replica.tree();
        }
    }
}
