package io.quorate.transport;

import io.netty.channel.EventLoop;

/// The event loop that the replica runs on. Each iteration first polls the sockets and then runs the queued
/// tasks. Tasks that are submitted after shutdown are dropped.
public final class ReplicaEventLoop {
    private final EventLoop loop;

    ReplicaEventLoop(EventLoop loop) {
        this.loop = loop;
    }

    /// Runs `work` in the current iteration, or wakes the loop for it. Thread-safe.
    public void execute(Runnable work) {
        EventLoops.execute(loop, work);
    }

    /// Runs `work` after the next poll of the sockets.
    public void executeNextIteration(Runnable work) {
        EventLoops.executeNextIteration(loop, work);
    }

    /// Runs `work` after a delay.
    public void schedule(long nanos, Runnable work) {
        EventLoops.schedule(loop, nanos, work);
    }
}
