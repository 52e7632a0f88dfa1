package io.quorate.benchmark.floor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/// Forwards its clients' writes to the leader, and acknowledges all proposals that have arrived with one flush.
final class Follower extends Role {
    private static final long RETRY_MILLIS = 10;

    private final GrowingBuffer proposals = new GrowingBuffer();
    private final Peer leader;
    private long flushedBytes;

    /// Waits until the leader listens.
    Follower(InetSocketAddress leader, Log log) throws IOException, InterruptedException {
        super(log);
        this.leader = new Peer(connect(leader), proposals);
    }

    private static SocketChannel connect(InetSocketAddress leader) throws InterruptedException {
        while (true) {
            try {
                return SocketChannel.open(leader);
            } catch (IOException _) {
                // The leader is not listening yet.
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    @Override
    String mode() {
        return "follower";
    }

    @Override
    void register(Selector selector) throws IOException {
        leader.register(selector);
    }

    @Override
    long committedBytes() {
        return leader.receivedMark();
    }

    @Override
    void send() throws IOException {
        leader.send(flushedBytes, batch.content());
        batch.clear();
        if (leader.takeHeartbeat()) {
            leader.sendHeartbeat();
        }
    }

    @Override
    void flush() throws IOException {
        if (proposals.size() > 0) {
            log.append(proposals.content());
            flushedBytes += proposals.size();
            proposals.clear();
            leader.send(flushedBytes, Peer.NO_WRITES);
        }
    }

    @Override
    public void close() throws IOException {
        leader.close();
        log.close();
    }
}
