package io.quorate.client;

import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import io.quorate.recipe.Recipe;
import io.quorate.recipe.Recipes;
import io.quorate.recipe.TreeDeletion;
import io.quorate.recipe.ZnodeWrite.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads and writes persistent znodes without a lease. For a lock's holder, see {@link Guard}.
///
/// Each read and write goes on through lost connections and expired sessions, for at most the request timeout. No
/// write is applied twice. A {@link RequestException} with `CONNECTION_LOSS` or `REQUEST_TIMEOUT`, or an interrupt,
/// leaves open whether it is applied once.
///
/// Writes need the permission to read the znode. Missing parents are created with it, persistent and empty.
public final class Znodes {
    private final RecipeCalls calls;

    Znodes(RecipeCalls calls) {
        this.calls = calls;
    }

    /// The data of a znode, from a server that has caught up with its leader. Empty if there is no such znode. After a
    /// lost connection, it reads again.
    public Optional<ZnodeValue> read(String path) throws InterruptedException {
        return readData(calls.outward(path)).map(Znodes::value);
    }

    /// The sorted names of the children, read as by {@link #read}. Empty if there is no such znode.
    public List<String> list(String path) throws InterruptedException {
        String znode = calls.outward(path);
        return run(recipes -> recipes.read(znode, true), znode).stream()
                .flatMap(found -> ((Response.Names) found).names().stream())
                .sorted()
                .collect(Collectors.toUnmodifiableList());
    }

    /// Creates a znode, unless it exists.
    ///
    /// After a lost reply, a znode with this data counts as created by this call. So if only one caller may
    /// succeed, give each its own data.
    ///
    /// @return false if it exists
    /// @throws RequestException with `CONNECTION_LOSS` if the reply was lost, and another client may have changed
    ///     or deleted the znode since
    public boolean create(String path, ZnodeValue value) throws InterruptedException {
        String znode = calls.outward(path);
        return readData(znode).isEmpty() && write(znode, null, value) != Outcome.CONFLICT;
    }

    /// Replaces the data of a znode, or creates it. After a lost reply, it succeeds if the znode has this data.
    ///
    /// @throws RequestException with `CONNECTION_LOSS` if the reply was lost, and another client may have replaced
    ///     this data since
    public void set(String path, ZnodeValue value) throws InterruptedException {
        change(path, ignored -> value, true);
    }

    /// Replaces the data of a znode by a function of it, or creates the znode. If another client writes in between,
    /// the function is called again. It runs on this thread; if it throws an exception, nothing is written.
    ///
    /// The servers compare only versions, so they miss a znode that was deleted and has the same version again.
    ///
    /// @param function gets an empty value if there is no such znode
    /// @return what was written, with its version
    /// @throws RequestException with `CONNECTION_LOSS` if the reply was lost, and the write may have been applied.
    ///     Even the expected data is no proof: two clients that raise a counter write the same. With
    ///     `BAD_VERSION` if conflicts last for the request timeout.
    public ZnodeValue update(String path, Function<Optional<ZnodeValue>, ZnodeValue> function)
            throws InterruptedException {
        return change(path, Objects.requireNonNull(function, "function"), false);
    }

    /// Deletes a znode and all below it, in several txns. The request timeout applies only while it makes no progress.
    /// After a lost connection it goes on, unless the znode was deleted and created again.
    ///
    /// @return false if there was no such znode
    /// @throws RequestException if an ACL protects a znode, or another client keeps adding children. Some znodes
    ///     may be deleted by then.
    /// @throws IllegalArgumentException for `/`
    public boolean deleteTree(String path) throws InterruptedException {
        if (path.equals("/")) {
            throw new IllegalArgumentException("/ cannot be deleted; name a znode below it");
        }
        String znode = calls.outward(path);
        TreeDeletion deletion = calls.start(recipes -> recipes.deleteTree(znode));
        long before = -1;
        long deleted = 0;
        while (deleted > before
                && !calls.isDoneWithin(deletion.result(), deletion::cancel, calls.requestTimeoutNanos())) {
            before = deleted;
            deleted = calls.runner.call(ignored -> deletion.deleted());
        }
        return calls.await(deletion, znode, 0);
    }

    private ZnodeValue change(String path, Function<Optional<ZnodeValue>, ZnodeValue> function, boolean acceptsSameData)
            throws InterruptedException {
        String znode = calls.outward(path);
        long deadlineNanos = System.nanoTime() + calls.requestTimeoutNanos();
        while (true) {
            Optional<Response.Data> found = readData(znode);
            Stat stat = found.map(Response.Data::stat).orElse(null);
            ZnodeValue next = Objects.requireNonNull(function.apply(found.map(Znodes::value)), "the new value");
            Outcome outcome = write(znode, stat, next);
            if (outcome == Outcome.SAME_DATA && !acceptsSameData) {
                throw inDoubt(znode, "the znode has the new data, from this call or another");
            }
            if (outcome != Outcome.CONFLICT) {
                return new ZnodeValue(next.bytes(), stat == null ? 0 : stat.version() + 1);
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                throw RequestException.of(
                        Failure.BAD_VERSION, path, "other writes came first until the request timeout; try again");
            }
        }
    }

    private Optional<Response.Data> readData(String znode) throws InterruptedException {
        return run(recipes -> recipes.read(znode, false), znode).map(Response.Data.class::cast);
    }

    private Outcome write(String znode, @Nullable Stat expected, ZnodeValue value) throws InterruptedException {
        byte[] data = value.bytes();
        Outcome outcome = run(recipes -> recipes.write(znode, expected, data), znode);
        if (outcome == Outcome.UNKNOWN) {
            throw inDoubt(znode, "later changes hide whether the write was applied");
        }
        return outcome;
    }

    private <T> T run(Function<Recipes, Recipe<T>> recipe, String znode) throws InterruptedException {
        return calls.await(calls.start(recipe), znode);
    }

    private RequestException inDoubt(String znode, String finding) {
        return RequestException.of(Failure.CONNECTION_LOSS, calls.inward(znode), "the reply was lost, and " + finding);
    }

    private static ZnodeValue value(Response.Data found) {
        return new ZnodeValue(found.data(), found.stat().version());
    }
}
