package io.quorate.acceptance.harness;

import io.quorate.runtime.ExitCode;
import io.quorate.runtime.Server;
import io.quorate.runtime.StartFailedException;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.storage.StorageFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A server in the test's JVM, with real sockets and files. Where a process would exit, only this server stops, and
/// the exit code is recorded.
final class EmbeddedServer implements RunningServer {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedServer.class);

    private final CompletableFuture<Integer> exit = new CompletableFuture<>();
    private final Thread main;

    /// Returns at once, like the start of a process.
    EmbeddedServer(Flavor flavor, Path config, Path log, Map<String, String> properties) {
        main = Thread.ofPlatform().daemon().name("main").start(() -> {
            try (var _ = ServerScope.enter(log, properties)) {
                run(flavor, config, properties);
            }
        });
    }

    private void run(Flavor flavor, Path config, Map<String, String> properties) {
        try (var _ = flavor == Flavor.QUORATE
                ? startQuorate(config, this::exit)
                : ZooKeeperLoader.start(config, properties, this::exit)) {
            int _ = exit.join();
        } catch (Exception | Error e) { // the edge of a thread
            LOG.error("Exiting abnormally: {}", e.getMessage(), e);
            exit.obtrudeValue(
                    switch (e) {
                        case InvalidConfigException _ -> ExitCode.INVALID_INVOCATION.number();
                        case StorageFailure failure -> failure.exitCode();
                        case StartFailedException failure -> failure.exitCode().number();
                        default -> ExitCode.UNEXPECTED.number();
                    });
        }
    }

    private static AutoCloseable startQuorate(Path file, IntConsumer halt) throws InvalidConfigException {
        ServerConfig config = ConfigReader.read(List.of(file.toString()), System.getProperties());
        config.warnings().forEach(LOG::warn);
        return Server.start(config, halt);
    }

    private void exit(int code) {
        boolean _ = exit.complete(code);
    }

    @Override
    public boolean alive() {
        return main.isAlive();
    }

    @Override
    public void terminate() {
        exit(ExitCode.NORMAL.number());
    }

    /// Threads cannot be killed, so this is an orderly shutdown, too.
    @Override
    public void kill() {
        terminate();
    }

    @Override
    public boolean awaitExit(Duration timeout) throws InterruptedException {
        return main.join(timeout);
    }

    @Override
    public int exitCode() {
        return exit.resultNow();
    }
}
