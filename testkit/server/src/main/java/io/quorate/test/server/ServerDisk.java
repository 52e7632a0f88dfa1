package io.quorate.test.server;

import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.runtime.configuration.ServerConfig;
import java.util.List;
import java.util.function.Consumer;

/// What a server finds again when it is restarted.
interface ServerDisk {
    /// For a process that starts.
    Recovered open(ServerConfig config);

    /// Does all of it now, in order, and tells what has become durable.
    void carryOut(List<Effect.StorageOrder> orders, Consumer<Event> done);

    /// The process has ended, or did not start.
    void close();
}
