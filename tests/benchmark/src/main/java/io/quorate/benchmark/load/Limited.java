package io.quorate.benchmark.load;

import java.nio.ByteBuffer;

/// Limits the number of requests of a work, so that fast and slow servers do the same amount.
public final class Limited implements RequestSource {
    private final RequestSource work;
    private int left;

    /// @param count the maximum number of requests
    public Limited(RequestSource work, int count) {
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
