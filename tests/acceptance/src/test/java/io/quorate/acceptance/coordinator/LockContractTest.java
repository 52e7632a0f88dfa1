package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.client.ReadWriteLock;
import io.quorate.harness.Eventually;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The same tests for the JDK's locks and for `asJavaLock()`.
@MethodSource("flavorsOfProfile")
@SuppressWarnings("LockNotBeforeTry") // the order of the calls is what is tested
final class LockContractTest extends OnBothServers {
    enum Subject {
        JDK_MUTEX,
        JDK_READ_WRITE,
        OUR_MUTEX,
        OUR_READ_WRITE
    }

    /// For a mutex, both are the same.
    private record Sides(Lock write, Lock read) {}

    private Sides open(Subject subject) throws InterruptedException {
        return switch (subject) {
            case JDK_MUTEX, OUR_MUTEX -> {
                Lock lock = subject == Subject.JDK_MUTEX
                        ? new ReentrantLock()
                        : connect().lock(path).asJavaLock();
                yield new Sides(lock, lock);
            }
            case JDK_READ_WRITE -> {
                var lock = new ReentrantReadWriteLock();
                yield new Sides(lock.writeLock(), lock.readLock());
            }
            case OUR_READ_WRITE -> {
                ReadWriteLock lock = connect().readWriteLock(path);
                yield new Sides(lock.exclusive().asJavaLock(), lock.shared().asJavaLock());
            }
        };
    }

    private static boolean isFreeForOthers(Lock lock) throws Exception {
        return Pending.of(() -> {
                    boolean isFree = lock.tryLock();
                    if (isFree) {
                        lock.unlock();
                    }
                    return isFree;
                })
                .get();
    }

    private static <T> Pending<T> blocked(Callable<T> call) {
        Pending<T> pending = Pending.of(call);
        Eventually.holds("it waits", () -> pending.thread().getState().name().endsWith("WAITING"));
        return pending;
    }

    /// Returns whether the thread was interrupted.
    private static boolean lockAndUnlock(Lock lock) {
        lock.lock();
        boolean wasInterrupted = Thread.interrupted();
        lock.unlock();
        return wasInterrupted;
    }

    @ParameterizedTest
    @EnumSource
    void eachWayToLockReentersAndOnlyTheOwnerUnlocks(Subject subject) throws Exception {
        Sides sides = open(subject);
        for (Lock lock : List.of(sides.write(), sides.read())) {
            assertThat(lock.tryLock(1, TimeUnit.NANOSECONDS)).isTrue();
            assertThat(lock.tryLock(-1, TimeUnit.DAYS)).isTrue();
            assertThat(lock.tryLock()).isTrue();
            lock.lock();
            lock.lockInterruptibly();
            assertFails(Pending.of(Executors.callable(lock::unlock)), IllegalMonitorStateException.class);
            for (int holds = 5; holds > 0; holds--) {
                assertThat(isFreeForOthers(sides.write())).isFalse();
                assertThat(Pending.of(() -> sides.write().tryLock(1, TimeUnit.MILLISECONDS))
                                .get())
                        .isFalse();
                lock.unlock();
            }
            assertThat(isFreeForOthers(sides.write())).isTrue();
            assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock::unlock);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptEndsOnlyTheInterruptibleWaits(Subject subject) throws Exception {
        Sides sides = open(subject);
        Lock lock = sides.read();
        Thread.currentThread().interrupt();
        assertThat(sides.write().tryLock()).isTrue();
        assertThatExceptionOfType(InterruptedException.class).isThrownBy(sides.write()::lockInterruptibly);
        assertThat(Thread.interrupted()).isFalse();

        var timed = blocked(() -> lock.tryLock(Long.MAX_VALUE, TimeUnit.DAYS));
        var untimed = blocked(() -> {
            lock.lockInterruptibly();
            return true;
        });
        var uninterruptible = blocked(() -> lockAndUnlock(lock));
        List.of(timed, untimed, uninterruptible)
                .forEach(waiter -> waiter.thread().interrupt());

        assertFails(timed, InterruptedException.class);
        assertFails(untimed, InterruptedException.class);
        assertThat(uninterruptible.result()).isNotDone();
        sides.write().unlock();
        assertThat(uninterruptible.get()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"JDK_READ_WRITE", "OUR_READ_WRITE"})
    void aWriterDowngradesAndAReaderCannotUpgrade(Subject subject) throws Exception {
        Sides sides = open(subject);
        sides.write().lock();
        assertThat(sides.read().tryLock()).isTrue();
        sides.read().unlock();
        assertThat(isFreeForOthers(sides.read())).isFalse();

        sides.read().lock();
        sides.write().unlock();
        assertThat(isFreeForOthers(sides.read())).isTrue();
        assertThat(sides.write().tryLock()).isFalse();
        assertThat(sides.write().tryLock(1, TimeUnit.MILLISECONDS)).isFalse();

        var writer = blocked(() -> lockAndUnlock(sides.write()));
        assertThat(lockAndUnlock(sides.read())).isFalse();
        assertThat(writer.result()).isNotDone();
        sides.read().unlock();
        assertThat(writer.get()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void noWaiterEntersDuringADowngrade(Subject subject) throws Exception {
        Sides sides = open(subject);
        int[] counter = {0};
        var threads = Stream.generate(() -> Pending.of(() -> {
                    sides.write().lockInterruptibly();
                    int own = ++counter[0];
                    sides.read().lockInterruptibly();
                    sides.write().unlock();
                    assertThat(isFreeForOthers(sides.write())).isFalse();
                    int later = counter[0];
                    sides.read().unlock();
                    return later - own;
                }))
                .limit(8)
                .toList();

        for (var thread : threads) {
            assertThat(thread.get()).isZero();
        }
        assertThat(counter).containsExactly(8);
    }
}
