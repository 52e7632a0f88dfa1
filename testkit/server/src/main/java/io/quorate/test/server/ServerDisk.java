package io.quorate.test.server;

import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.runtime.configuration.ServerConfig;
import java.util.List;
import java.util.function.Consumer;

/// The storage of one server, which survives restarts.
interface ServerDisk {
    /// Opens the storage and recovers the state when the server starts.
    Recovered open(ServerConfig config);

    /// Executes the commands synchronously and in order, and passes their completion events to `done`.
    void execute(List<Effect.StorageCommand> commands, Consumer<Event> done);

    /// Called when the server has stopped or has failed to start.
    void close();
}
