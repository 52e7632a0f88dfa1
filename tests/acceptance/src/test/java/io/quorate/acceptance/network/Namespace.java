package io.quorate.acceptance.network;

import io.quorate.acceptance.harness.Libc;
import io.quorate.harness.Command;
import io.quorate.harness.ProcessReaper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// A network namespace that a sleeping process holds. It has no name, so it ends with its last process and socket.
record Namespace(Process holder, Path directory) implements AutoCloseable {
    /// The PATH of a user may lack `ip` and `nft`.
    private static final String PATH = "PATH=$PATH:/usr/sbin\n";

    private static final String HOLD = PATH + "ip link set lo up && echo && exec -a \"$0\" sleep 1d";

    static Namespace create(Path directory) throws IOException {
        Path log = directory.resolve("namespace.log");
        Process holder = Command.of("unshare", "--net", "bash", "-c", HOLD, ProcessReaper.MARKER)
                .startWithPipes(log);
        // Until it prints its line, the holder may still be in the machine's network.
        if (holder.getInputStream().read() < 0) {
            throw new IOException("cannot create a network namespace: " + Files.readString(log));
        }
        return new Namespace(holder, directory);
    }

    private Path file() {
        if (!holder.isAlive()) {
            throw new IllegalStateException("the namespace of " + directory + " is closed");
        }
        return Path.of("/proc/" + holder.pid() + "/ns/net");
    }

    /// For {@link Command#through}.
    List<String> launcher() {
        return List.of("nsenter", "--net=" + file());
    }

    /// Runs a shell script that must succeed, and returns its output.
    String run(String script) {
        return Command.of("sh", "-ec", PATH + script)
                .through(launcher())
                .in(directory)
                .run()
                .succeeded();
    }

    /// Runs a task on a new thread in the namespace. The sockets, platform threads and processes that the task creates
    /// are in the namespace, too.
    <T> T call(Callable<T> task) throws ExecutionException, InterruptedException {
        var future = new FutureTask<T>(() -> {
            Libc.enterNetwork(file());
            return task.call();
        });
        Thread.ofPlatform().daemon().start(future);
        return future.get();
    }

    @Override
    public void close() {
        Process _ = holder.destroyForcibly().onExit().join();
    }
}
