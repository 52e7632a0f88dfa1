package io.quorate.benchmark.load;

import java.nio.ByteBuffer;

/// The first requests of another work: so that servers of different speed do the same.
public final class Limited implements Work {
    private final Work work;
    private int left;

    /// @param count how many requests, at most
    public Limited(Work work, int count) {
        this.work = work;
        left = count;
    }

    @Override
    public boolean next(int xid, ByteBuffer out) {
        if (left == 0 || !work.next(xid, out)) {
            return false;
        }
        left--;
        return true;
    }

    @Override
    public boolean accepts(int number, ByteBuffer in, int at, int bytes) {
        return work.accepts(number, in, at, bytes);
    }
}
