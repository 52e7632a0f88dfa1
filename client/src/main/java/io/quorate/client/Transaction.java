package io.quorate.client;

import io.quorate.recipe.TransactionStep;
import io.quorate.recipe.TransactionStep.Kind;
import java.util.ArrayList;
import java.util.List;

/// Changes of several znodes that are applied together or not at all, in the order in which you add them. Get one from
/// {@link Znodes#transaction} or {@link Guard#transaction}. Not thread-safe.
///
/// ```java
/// lease.guard().transaction().set("/report", report).delete("/draft").commit();
/// ```
///
/// Missing parents are created in the same txn, persistent and empty, so create a parent before its children.
/// The servers limit all paths and data together to
/// about 1 MB.
public final class Transaction {
    private static final byte[] NO_DATA = new byte[0];

    private final ZnodeCalls calls;
    private final List<TransactionStep> changes = new ArrayList<>();

    Transaction(ZnodeCalls calls) {
        this.calls = calls;
    }

    /// Creates a znode, which must not exist.
    public Transaction create(String path, ZnodeValue value) {
        return add(Kind.CREATE, path, value.sharedBytes(), Client.ANY_VERSION);
    }

    /// Replaces the data of a znode, or creates it.
    public Transaction set(String path, ZnodeValue value) {
        return add(Kind.SET, path, value.sharedBytes(), Client.ANY_VERSION);
    }

    /// Replaces the data of a znode, which must have this {@linkplain ZnodeValue#version version}.
    public Transaction set(String path, ZnodeValue value, int version) {
        return add(Kind.SET, path, value.sharedBytes(), checked(version));
    }

    /// Deletes a znode, which must exist and have no children.
    public Transaction delete(String path) {
        return add(Kind.DELETE, path, NO_DATA, Client.ANY_VERSION);
    }

    /// Deletes a znode, which must have this version and no children.
    public Transaction delete(String path, int version) {
        return add(Kind.DELETE, path, NO_DATA, checked(version));
    }

    /// Requires that a znode has this version, and does not change it.
    public Transaction check(String path, int version) {
        return add(Kind.CHECK, path, NO_DATA, checked(version));
    }

    /// Applies the changes; each call does so at most once. If a transaction has only `set` without a version,
    /// it also succeeds after a lost reply if all znodes have its data.
    ///
    /// @throws RequestException with the path of the first change that is rejected, such as with `NODE_EXISTS`,
    ///     `NO_NODE` or `BAD_VERSION`; nothing is applied then. With `CONNECTION_LOSS` or `REQUEST_TIMEOUT`, the
    ///     changes may have been applied.
    public void commit() throws InterruptedException {
        if (!changes.isEmpty()) {
            calls.commit(changes);
        }
    }

    private Transaction add(Kind kind, String path, byte[] data, int version) {
        changes.add(new TransactionStep(kind, calls.outward(path), data, version));
        return this;
    }

    /// The servers would take -1, the version of a value that was never read, for any version.
    private static int checked(int version) {
        if (version == Client.ANY_VERSION) {
            throw new IllegalArgumentException(
                    "-1 is no version of a znode; take the version of a value that was read");
        }
        return version;
    }
}
