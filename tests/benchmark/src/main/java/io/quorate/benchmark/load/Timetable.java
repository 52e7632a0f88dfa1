package io.quorate.benchmark.load;

import java.util.concurrent.TimeUnit;

/// When the requests of a connection are due.
abstract sealed class Timetable {
    static final Timetable AT_ONCE = new AtOnce();

    /// @param over whether the time of the run is: what was due before and has not left is due all the same
    abstract boolean isDue(long now, boolean over);

    /// When the next request was due, which leaves now.
    abstract long take(long now);

    private static final class AtOnce extends Timetable {
        @Override
        boolean isDue(long now, boolean over) {
            return !over;
        }

        @Override
        long take(long now) {
            return now;
        }
    }

    /// The requests of all connections of a run, at a fixed rate, numbered from 0.
    ///
    /// @param lengthNanos what would be due after that time is not
    record Rate(long begin, long lengthNanos, double perSecond) {
        /// Whether the request with this number is due, or has been.
        boolean isDue(long number, long now) {
            long due = due(number);
            return due - now <= 0 && due - begin < lengthNanos;
        }

        private long due(long number) {
            return begin + (long) (number * TimeUnit.SECONDS.toNanos(1) / perSecond);
        }

        /// For the connection that sends the request with the number `first` and from then on every `stride`th.
        Timetable of(int first, int stride) {
            return new Fixed(this, first, stride);
        }
    }

    private static final class Fixed extends Timetable {
        private final Rate rate;
        private final int stride;
        private long next;

        private Fixed(Rate rate, int first, int stride) {
            this.rate = rate;
            this.stride = stride;
            next = first;
        }

        @Override
        boolean isDue(long now, boolean over) {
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
