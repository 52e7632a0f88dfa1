package io.quorate.acceptance.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.Worker;
import io.quorate.client.Coordinator;
import io.quorate.client.Lease;
import io.quorate.client.LeaseLostException;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/// Two clients of Quorate and one of Curator take turns at one lock.
final class Locks implements Activity {
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final Duration WORK = Duration.ofMillis(20);

    private final Coordinator steady;
    private final Coordinator fragile;
    private final CuratorContender curator;
    private final LockHistory history = new LockHistory();

    Locks(Coordinator steady, Coordinator fragile, CuratorContender curator) {
        this.steady = steady;
        this.fragile = fragile;
        this.curator = curator;
    }

    @Override
    public List<Task> tasks() {
        return List.of(
                task("steady contender", () -> tryTurn(steady, Locks::work)),
                task("fragile contender", () -> tryTurn(fragile, Locks::work)),
                task("Curator's contender", () -> curator.tryTurn(history, Locks::work)));
    }

    private static void work() {
        LockSupport.parkNanos(WORK.toNanos());
    }

    private static Task task(String name, Callable<Boolean> turn) {
        return new Task(name, PAUSE, () -> {
            while (!turn.call()) {
                Thread.sleep(PAUSE);
            }
        });
    }

    /// Returns whether it has had the lock for a whole turn.
    private boolean tryTurn(Coordinator client, Worker.Work meanwhile) throws Exception {
        try (Lease lease = client.lock(Hold.LOCK).acquire(Session.TIMEOUT)) {
            history.use(Hold.of(lease), meanwhile);
            return true;
        } catch (TimeoutException | LeaseLostException _) {
            return false;
        }
    }

    /// Cuts the fragile client off in the middle of a turn, and lets it go on when another holder has written.
    void loseLease(Runnable cutOff) throws Exception {
        var isCutOff = new AtomicBoolean();
        while (!isCutOff.get()) {
            boolean completed = tryTurn(fragile, () -> {
                cutOff.run();
                isCutOff.set(true);
                long token = history.highestStored();
                Eventually.holds("another contender gets the lock", () -> history.highestStored() > token);
            });
            assertThat(completed).as("a former holder has completed its turn").isFalse();
        }
    }

    @Override
    public void assertSettled(ZooKeeper reader) throws Exception {
        Stat lock = reader.exists(Hold.LOCK, false);
        assertThat(lock == null ? 0 : lock.getNumChildren())
                .as("znodes of contenders while none competes")
                .isZero();
    }

    @Override
    public void verify(TreeImage image) {
        assertThat(Long.parseLong(image.at(Hold.STORE).data()))
                .as("the stored token, compared with the highest acknowledged one")
                .isGreaterThanOrEqualTo(history.highestStored());
    }
}
