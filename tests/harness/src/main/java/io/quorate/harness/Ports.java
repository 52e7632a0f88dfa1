package io.quorate.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reserves loopback ports for this JVM, also for the times when no server listens on them. One lock file per port
/// keeps concurrent runs apart.
///
/// The default range is below the ephemeral ports (from 32768 on Linux, 49152 elsewhere). An outgoing connection could
/// take an ephemeral port while its server restarts, and a client could even connect to itself.
public final class Ports {
    /// Above the ports of `quorate rehearse`, which takes no lock files.
    private static final int FIRST = 20_000;

    private static final int LAST = 32_767;
    private static final int ATTEMPTS = 1_000;

    private static final Path LOCKS = Path.of(System.getProperty("java.io.tmpdir"), "quorate-test-ports");

    /// The locked files by port. Closing any channel of a file releases its lock.
    private static final Map<Integer, FileChannel> held = new HashMap<>();

    private Ports() {}

    public static int reserve() {
        return reserve(List.of(0));
    }

    /// Reserves the ports at these offsets from the returned one, for programs that derive ports from a base port.
    public static int reserve(List<Integer> offsets) {
        try {
            return reserve(FIRST, LAST - Collections.max(offsets), offsets);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot reserve a port", e);
        }
    }

    /// Reserves the ports that `quorate up` derives from the returned one.
    public static int reserveForUp(int servers) {
        return reserve(IntStream.range(0, servers)
                .boxed()
                .flatMap(server -> Stream.of(server, server + 700, server + 1700, server + 5900))
                .toList());
    }

    /// Reserves a port from `first` to `last`, inclusive.
    public static int reserve(int first, int last) throws IOException {
        return reserve(first, last, List.of(0));
    }

    private static synchronized int reserve(int first, int last, List<Integer> offsets) throws IOException {
        var random = RandomGenerator.getDefault();
        Files.createDirectories(LOCKS);
        for (int i = 0; i < ATTEMPTS; i++) {
            int port = random.nextInt(first, last + 1);
            if (lockAll(port, offsets)) {
                return port;
            }
        }
        throw new IOException("found no free port from " + first + " to " + last);
    }

    /// Makes a port available again before the JVM exits.
    public static synchronized void release(int port) {
        ProxyLoop.closeQuietly(held.remove(port));
    }

    /// After a failure, the ports locked so far stay locked: there are plenty.
    private static boolean lockAll(int port, List<Integer> offsets) throws IOException {
        for (int offset : offsets) {
            if (held.containsKey(port + offset) || !lock(port + offset) || !canBind(port + offset)) {
                return false;
            }
        }
        return true;
    }

    private static boolean lock(int port) throws IOException {
        FileChannel channel = FileChannel.open(
                LOCKS.resolve(Integer.toString(port)), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.tryLock() == null) {
            channel.close();
            return false;
        }
        held.put(port, channel);
        return true;
    }

    /// The probe does not listen: a process that another thread is starting could keep a copy of it for a moment.
    public static boolean canBind(int port) {
        try (var socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
