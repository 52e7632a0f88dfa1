package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Command;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/// For tests in which Lincheck chooses where threads are switched. They use JUnit's assertions, as Lincheck calls
/// `equals` on objects whose methods run, and AssertJ's forbid that.
public final class Interleavings {
    private Interleavings() {}

    /// Runs each part on a thread of its own, and waits for all. A part must not throw.
    public static void concurrently(Runnable... parts) {
        List<Thread> threads = new ArrayList<>();
        for (Runnable part : parts) {
            threads.add(new Thread(part));
        }
        threads.forEach(Thread::start);
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /// The tasks of an event loop. It never waits, so a lost wake-up shows as work that is left undone.
    public static final class Loop implements Executor {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        /// Only one thread at a time may call this.
        public void runUntilIdle() {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
        }
    }

    /// A bug in `type`: the source has `wrong` instead of `right`.
    public record Fault(Class<?> type, String right, String wrong) {
        /// Runs the test `method` in a JVM that has this bug, and asserts that one of its assertions fails.
        public void assertFoundBy(Class<?> test, String method, Path scratch) throws IOException {
            String source =
                    Files.readString(Path.of("src/main/java", type.getName().replace('.', '/') + ".java"));
            assertThat(source).containsOnlyOnce(right);
            Path file =
                    Files.writeString(scratch.resolve(type.getSimpleName() + ".java"), source.replace(right, wrong));
            Jdk.tool("javac", "-cp", Jdk.CLASS_PATH, "-proc:none", "-d", scratch.toString(), file.toString())
                    .run()
                    .succeeded();

            Command.Outcome outcome = Jdk.java(
                            "-XX:+EnableDynamicAgentLoading", Interleavings.class.getName(), test.getName(), method)
                    .with("CLASSPATH", scratch + File.pathSeparator + Jdk.CLASS_PATH)
                    .run();

            assertThat(outcome.err()).contains("LincheckAssertionError", "AssertionFailedError");
        }
    }

    /// Runs one test. The arguments are its class and its method.
    public static void main(String[] arguments) throws ReflectiveOperationException {
        Class<?> test = Class.forName(arguments[0]);
        Constructor<?> constructor = test.getDeclaredConstructor();
        Method method = test.getDeclaredMethod(arguments[1]);
        constructor.setAccessible(true);
        method.setAccessible(true);
        method.invoke(constructor.newInstance());
    }
}
