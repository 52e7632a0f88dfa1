package io.quorate.systems;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// An application of one system. A subclass starts the system in its constructor. The driver then writes without end,
/// and replies with one line to each command on its standard input.
abstract class Driver {
    static final String ZOOKEEPER = System.getProperty("driver.zookeeper");

    /// Whether the system starts its own ZooKeeper server.
    static final boolean EMBEDDED = Boolean.getBoolean("driver.embedded");

    private static final int PAUSE_MILLIS = 200;
    private static final int PROGRESS = 10;

    final Daemons daemons = new Daemons();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicLong longestNanos = new AtomicLong();
    private int tasks;

    interface Action {
        void run() throws Exception;
    }

    /// Repeated with the same number until it succeeds.
    abstract void write(int number) throws Exception;

    abstract Set<Integer> readBack() throws Exception;

    /// An operator's task that depends on the system's watches and its leader. Repeated with a new name if it fails.
    abstract void administer(String name) throws Exception;

    void stopEmbeddedServer() throws Exception {
        daemons.stop("zookeeper");
    }

    public static void main(String[] arguments) {
        PrintStream replies = System.out;
        // Some libraries log to the standard output.
        System.setOut(System.err);
        try (var commands = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
            Driver driver = Class.forName("io.quorate.systems." + arguments[0] + "Driver")
                    .asSubclass(Driver.class)
                    .getDeclaredConstructor()
                    .newInstance();
            new Thread(driver::writeForever).start();
            for (String command = commands.readLine(); command != null; command = commands.readLine()) {
                replies.println(driver.execute(command));
            }
        } catch (Throwable failure) {
            failure.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    private Object execute(String command) throws Exception {
        switch (command) {
            case "stall" -> {
                return longestNanos.getAndSet(0) / 1_000_000;
            }
            case "exits" -> {
                return daemons.exits();
            }
            case "progress" -> {
                int goal = acknowledged.get() + PROGRESS;
                while (acknowledged.get() < goal) {
                    Thread.sleep(PAUSE_MILLIS);
                }
            }
            case "administer" -> retry(() -> administer("task" + tasks++));
            case "stop-embedded" -> stopEmbeddedServer();
            case "verify" -> verify();
            default -> throw new IllegalArgumentException(command);
        }
        return acknowledged.get();
    }

    private void verify() throws Exception {
        int count = acknowledged.get();
        Set<Integer> found = readBack();
        List<Integer> lost = IntStream.range(0, count)
                .filter(number -> !found.contains(number))
                .boxed()
                .toList();
        require(lost.isEmpty(), "acknowledged writes are lost: " + lost);
    }

    private void writeForever() {
        try {
            while (true) {
                long start = System.nanoTime();
                retry(() -> write(acknowledged.get()));
                longestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
                acknowledged.incrementAndGet();
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Has no limit: the test times out.
    static void retry(Action action) throws InterruptedException {
        while (true) {
            try {
                action.run();
                return;
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                System.err.println("Retrying after " + e);
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException(problem);
        }
    }

    /// One of the ports that the test has reserved.
    static int port(int index) {
        return Integer.parseInt(System.getProperty("driver.ports").split(",", -1)[index]);
    }

    static String address(int index) {
        return "127.0.0.1:" + port(index);
    }
}
