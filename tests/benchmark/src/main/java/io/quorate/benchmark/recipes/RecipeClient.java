package io.quorate.benchmark.recipes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/// One session of a client library.
public interface RecipeClient extends AutoCloseable {
    Duration SESSION_TIMEOUT = Duration.ofSeconds(30);

    /// The path of the lock.
    String LOCK = "/locks/report";

    /// The path of the registry.
    String REGISTRY = "/services";

    /// The only service in the registry.
    String SERVICE = "orders";

    record Instance(String id, String address, int port) {}

    @FunctionalInterface
    interface Connector {
        /// Blocks until the session is established.
        ///
        /// @param number distributes the clients evenly over the servers
        RecipeClient connect(int number) throws Exception;

        default List<RecipeClient> connectMany(int count) throws Exception {
            var clients = new ArrayList<RecipeClient>();
            for (int number = 0; number < count; number++) {
                clients.add(connect(number));
            }
            return clients;
        }
    }

    @FunctionalInterface
    interface Mutex {
        /// Acquires the lock, runs the section, and releases the lock. The section gets a token, which must rise from
        /// holder to holder.
        void hold(LongConsumer section) throws Exception;
    }

    /// Each thread takes its own object: Curator wakes all threads that share one.
    Mutex lock(String path);

    /// Registers an instance until the result or this client is closed.
    AutoCloseable register(Instance instance) throws Exception;

    /// Watches the service until this client is closed.
    ///
    /// @param changed is called after the view has changed
    /// @return the instances that the consumer knows at the time of a call, without a request
    Supplier<List<Instance>> watch(Runnable changed) throws Exception;

    @Override
    void close();
}
