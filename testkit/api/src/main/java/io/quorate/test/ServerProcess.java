package io.quorate.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The child process that runs all ensembles of this JVM, and the thread that reads its replies. The process exits when
/// its standard input is closed, so it also exits if this JVM is killed. The protocol is described in the server's
/// `SharedProcess`.
///
/// Copies of the kit in other class loaders find the thread by its name, and use it as a `UnaryOperator`. It outlives
/// the loader that has started it, which may be closed, so it must not use other classes of the kit once it runs.
final class ServerProcess extends Thread implements UnaryOperator<List<String>> {
    /// The first word of the reply if the process has exited. The second word is the reason.
    static final String EXITED = "exited";

    static final String THREAD_PREFIX = "quorate-test-process-";

    /// Starts each reply, as the JVM may print other lines.
    private static final String REPLY_PREFIX = "reply ";

    private final Process process;
    private final OutputStream requests;
    private final AtomicLong lastId = new AtomicLong();
    private final Map<String, CompletableFuture<List<String>>> inFlight = new ConcurrentHashMap<>();

    /// The reply to all requests once the process has exited.
    private volatile @Nullable List<String> exited;

    private ServerProcess(ThreadGroup group, String name, Process process) {
        super(group, null, name, 0, false);
        this.process = process;
        requests = process.getOutputStream();
        setDaemon(true);
        setContextClassLoader(null);
    }

    /// Returns the running process for this Java and these jars. Starts it if there is none.
    static UnaryOperator<List<String>> shared(Path javaHome, String classPath) throws IOException {
        String name = THREAD_PREFIX
                + Integer.toHexString(List.of(javaHome.toString(), classPath).hashCode());
        // Test runners interrupt or report the threads that remain in the group of a test.
        ThreadGroup root = Objects.requireNonNull(currentThread().getThreadGroup());
        while (root.getParent() != null) {
            root = root.getParent();
        }
        // An interned string is the same object in all class loaders.
        Object lock = name.intern();
        synchronized (lock) {
            for (Thread thread : threadsOf(root)) {
                if (thread.getName().equals(name)) {
                    @SuppressWarnings("unchecked") // its class may be that of another loader
                    var running = (UnaryOperator<List<String>>) thread;
                    return running;
                }
            }
            var started = new ServerProcess(root, name, launch(javaHome, classPath));
            started.start();
            return started;
        }
    }

    private static List<Thread> threadsOf(ThreadGroup group) {
        for (int capacity = 32; ; capacity *= 2) {
            var threads = new Thread[capacity];
            int count = group.enumerate(threads, false);
            if (count < capacity) {
                return Arrays.asList(threads).subList(0, count);
            }
        }
    }

    private static Process launch(Path javaHome, String classPath) throws IOException {
        var builder = new ProcessBuilder(
                javaHome.resolve("bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                // Compiles sooner what runs once per start. A TestingCluster of three takes about 15 % less time.
                "-XX:CompileThresholdScaling=0.05",
                // Without this, a killed JVM leaves its hsperfdata file behind.
                "-XX:-UsePerfData",
                // The heap starts small, and one collection shrinks it again.
                "-Xms32m",
                "-XX:-ShrinkHeapInSteps",
                // Later tests get a new process instead of a broken one.
                "-XX:+ExitOnOutOfMemoryError",
                // To read each ensemble's krb5.conf.
                "--add-exports=java.security.jgss/sun.security.krb5=ALL-UNNAMED",
                "-cp",
                classPath,
                ServerClasses.class.getName(),
                ServerClasses.SHARED);
        // These variables hold options for the test's Java version, such as agents and garbage collectors.
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /// Sends a request and waits for its reply, even if the calling thread is interrupted.
    @Override
    public List<String> apply(List<String> request) {
        String id = String.valueOf(lastId.incrementAndGet());
        String line = request.stream()
                .map(word -> URLEncoder.encode(word, UTF_8))
                .collect(Collectors.joining(" ", id + " ", "\n"));
        var reply = new CompletableFuture<List<String>>();
        inFlight.put(id, reply);
        try {
            synchronized (requests) {
                requests.write(line.getBytes(UTF_8));
                requests.flush();
            }
        } catch (IOException ignored) {
            // The process has exited. The reader reports that.
        }
        List<String> lastReply = exited;
        try {
            return lastReply == null ? reply.join() : lastReply;
        } finally {
            inFlight.remove(id);
        }
    }

    @Override
    public void run() {
        try (var output = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                onLine(line);
            }
        } catch (IOException ignored) {
            // Treat a read error as end-of-stream.
        } finally {
            // Its ports and directories are free only after it has exited.
            int code = process.destroyForcibly().onExit().join().exitValue();
            // From here on, the next start launches a new process.
            setName(THREAD_PREFIX + EXITED);
            List<String> lastReply =
                    List.of(EXITED, "the server process has exited with code " + code + "; see standard error");
            exited = lastReply;
            inFlight.values().forEach(reply -> reply.complete(lastReply));
        }
    }

    private void onLine(String line) {
        String[] words = line.split(" ", -1);
        CompletableFuture<List<String>> reply = line.startsWith(REPLY_PREFIX) ? inFlight.get(words[1]) : null;
        if (reply == null) {
            System.err.println(line);
        } else {
            reply.complete(List.of(words[2], URLDecoder.decode(words[3], UTF_8)));
        }
    }
}
