package io.quorate.client;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Reads and writes persistent znodes without a lease. For a lock's holder, see {@link Guard}.
///
/// Each read and write goes on through lost connections and expired sessions, for at most the request timeout. No
/// write is applied twice. A {@link RequestException} with `CONNECTION_LOSS` or `REQUEST_TIMEOUT`, or an interrupt,
/// leaves open whether it is applied once.
///
/// Writes may need the permission to read the znode. Missing parents are created with it, persistent and empty.
public final class Znodes {
    private final ZnodeCalls calls;

    Znodes(RecipeCalls calls) {
        this.calls = new ZnodeCalls(calls, null);
    }

    /// The data of a znode, from a server that has caught up with its leader. Empty if there is no such znode. After a
    /// lost connection, it reads again.
    public Optional<ZnodeValue> read(String path) throws InterruptedException {
        return calls.read(path);
    }

    /// The sorted names of the children, read as by {@link #read}. Empty if there is no such znode.
    public List<String> list(String path) throws InterruptedException {
        return calls.list(path);
    }

    /// Creates a znode, unless it exists. Of several callers, only one gets true.
    ///
    /// @return false if it exists
    /// @throws RequestException with `CONNECTION_LOSS` if the reply was lost, and the znode may be from this call.
    ///     Even the same data is no proof: another client may have written it.
    public boolean create(String path, ZnodeValue value) throws InterruptedException {
        return calls.create(path, value);
    }

    /// Replaces the data of a znode, or creates it. After a lost reply, it succeeds if the znode has this data.
    ///
    /// @throws RequestException with `CONNECTION_LOSS` if the reply was lost, and another client may have replaced
    ///     this data since, or no server was reached for longer than the session timeout
    public void set(String path, ZnodeValue value) throws InterruptedException {
        transaction().set(path, value).commit();
    }

    /// Replaces the data of a znode by a function of it, or creates the znode. If another client writes in between,
    /// the function is called again. It runs on this thread; if it throws an exception, nothing is written.
    ///
    /// It retries until it succeeds or the thread is interrupted. The threads of one coordinator take turns.
    ///
    /// The servers compare only versions, so they miss a znode that was deleted and has the same version again.
    ///
    /// @param function gets an empty value if there is no such znode
    /// @return what was written, with its version
    /// @throws RequestException with `CONNECTION_LOSS` if the reply was lost, and the write may have been applied.
    ///     Even the expected data is no proof: two clients that raise a counter write the same.
    public ZnodeValue update(String path, Function<Optional<ZnodeValue>, ZnodeValue> function)
            throws InterruptedException {
        return calls.update(path, function);
    }

    /// Deletes a znode and all below it, in several txns. The request timeout applies only while it makes no progress.
    /// After a lost connection it goes on, unless the znode was deleted and created again.
    ///
    /// @return false if there was no such znode, or another caller has deleted it first
    /// @throws RequestException if an ACL protects a znode, or another client keeps adding children. Some znodes
    ///     may be deleted by then. With `CONNECTION_LOSS` if the znode is gone, but the last reply was lost.
    /// @throws IllegalArgumentException for `/`
    public boolean deleteTree(String path) throws InterruptedException {
        return calls.deleteTree(path);
    }

    /// Begins changes of several znodes that are applied together or not at all.
    public Transaction transaction() {
        return new Transaction(calls);
    }
}
