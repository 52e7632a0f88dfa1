package io.quorate.harness;

import java.io.Closeable;
import java.io.IOException;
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

/// The thread that does the I/O of a group of proxies. Its monitor guards their state.
public final class ProxyLoop implements AutoCloseable {
    /// A scan for listening ports takes up to a millisecond, so it is frequent only for a while after a port has
    /// opened or closed, or a connection has ended.
    private static final long FAST_SCAN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long SLOW_SCAN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long FAST_SCAN_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long MILLI_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /// A selector waits for whole milliseconds. Shorter waits poll at this interval, which bounds the delay's error.
    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    private static @Nullable ProxyLoop shared;

    private final Selector selector = Selector.open();
    private final List<TcpProxy> proxies = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(64 << 10);
    private final Thread thread = Thread.ofPlatform().daemon().name("proxies").unstarted(this::run);
    private long lastChangeNanos = System.nanoTime();
    private long nextScanNanos = lastChangeNanos;
    private volatile boolean closed;

    private ProxyLoop() throws IOException {}

    public static ProxyLoop start() throws IOException {
        var loop = new ProxyLoop();
        loop.thread.start();
        return loop;
    }

    /// The loop of the tests, which runs until the JVM exits.
    static synchronized ProxyLoop shared() throws IOException {
        if (shared == null) {
            shared = start();
        }
        return shared;
    }

    synchronized TcpProxy add(TcpProxy proxy) throws IOException {
        if (!proxy.mirrorsTarget) {
            listen(proxy);
        }
        scanSoon();
        update(() -> proxies.add(proxy));
        return proxy;
    }

    synchronized void remove(TcpProxy proxy) {
        proxy.connections.forEach(ProxyConnection::close);
        closeQuietly(proxy.listener);
        update(() -> proxies.remove(proxy));
    }

    synchronized void update(Runnable change) {
        change.run();
        selector.wakeup();
    }

    private void run() {
        try {
            while (!closed) {
                long waitNanos = step();
                if (waitNanos >= MILLI_NANOS) {
                    selector.select(waitNanos / MILLI_NANOS);
                } else if (selector.selectNow() == 0 && waitNanos > 0) {
                    LockSupport.parkNanos(Math.min(waitNanos, POLL_NANOS));
                }
            }
        } catch (IOException e) {
            System.err.println("The proxies have failed: " + e);
        } finally {
            removeAll();
        }
    }

    /// Handles the ready sockets and delivers the bytes that are due. Returns the time until the next step.
    private synchronized long step() throws IOException {
        for (SelectionKey key : selector.selectedKeys()) {
            if (key.isValid() && key.attachment() instanceof TcpProxy proxy) {
                accept((ServerSocketChannel) key.channel(), proxy);
            } else if (key.isValid()
                    && key.isReadable()
                    && key.attachment() instanceof ProxyConnection connection
                    && !connection.read(key, buffer, System.nanoTime())) {
                scanSoon();
            }
        }
        selector.selectedKeys().clear();
        long now = System.nanoTime();
        if (now >= nextScanNanos) {
            boolean mirroring = proxies.stream().anyMatch(proxy -> proxy.mirrorsTarget);
            if (mirroring) {
                mirrorTargets();
            }
            boolean fast = mirroring && now - lastChangeNanos < FAST_SCAN_PERIOD_NANOS;
            nextScanNanos = now + (fast ? FAST_SCAN_NANOS : SLOW_SCAN_NANOS);
        }
        long next = nextScanNanos;
        for (TcpProxy proxy : proxies) {
            for (ProxyConnection connection : proxy.connections) {
                next = Math.min(next, connection.advance(now));
            }
            proxy.connections.removeIf(ProxyConnection::isClosed);
        }
        return next - System.nanoTime();
    }

    /// Opens and closes the ports of the proxies that mirror their targets.
    private void mirrorTargets() throws IOException {
        ListeningPorts listening = ListeningPorts.now();
        for (TcpProxy proxy : proxies) {
            if (proxy.mirrorsTarget && listening.contains(proxy.target) == (proxy.listener == null)) {
                scanSoon();
                if (proxy.listener == null) {
                    listen(proxy);
                } else {
                    proxy.listener.close();
                    proxy.listener = null;
                }
            }
        }
    }

    private void scanSoon() {
        lastChangeNanos = System.nanoTime();
        nextScanNanos = Math.min(nextScanNanos, lastChangeNanos + FAST_SCAN_NANOS);
    }

    private void listen(TcpProxy proxy) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        proxy.listener = channel;
        channel.bind(proxy.address).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT, proxy);
    }

    private void accept(ServerSocketChannel listener, TcpProxy proxy) {
        SocketChannel client = null;
        try {
            client = listener.accept();
            proxy.acceptedCount += client == null ? 0 : 1;
            if (client != null && !proxy.rejecting) {
                proxy.connections.add(new ProxyConnection(proxy, client, selector, System.nanoTime()));
                return;
            }
        } catch (IOException _) {
            // The client has disconnected already.
        }
        closeQuietly(client);
    }

    private synchronized void removeAll() {
        List.copyOf(proxies).forEach(this::remove);
        closeQuietly(selector);
    }

    static void closeQuietly(@Nullable Closeable resource) {
        try {
            if (resource != null) {
                resource.close();
            }
        } catch (IOException _) {
            // The descriptor is released anyway.
        }
    }

    /// Closes all proxies of this loop, and returns when their ports are free.
    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
