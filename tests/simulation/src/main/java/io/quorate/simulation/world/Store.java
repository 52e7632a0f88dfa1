package io.quorate.simulation.world;

import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.tree.Tree;
import java.util.List;
import java.util.function.Consumer;

/// The persistent storage of a process.
interface Store {
    void execute(List<? extends Effect.StorageCommand> orders);

    /// @return whether the snapshot was written
    boolean writeSnapshot(Tree tree);

    void purge(int retained);

    /// Quorate's storage, on a disk that can fail in any operation.
    record QuorateStore(DataDirectory directory, StorageWork work) implements Store {
        @Override
        public void execute(List<? extends Effect.StorageCommand> orders) {
            work.execute(orders);
        }

        @Override
        public boolean writeSnapshot(Tree tree) {
            return directory.writeSnapshot(tree);
        }

        @Override
        public void purge(int retained) {
            directory.purge(retained);
        }
    }

    /// The storage of a ZooKeeper model.
    record ForeignStore(ForeignServer foreign, Machine machine, Consumer<Tree> snapshots, Consumer<Event> done)
            implements Store {
        @Override
        public void execute(List<? extends Effect.StorageCommand> orders) {
            if (!foreign.execute(orders, done)) {
                machine.kill("its disk failed");
                return;
            }
            for (Effect.StorageCommand order : orders) {
                if (order instanceof Effect.TakeSnapshot(Tree tree)) {
                    snapshots.accept(tree);
                }
            }
        }

        @Override
        public boolean writeSnapshot(Tree tree) {
            boolean written = foreign.writeSnapshot(tree);
            if (!written) {
                machine.kill("its disk failed");
            }
            return written;
        }

        @Override
        public void purge(int retained) {
            // The model keeps only a few snapshots anyway.
        }
    }
}
