package io.quorate.replica.state;

import java.util.concurrent.TimeUnit;

/// Notices a disk that neither fails nor completes a write. A server applies only what is on its own
/// disk, so it would otherwise serve an ever older state.
///
/// The limit is `syncLimit` without any answer while a write is waiting. A slow disk that answers
/// within that time is not stalled, however long its queue is.
public final class DiskWatchdog {
    private static final long IDLE = -1;

    private final ServerContext self;

    /// {@link History#answers()} when the wait began.
    private long answers = IDLE;

    private long waitedNanos;
    private long checkedAtNanos;

    DiskWatchdog(ServerContext self) {
        this.self = self;
    }

    /// Call after time has passed, and after the disk has been given work or has answered.
    public void check() {
        History history = self.history();
        long current = history.isQuiet() || history.isRewriting() ? IDLE : history.answers();
        if (current == IDLE || current != answers) {
            answers = current;
            waitedNanos = 0;
        } else if (!isStalled()) {
            // A longer gap means that the process was paused. The disk's answer may be the next event.
            waitedNanos += Math.min(self.nowNanos() - checkedAtNanos, self.ticksNanos(1));
            if (isStalled()) {
                self.warn(("The disk has not completed a write for %d ms (syncLimit). This server serves no clients"
                                + " until it does; check the devices of dataLogDir and dataDir")
                        .formatted(TimeUnit.NANOSECONDS.toMillis(limitNanos())));
            }
        }
        checkedAtNanos = self.nowNanos();
    }

    public boolean isStalled() {
        return waitedNanos > 0 && waitedNanos >= limitNanos();
    }

    /// When {@link #check} is due; `Long.MAX_VALUE` if nothing waits for the disk.
    public long wakeAtNanos() {
        return answers == IDLE || isStalled()
                ? Long.MAX_VALUE
                : checkedAtNanos + Math.min(limitNanos() - waitedNanos, self.ticksNanos(1) / 2);
    }

    private long limitNanos() {
        return self.ticksNanos(self.settings().syncLimitTicks());
    }
}
