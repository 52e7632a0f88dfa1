package io.quorate.benchmark.load;

import java.util.concurrent.TimeUnit;

/// When the requests of a connection are due.
abstract sealed class Schedule {
    static final Schedule AT_ONCE = new AtOnce();

    /// @param timeIsUp whether the time is up; requests that were due earlier must still be sent
    abstract boolean isDue(long now, boolean timeIsUp);

    /// Advances to the next request, which is sent now, and returns when it was due.
    abstract long take(long now);

    private static final class AtOnce extends Schedule {
        @Override
        boolean isDue(long now, boolean timeIsUp) {
            return !timeIsUp;
        }

        @Override
        long take(long now) {
            return now;
        }
    }

    /// The requests of all connections of a run, at a fixed rate, numbered from 0.
    ///
    /// @param lengthNanos no request is due after this time
    record Rate(long begin, long lengthNanos, double perSecond) {
        /// Whether the request with this number is due or overdue.
        boolean isDue(long number, long now) {
            long due = due(number);
            return due - now <= 0 && due - begin < lengthNanos;
        }

        private long due(long number) {
            return begin + (long) (number * TimeUnit.SECONDS.toNanos(1) / perSecond);
        }

        /// The schedule of the connection that sends request `first` and then every `stride`th request.
        Schedule of(int first, int stride) {
            return new Fixed(this, first, stride);
        }
    }

    private static final class Fixed extends Schedule {
        private final Rate rate;
        private final int stride;
        private long next;

        private Fixed(Rate rate, int first, int stride) {
            this.rate = rate;
            this.stride = stride;
            next = first;
        }

        @Override
        boolean isDue(long now, boolean timeIsUp) {
            return rate.isDue(next, now);
        }

        @Override
        long take(long now) {
            long due = rate.due(next);
            next += stride;
            return due;
        }
    }
}
