package io.quorate.client;

import io.quorate.recipe.LockKind;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;

/// A {@link Lock} for code that expects Java's interface. It belongs to a thread, and is reentrant: also through
/// other objects of the same coordinator for the same lock. It has no conditions, and `tryLock` overtakes no waiter.
///
/// A thread that holds the exclusive side of a {@link ReadWriteLock} can also lock the shared side, and keep only that.
/// The other way round it would wait for itself: `lock` and `lockInterruptibly` throw an
/// `IllegalMonitorStateException`, and `tryLock` returns false.
///
/// Unlike a lock within a process, it can be lost. Locking it again then throws a {@link LeaseLostException}, and so
/// does the last {@link #unlock}. Use the {@link #lease} to learn of a loss in time, and to guard writes.
public final class ThreadLock implements java.util.concurrent.locks.Lock {
    record Key(Thread thread, String path, LockKind kind) {}

    record Hold(Lease lease, long count) {}

    private final RecipeCalls calls;
    private final Lock lock;
    private final String path;
    private final LockKind kind;

    ThreadLock(RecipeCalls calls, Lock lock, String path, LockKind kind) {
        this.calls = calls;
        this.lock = lock;
        this.path = path;
        this.kind = kind;
    }

    @Override
    public void lock() {
        if (!reenter()) {
            rejectUpgrade();
            enter(forThisThread().acquireUninterruptibly());
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        RecipeCalls.checkInterrupt();
        if (!reenter()) {
            rejectUpgrade();
            enter(forThisThread().acquire());
        }
    }

    /// As {@link Lock#tryAcquire}, but false if the servers do not answer.
    @Override
    public boolean tryLock() {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return reenter() || tryOnce();
                } catch (InterruptedException ignored) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        RecipeCalls.checkInterrupt();
        if (reenter()) {
            return true;
        }
        if (time <= 0) {
            return tryOnce();
        }
        try {
            enter(forThisThread().acquire(Duration.ofNanos(unit.toNanos(time))));
            return true;
        } catch (TimeoutException ignored) {
            return false;
        }
    }

    /// @throws IllegalMonitorStateException if this thread has not locked it
    /// @throws LeaseLostException if the lock was lost while this thread had it; it is unlocked all the same
    @Override
    public void unlock() {
        Hold hold = hold();
        if (hold.count() > 1) {
            calls.holds.put(key(kind), new Hold(hold.lease(), hold.count() - 1));
            return;
        }
        calls.holds.remove(key(kind));
        hold.lease().close();
        if (hold.lease().loss().isPresent()) {
            throw new LeaseLostException(path + " was lost before it was unlocked");
        }
    }

    /// The lease of this thread. Do not close it: {@link #unlock} does.
    ///
    /// @throws IllegalMonitorStateException if this thread has not locked it
    public Lease lease() {
        return hold().lease();
    }

    /// @throws UnsupportedOperationException always
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a lock across processes has no conditions; watch a znode instead");
    }

    private boolean tryOnce() throws InterruptedException {
        try {
            Optional<Lease> lease = forThisThread().tryAcquire();
            lease.ifPresent(this::enter);
            return lease.isPresent();
        } catch (RequestException e) {
            if (e.is(Failure.REQUEST_TIMEOUT)) {
                return false;
            }
            throw e;
        }
    }

    private Lock forThisThread() {
        Hold writing = kind == LockKind.READ ? calls.holds.get(key(LockKind.WRITE)) : null;
        return writing == null ? lock : lock.beside(writing.lease());
    }

    private void rejectUpgrade() {
        Hold reading = kind == LockKind.WRITE ? calls.holds.get(key(LockKind.READ)) : null;
        if (reading != null && reading.lease().isValid()) {
            throw new IllegalMonitorStateException(
                    "this thread holds the shared lock of " + path + "; unlock it before you take the exclusive one");
        }
    }

    private void enter(Lease lease) {
        calls.holds.put(key(kind), new Hold(lease, 1));
    }

    private boolean reenter() {
        Hold hold = calls.holds.get(key(kind));
        if (hold == null) {
            return false;
        }
        if (!hold.lease().isValid()) {
            throw new LeaseLostException(path + " was lost; unlock it before you lock it again");
        }
        calls.holds.put(key(kind), new Hold(hold.lease(), hold.count() + 1));
        return true;
    }

    private Hold hold() {
        Hold hold = calls.holds.get(key(kind));
        if (hold == null) {
            throw new IllegalMonitorStateException("this thread has not locked " + path);
        }
        return hold;
    }

    private Key key(LockKind side) {
        return new Key(Thread.currentThread(), path, side);
    }
}
