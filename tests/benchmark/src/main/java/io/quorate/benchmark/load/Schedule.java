package io.quorate.benchmark.load;

/// When the requests of a run are due. They are numbered from 0, and the connections take them in turn.
///
/// @param lengthNanos no request is due after this time
/// @param perSecond of all connections together; 0 if a request is due whenever its connection has room
record Schedule(long begin, long lengthNanos, double perSecond, int connections) {
    /// @param timeIsUp whether the time is up; requests that were due earlier must still be sent
    boolean isDue(long number, long now, boolean timeIsUp) {
        long due = dueAt(number, now);
        return perSecond == 0 ? !timeIsUp : due - now <= 0 && due - begin < lengthNanos;
    }

    /// When a request that is sent now was due.
    long dueAt(long number, long now) {
        return perSecond == 0 ? now : begin + (long) (number * 1e9 / perSecond);
    }
}
