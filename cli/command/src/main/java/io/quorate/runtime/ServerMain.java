package io.quorate.runtime;

import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.disk.Startup;
import io.quorate.runtime.monitoring.HeapTrimmer;
import io.quorate.storage.StorageFailure;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a server: `ServerMain <zoo.cfg>`, or `ServerMain <port> <dataDir> [tickTime] [maxClientCnxns]` for a
/// standalone one. Exit codes: see {@link ExitCode}.
public final class ServerMain {
    private static final Logger LOG = LoggerFactory.getLogger(ServerMain.class);
    private static final String USAGE = "Usage: ServerMain configfile | port datadir [ticktime] [maxcnxns]";
    private static final int MAX_ARGUMENTS = 4;

    private ServerMain() {}

    public static void main(String[] arguments) {
        DnsCache.shorten();
        // The id is in the configuration, which is not read yet.
        LogServerId.set("");
        int code = run(List.of(arguments));
        if (code != ExitCode.NORMAL.number()) {
            // No server runs, so no shutdown hook is needed.
            Runtime.getRuntime().halt(code);
        }
        // The server's threads keep the process alive.
    }

    private static int run(List<String> arguments) {
        if (arguments.isEmpty() || arguments.size() > MAX_ARGUMENTS) {
            LOG.error("Invalid arguments, exiting abnormally: {}", arguments);
            System.err.println(USAGE);
            System.err.println("Invalid arguments, exiting abnormally");
            return ExitCode.INVALID_INVOCATION.number();
        }
        LOG.info("Quorate {} (commit {})", Version.current().line(), Commit.current());
        ServerConfig config = null;
        try {
            config = ConfigReader.read(arguments, System.getProperties());
            start(config);
            return ExitCode.NORMAL.number();
        } catch (InvalidConfigException e) {
            LOG.error("Invalid config, exiting abnormally: {}", e.getMessage());
            System.err.println("Invalid config, exiting abnormally");
            return ExitCode.INVALID_INVOCATION.number();
        } catch (StorageFailure e) {
            LOG.error("Unable to access datadir, exiting abnormally: {}", e.getMessage(), e.getCause());
            if (config != null && e.isDamage()) {
                LOG.error("{}", new Startup(config).advice());
            }
            System.err.println("Unable to access datadir, exiting abnormally");
            return e.exitCode();
        } catch (StartFailedException e) {
            LOG.error("{}", e.getMessage());
            System.err.println(e.getMessage());
            return e.exitCode().number();
        } catch (RuntimeException | Error e) { // threads that were started must not keep the process alive
            LOG.error("Unexpected exception, exiting abnormally", e);
            return ExitCode.UNEXPECTED.number();
        }
    }

    private static void start(ServerConfig config) {
        LogServerId.set(config.membership().self().toString());
        LOG.info("Reading configuration from: {}", config.file() == null ? "the arguments" : config.file());
        config.warnings().forEach(LOG::warn);
        ServerConfig.Membership membership = config.membership();
        LOG.info(
                "Server {} {}, data in {}, log in {}",
                membership.self(),
                membership.standalone()
                        ? "alone"
                        : "of " + membership.ensemble().members().keySet(),
                config.directories().data(),
                config.directories().log());
        long began = System.nanoTime();
        AtomicReference<Server> started = new AtomicReference<>();
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("stop").unstarted(() -> stop(started.get())));
        started.set(Server.start(config, code -> Runtime.getRuntime().halt(code)));
        HeapTrimmer.start();
        LOG.info("Started in {} ms", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
    }

    /// @param server null if it has not started yet
    private static void stop(@Nullable Server server) {
        LOG.info("Asked to stop");
        if (server != null) {
            server.close();
        }
        // An orderly stop is a success, also after a signal.
        Runtime.getRuntime().halt(ExitCode.NORMAL.number());
    }
}
