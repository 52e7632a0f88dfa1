package io.quorate.simulation.recipe;

import io.quorate.model.SessionId;
import io.quorate.recipe.Contender;
import io.quorate.recipe.LockKind;
import io.quorate.recipe.LockSpec;
import org.jspecify.annotations.Nullable;

/// One attempt to get a lock, and the lease that may follow, as the application knows it.
final class Attempt {
    final RecipeClient client;
    final LockSpec lock;
    final Contender contender;

    /// For a downgrade, the lease of the write lock.
    final @Nullable Attempt writer;

    /// The last committed txn when the attempt began.
    long beginZxid;

    /// The session in which the attempt began.
    final SessionId firstSession;

    /// The session of the lease.
    SessionId session = SessionId.NONE;

    /// Zero until the lease is granted.
    long token;

    /// Of the znode of the lease.
    long czxid;

    // By the clock of the process.
    long grantedNanos;
    long validUntilNanos;

    /// Whether the application has released the lock or given up.
    boolean left;

    /// Whether a lease that excludes this one was granted later.
    boolean succeeded;

    /// The number of guarded writes that were committed.
    int writes;

    /// Those of its client when the last guarded write was committed.
    int lostRepliesAtWrite;

    private final String name;

    Attempt(String name, RecipeClient client, LockSpec lock, boolean waits, @Nullable Attempt writer) {
        this.writer = writer;
        this.name = name;
        this.client = client;
        this.lock = lock;
        firstSession = client.sessionId();
        contender =
                writer == null ? client.recipes.contend(lock, waits) : client.recipes.downgrade(writer.contender, lock);
    }

    void leave() {
        left = true;
        var _ = contender.leave();
    }

    boolean isShared() {
        return lock.kind() == LockKind.READ || lock.kind() == LockKind.PERMIT;
    }

    boolean excludes(Attempt other) {
        return lock.path().equals(other.lock.path()) && !(isShared() && other.isShared()) && other.writer != this;
    }

    /// Whether the application has a lease and was not told of its end.
    boolean holds() {
        return token != 0 && client.process.isAlive() && !contender.end().isDone();
    }

    /// What `isValid` would return. Asking the contender could end the lease, and hide that nothing else does.
    boolean isValid() {
        return holds() && overdueNanos() < 0;
    }

    boolean waitsFor(RecipeClient by, String path) {
        return client == by && lock.path().equals(path) && token == 0 && !left;
    }

    void endBy(long nanos) {
        if (validUntilNanos - nanos > 0) {
            validUntilNanos = nanos;
        }
    }

    long overdueNanos() {
        return client.process.nanoTime() - validUntilNanos;
    }

    @Override
    public String toString() {
        return name;
    }
}
