package io.quorate.benchmark.load;

import java.nio.ByteBuffer;

/// Sends no request, and waits until a watch fires.
public final class Watching implements RequestSource {
    private boolean fired;
    private long firedAt;

    /// The `System.nanoTime()` of the event. Valid after the run.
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
    public void onWatchEvent() {
        fired = true;
        firedAt = System.nanoTime();
    }

    @Override
    public boolean unfinished() {
        return !fired;
    }
}
