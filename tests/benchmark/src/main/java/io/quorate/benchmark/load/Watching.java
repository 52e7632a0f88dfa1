package io.quorate.benchmark.load;

import java.nio.ByteBuffer;

/// Asks for nothing and waits until a watch has fired.
public final class Watching implements Work {
    private boolean fired;
    private long firedAt;

    /// When, by `System.nanoTime()`; after the end of the run.
    public long firedAt() {
        return firedAt;
    }

    @Override
    public boolean next(int xid, ByteBuffer out) {
        return false;
    }

    @Override
    public boolean accepts(int number, ByteBuffer in, int at, int bytes) {
        return false;
    }

    @Override
    public void notified() {
        fired = true;
        firedAt = System.nanoTime();
    }

    @Override
    public boolean unfinished() {
        return !fired;
    }
}
