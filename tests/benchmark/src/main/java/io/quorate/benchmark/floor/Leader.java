package io.quorate.benchmark.floor;

import io.quorate.replica.FailoverSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Proposes its own writes and the forwarded ones in batches, and flushes each batch in parallel with the followers.
/// It collects the next batch until a majority has flushed this one. A commit travels with the next proposal if that
/// is ready. It sends heartbeats as often as Quorate. Without followers, it is a standalone server.
final class Leader extends Role {
    private final List<Link> followers = new ArrayList<>();
    private final Progress own = new Progress();
    private long proposedBytes;
    private boolean mustFlush;
    private boolean awaitsQuorum;
    private long heartbeatAtNanos = System.nanoTime();

    /// How many bytes of one server's writes are proposed and committed.
    private static final class Progress {
        private long proposedBytes;
        private long committedBytes;

        void commit() {
            committedBytes = proposedBytes;
        }
    }

    private record Link(Peer peer, Progress forwarded) {}

    Leader(Log log) {
        super(log);
    }

    /// Waits until all `followers` have connected.
    static Leader of(ServerSocketChannel listening, int followers, Log log) throws IOException {
        var leader = new Leader(log);
        while (leader.followers.size() < followers) {
            leader.followers.add(new Link(new Peer(listening.accept(), leader.batch), new Progress()));
        }
        return leader;
    }

    @Override
    String mode() {
        return followers.isEmpty() ? "standalone" : "leader";
    }

    @Override
    void register(Selector selector) throws IOException {
        for (Link follower : followers) {
            follower.peer().register(selector);
        }
    }

    @Override
    long committedBytes() {
        return own.committedBytes;
    }

    @Override
    void send() throws IOException {
        commitWithQuorum();
        ByteBuffer proposal = !awaitsQuorum && batch.size() > 0 ? propose() : Peer.NO_WRITES;
        for (Link follower : followers) {
            follower.peer().send(follower.forwarded().committedBytes, proposal);
        }
        if (System.nanoTime() - heartbeatAtNanos >= 0) {
            heartbeatAtNanos = System.nanoTime() + FailoverSettings.DEFAULT.heartbeatNanos();
            for (Link follower : followers) {
                follower.peer().sendHeartbeat();
            }
        }
    }

    @Override
    long sleepMillis() {
        return followers.isEmpty()
                ? 0
                : Math.max(0, TimeUnit.NANOSECONDS.toMillis(heartbeatAtNanos - System.nanoTime())) + 1;
    }

    private ByteBuffer propose() {
        proposedBytes += batch.size();
        own.proposedBytes = addedBytes();
        for (Link follower : followers) {
            follower.forwarded().proposedBytes = follower.peer().receivedBytes();
        }
        mustFlush = true;
        awaitsQuorum = true;
        return batch.content();
    }

    @Override
    void flush() throws IOException {
        if (mustFlush) {
            log.append(batch.content());
            batch.clear();
            mustFlush = false;
            commitWithQuorum();
        }
    }

    private void commitWithQuorum() {
        int flushed = 1;
        for (Link follower : followers) {
            flushed += follower.peer().receivedMark() == proposedBytes ? 1 : 0;
        }
        if (awaitsQuorum && 2 * flushed > 1 + followers.size()) {
            awaitsQuorum = false;
            own.commit();
            followers.forEach(follower -> follower.forwarded().commit());
        }
    }

    @Override
    public void close() throws IOException {
        for (Link follower : followers) {
            follower.peer().close();
        }
        log.close();
    }
}
