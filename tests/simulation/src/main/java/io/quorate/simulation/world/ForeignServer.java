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

/// A server that is not Quorate, as its machine sees it: persistent state and a way to start a process. Storage
/// commands are durable as soon as they are executed.
public interface ForeignServer {
    /// Starts a process.
    ///
    /// @param config the ensemble as listed in the server's configuration file
    ServerLogic boot(EnsembleConfig config);

    /// The state that a process would recover if it started now.
    Recovered recovered();

    /// @return false if the disk failed and the process must exit
    boolean execute(List<? extends Effect.StorageCommand> orders, Consumer<Event> done);

    /// @return false if the disk failed and the process must exit
    boolean writeSnapshot(Tree tree);

    /// Makes all writes fail, or succeed again.
    void setFailing(boolean fails);

    void wipe();

    /// Sets the initial state on disk, before the first start.
    void setInitialState(Tree tree);

    /// Decides which servers are not Quorate.
    interface Factory {

        /// Returns null for a Quorate server.
        @Nullable
        ForeignServer at(ServerId id, EnsembleSettings setting);
    }
}
