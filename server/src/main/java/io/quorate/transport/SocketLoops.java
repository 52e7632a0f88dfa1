package io.quorate.transport;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;

/// The event loops for the sockets of clients and learners. The replica runs on the first loop, as do all
/// learner connections. So a message that arrives there is handled and answered in one iteration, without a
/// thread switch.
public final class SocketLoops implements AutoCloseable {
    private final EventLoopGroup all;
    private final EventLoop first;
    private final ReplicaEventLoop replicaLoop;

    public SocketLoops(int threads) {
        all = EventLoops.named("sockets", threads);
        first = (EventLoop) all.iterator().next();
        replicaLoop = new ReplicaEventLoop(first);
    }

    /// Uses half of the processors, from 1 to 8, and leaves the rest to other threads.
    public static SocketLoops forThisMachine() {
        return new SocketLoops(Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 8));
    }

    public ReplicaEventLoop replicaLoop() {
        return replicaLoop;
    }

    public EventLoopGroup forClients() {
        return all;
    }

    public EventLoop forLearners() {
        return first;
    }

    /// Runs the queued tasks, stops the threads, and waits until they have ended.
    @Override
    public void close() {
        EventLoops.shutDown(all);
    }
}
