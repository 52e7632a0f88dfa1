package io.quorate.benchmark.distance;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/// One connection through a {@link DelayingProxy}: a socket to each side, and what is on its way between them.
final class Passage {
    /// One of the two ends.
    private static final class Side {
        final SocketChannel channel;
        final SelectionKey key;
        final Flight outward;

        /// Nothing more comes from here.
        boolean silent;

        /// Nothing more can be said here, or need be.
        boolean deaf;

        /// The socket takes no more at the moment.
        boolean full;

        Side(SocketChannel channel, SelectionKey key, Flight outward) {
            this.channel = channel;
            this.key = key;
            this.outward = outward;
        }
    }

    private final Side dialler;
    private final Side target;
    private final Traffic traffic;

    private Passage(Side dialler, Side target, Traffic traffic) {
        this.dialler = dialler;
        this.target = target;
        this.traffic = traffic;
    }

    /// Connects to the target, which blocks for no more than this machine needs.
    ///
    /// @param accepted from who has dialled; closed if the target refuses
    static Passage open(
            SocketChannel accepted, DelayingProxy.Door door, Distance distance, Selector selector, long nowNanos)
            throws IOException {
        SocketChannel connected = null;
        try {
            connected = SocketChannel.open(door.target());
            // The first packet arrives at the target after half a round trip, the answer to it after another half. Only
            // then is there a connection for who has dialled.
            long oneWayNanos = distance.oneWayNanos();
            var from =
                    new Side(accepted, register(accepted, selector), new Flight(distance, nowNanos + 2 * oneWayNanos));
            var to = new Side(connected, register(connected, selector), new Flight(distance, nowNanos + oneWayNanos));
            var passage = new Passage(from, to, door.traffic());
            from.key.attach(passage);
            to.key.attach(passage);
            return passage;
        } catch (IOException e) {
            accepted.close();
            if (connected != null) {
                connected.close();
            }
            throw e;
        }
    }

    private static SelectionKey register(SocketChannel channel, Selector selector) throws IOException {
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        return channel.register(selector, 0);
    }

    /// Takes in what one of the two has said.
    ///
    /// @param buffer for passing use
    /// @return whether more may come from there
    boolean read(SelectionKey key, ByteBuffer buffer, long nowNanos) {
        Side from = key.equals(dialler.key) ? dialler : target;
        buffer.clear();
        int count;
        try {
            count = from.channel.read(buffer);
        } catch (IOException e) {
            // The process is gone, or has hung up with something unread.
            count = -1;
            from.deaf = true;
        }
        if (count < 0) {
            from.silent = true;
            from.outward.end(nowNanos);
        } else if (count > 0) {
            traffic.add(from.equals(dialler), count);
            buffer.flip();
            from.outward.depart(ByteBuffer.allocate(count).put(buffer).flip(), nowNanos);
        }
        return !from.silent;
    }

    /// Hands over what has arrived.
    ///
    /// @return when there is something to do next, whatever the sockets say
    long move(long nowNanos) {
        return Math.min(move(dialler, target, nowNanos), move(target, dialler, nowNanos));
    }

    private static long move(Side from, Side to, long nowNanos) {
        to.full = false;
        while (!to.full && from.outward.dueNanos() <= nowNanos) {
            deliver(from, to);
        }
        boolean reads = !from.silent && from.outward.hasRoom(nowNanos);
        interest(from.key, SelectionKey.OP_READ, reads);
        interest(to.key, SelectionKey.OP_WRITE, to.full);
        long roomNanos = from.silent || reads ? Long.MAX_VALUE : Math.max(nowNanos, from.outward.roomAtNanos());
        return Math.min(roomNanos, to.full ? Long.MAX_VALUE : from.outward.dueNanos());
    }

    private static void deliver(Side from, Side to) {
        ByteBuffer arrived = from.outward.arrived();
        boolean last = from.outward.isEnd();
        try {
            if (last) {
                if (!to.deaf) {
                    to.channel.shutdownOutput();
                }
                to.deaf = true;
            } else if (!to.deaf) {
                to.channel.write(arrived);
            }
        } catch (IOException e) {
            to.deaf = true;
        }
        if (to.deaf || !arrived.hasRemaining()) {
            from.outward.taken(arrived.limit());
        } else {
            to.full = true;
        }
    }

    private static void interest(SelectionKey key, int operation, boolean wanted) {
        if (key.isValid()) {
            int before = key.interestOps();
            int after = wanted ? before | operation : before & ~operation;
            if (after != before) {
                key.interestOps(after);
            }
        }
    }

    /// Whether both have hung up, and each knows it of the other.
    boolean isOver() {
        return dialler.deaf && target.deaf && dialler.silent && target.silent;
    }

    void close() throws IOException {
        dialler.channel.close();
        target.channel.close();
    }
}
