package io.quorate.benchmark.distance;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Puts a distance between servers of this machine: who connects to an address of the proxy reaches the target behind
/// it, as if that was far away. One thread does it all.
///
/// An address takes connections only while somebody listens at its target. Servers notice that: a leader's followers
/// try again until it has opened its port.
public final class DelayingProxy implements AutoCloseable {
    /// How often it is seen where servers listen: that takes up to a millisecond, so seldom while nothing happens.
    private static final long BETWEEN_LOOKS_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long BETWEEN_LOOKS_AT_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// Servers that have lost each other, or have just met, are settled after so long.
    private static final long RESTLESS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long MILLI_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /// A selector sleeps for whole milliseconds; for less, this is how late it may be.
    private static final long SHORT_SLEEP_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    /// Where connections come in.
    public record Door(InetSocketAddress address, InetSocketAddress target, Traffic traffic) {
        public Door(InetSocketAddress address, InetSocketAddress target) {
            this(address, target, new Traffic());
        }
    }

    private static final class Opening {
        final Door door;

        @Nullable
        ServerSocketChannel channel;

        Opening(Door door) {
            this.door = door;
        }
    }

    private final Distance distance;
    private final Selector selector;
    private final List<Opening> openings;
    private final List<Passage> passages = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(64 << 10);
    private final Thread thread;
    private long changedAtNanos = System.nanoTime();
    private long looksAtNanos = changedAtNanos;
    private volatile boolean closed;

    private DelayingProxy(Distance distance, List<Door> doors) throws IOException {
        this.distance = distance;
        selector = Selector.open();
        openings = doors.stream().map(Opening::new).toList();
        thread = Thread.ofPlatform().daemon().name("distance").unstarted(this::run);
    }

    /// Begins. The doors open when their targets do.
    public static DelayingProxy start(Distance distance, List<Door> doors) throws IOException {
        var proxy = new DelayingProxy(distance, doors);
        proxy.thread.start();
        return proxy;
    }

    private void run() {
        try {
            while (!closed) {
                long now = System.nanoTime();
                if (now >= looksAtNanos) {
                    look();
                    looksAtNanos = now
                            + (now - changedAtNanos < RESTLESS_NANOS
                                    ? BETWEEN_LOOKS_NANOS
                                    : BETWEEN_LOOKS_AT_REST_NANOS);
                }
                sleep(Math.min(looksAtNanos, move(now)));
                for (SelectionKey key : selector.selectedKeys()) {
                    ready(key);
                }
                selector.selectedKeys().clear();
            }
        } catch (IOException e) {
            System.err.println("The network between the servers is gone: " + e);
        } finally {
            end();
        }
    }

    /// Opens and closes doors as their targets do.
    private void look() throws IOException {
        ListeningPorts listening = ListeningPorts.now();
        for (Opening opening : openings) {
            ServerSocketChannel open = opening.channel;
            if (listening.contains(opening.door.target()) == (open != null)) {
                continue;
            }
            changed();
            if (open == null) {
                opening.channel = listen(opening);
            } else {
                open.close();
                opening.channel = null;
            }
        }
    }

    /// Servers come or go: more of that may follow.
    private void changed() {
        changedAtNanos = System.nanoTime();
        looksAtNanos = Math.min(looksAtNanos, changedAtNanos + BETWEEN_LOOKS_NANOS);
    }

    private ServerSocketChannel listen(Opening opening) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        channel.configureBlocking(false);
        channel.bind(opening.door.address());
        channel.register(selector, SelectionKey.OP_ACCEPT, opening.door);
        return channel;
    }

    /// @return when there is something to do next
    private long move(long nowNanos) throws IOException {
        long next = Long.MAX_VALUE;
        for (int i = passages.size() - 1; i >= 0; i--) {
            Passage passage = passages.get(i);
            next = Math.min(next, passage.move(nowNanos));
            if (passage.isOver()) {
                passage.close();
                passages.remove(i);
            }
        }
        return next;
    }

    private void sleep(long untilNanos) throws IOException {
        long nanos = untilNanos - System.nanoTime();
        if (nanos >= MILLI_NANOS) {
            selector.select(nanos / MILLI_NANOS);
        } else if (selector.selectNow() == 0 && nanos > 0) {
            LockSupport.parkNanos(Math.min(nanos, SHORT_SLEEP_NANOS));
        }
    }

    private void ready(SelectionKey key) {
        if (!key.isValid()) {
            return;
        }
        if (key.attachment() instanceof Door door) {
            admit((ServerSocketChannel) key.channel(), door);
        } else if (key.isReadable() && key.attachment() instanceof Passage passage) {
            if (!passage.read(key, buffer, System.nanoTime())) {
                changed();
            }
        }
    }

    private void admit(ServerSocketChannel from, Door door) {
        try {
            SocketChannel accepted = from.accept();
            if (accepted != null) {
                passages.add(Passage.open(accepted, door, distance, selector, System.nanoTime()));
            }
        } catch (IOException e) {
            // The target has closed its port since the last look, and who has dialled notices it.
        }
    }

    private void end() {
        try {
            for (Passage passage : passages) {
                passage.close();
            }
            for (Opening opening : openings) {
                if (opening.channel != null) {
                    opening.channel.close();
                }
            }
            selector.close();
        } catch (IOException e) {
            System.err.println("Cannot close the network between the servers: " + e);
        }
    }

    /// Ends all connections, and returns when the addresses are free.
    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
