package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A server of another make, as far as its machine is concerned: what stays when a process ends,
/// and how one begins. What is carried out is durable at once.
public interface Foreign {
    /// A process begins.
    ///
    /// @param config what its file says of the ensemble
    ServerLogic boot(EnsembleConfig config);

    /// What a process would find that began now.
    Recovered recovered();

    /// @return false if the disk failed and the process has to end
    boolean carryOut(List<? extends Effect.StorageOrder> orders, Consumer<Event> done);

    /// @return false if the disk failed and the process has to end
    boolean writeSnapshot(Tree tree);

    /// From now on the disk takes nothing, or everything again.
    void setFailing(boolean fails);

    void wipe();

    /// Before anything runs: it has this past.
    void begin(Tree past);

    /// Knows which servers are of another make.
    interface Settlement {
        /// All servers are the product's.
        Settlement NONE = (_, _) -> null;

        /// Null if the server is the product's.
        @Nullable
        Foreign at(ServerId id, Setting setting);
    }
}
