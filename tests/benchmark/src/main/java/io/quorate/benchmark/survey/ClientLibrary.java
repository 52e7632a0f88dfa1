package io.quorate.benchmark.survey;

import io.quorate.benchmark.recipes.CuratorClient;
import io.quorate.benchmark.recipes.QuorateClient;
import io.quorate.benchmark.recipes.RecipeClient;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// The calls that both client libraries have, as `docs/from-curator.md` pairs them. Each blocks until it is done.
interface ClientLibrary {
    /// The recipes that a thread holds and releases. Curator's `LeaderSelector` is a `LOCK`.
    enum Exclusion {
        LOCK,
        READ_LOCK,
        WRITE_LOCK,
        SEMAPHORE,
        ELECTION;

        static final int PERMITS = 3;

        int maxHolders() {
            return switch (this) {
                case READ_LOCK -> Integer.MAX_VALUE;
                case SEMAPHORE -> PERMITS;
                default -> 1;
            };
        }
    }

    /// The caller closes {@link #recipes}.
    static ClientLibrary connect(Target target) throws Exception {
        String server = target.connectString();
        return switch (target.product()) {
            case Product.Quorate _ ->
                new QuorateLibrary(
                        QuorateClient.connect(server, target.clients().keys()));
            case Product.ZooKeeper _ ->
                new CuratorLibrary(
                        CuratorClient.connect(server, target.clients().keys()));
        };
    }

    RecipeClient recipes();

    byte[] get(String path) throws Exception;

    List<String> children(String path) throws Exception;

    void create(String path, byte[] data) throws Exception;

    void set(String path, byte[] data) throws Exception;

    /// In one transaction.
    void setAll(List<String> paths, byte[] data) throws Exception;

    /// Changes the data with a check of its version, and returns the new data.
    byte[] update(String path, UnaryOperator<byte[]> change) throws Exception;

    void deleteTree(String path) throws Exception;

    /// A loaded view.
    ///
    /// @param size the number of znodes that it had at first
    record Cache(int size, AutoCloseable view) {}

    /// @param changed gets the new data of a znode, and may also get the present data
    Cache watchZnode(String path, Consumer<byte[]> changed) throws Exception;

    /// @param changed see {@link #watchZnode}; for the znode `observed`
    Cache watchTree(String path, String observed, Consumer<byte[]> changed) throws Exception;

    /// Runs the section while it holds the recipe.
    void hold(Exclusion recipe, String path, Runnable section) throws Exception;

    /// The ids of an election's candidates.
    List<String> candidates(String path) throws Exception;
}
