package io.quorate.lock;

import io.quorate.client.ClientSettings;
import io.quorate.client.Coordinator;
import io.quorate.client.Failure;
import io.quorate.client.Lease;
import io.quorate.client.Lock;
import io.quorate.client.RequestException;
import io.quorate.client.ZnodePath;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.Credentials;
import io.quorate.command.ServerOption;
import io.quorate.command.Subcommand;
import io.quorate.ensemble.MemberSearch;
import io.quorate.installation.EnsembleOptions;
import io.quorate.installation.EnsembleTarget;
import io.quorate.model.ShellWord;
import io.quorate.shell.format.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs a command on one machine at a time. Its own exit codes are those of `timeout` and `env`.
@Command(
        name = "lock",
        customSynopsis = "quorate lock [OPTION...] PATH -- COMMAND...",
        description = {
            "Runs a command while holding a lock, so that it runs on one machine at a time.",
            "It waits for the lock, releases it when the command ends, and stops the command if the lock is lost."
                    + " When the machine dies, the next one takes over after the session timeout.",
            "Curator's InterProcessMutex and kazoo's Lock at the same path are excluded, too."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "...:that of the command",
            "2:invalid arguments",
            "124:another has the lock",
            "125:the lock was lost, or no server answers",
            "126:the command cannot be started"
        },
        footerHeading = "Examples:%n",
        footer = {
            "  quorate lock --no-wait --at-least 60 /locks/report -- /usr/local/bin/report   # cron",
            "  quorate lock /locks/scheduler -- /usr/bin/scheduler                           # with a standby"
        })
public final class LockCommand extends Subcommand {
    static final int BUSY = 124;
    static final int FAILED = 125;
    static final int NOT_STARTED = 126;

    private static final Duration NO_LIMIT = Duration.ofNanos(Long.MAX_VALUE);

    @Mixin
    private EnsembleOptions ensemble = new EnsembleOptions();

    @Option(
            names = {"--wait", "-w"},
            paramLabel = "SECONDS",
            description = "Give up if another still has the lock after this time (default: wait without limit).")
    private @Nullable Integer waitSeconds;

    @Option(
            names = {"--no-wait", "-n"},
            description = "Give up at once if another has the lock.")
    private boolean noWait;

    @Option(
            names = "--at-least",
            paramLabel = "SECONDS",
            description =
                    "Keep the lock for this time even if the command ends earlier. Otherwise a machine whose clock"
                            + " is late runs a short cron job again.")
    private int atLeastSeconds;

    @Option(
            names = "--session-timeout",
            paramLabel = "SECONDS",
            defaultValue = "30",
            description = "After this time without contact, another gets the lock (default: ${DEFAULT-VALUE})."
                    + " The server limits it.")
    private int sessionSeconds;

    private String credentials = "";

    @Option(
            names = {"--quiet", "-q"},
            description = "Do not print who has the lock.")
    private boolean quiet;

    @Parameters(index = "0", paramLabel = "PATH", description = "The znode of the lock. It is created if necessary.")
    private String path = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "The command with its arguments.")
    private List<String> command = List.of();

    @Override
    protected int run() throws InterruptedException {
        blameArguments(true);
        EnsembleTarget target = ensemble.target();
        ClientConfiguration configuration = target.client();
        credentials = Objects.requireNonNullElse(configuration.credentials(target.auth()), "");
        String wrong = wrong();
        if (wrong != null) {
            return fail(INVALID, wrong);
        }

        ClientSettings settings = configuration
                .sessions()
                .apply(ClientSettings.of(ServerOption.connectString(MemberSearch.connectString(target, true)))
                        .withSessionTimeout(Duration.ofSeconds(sessionSeconds)));
        try {
            return connectAndRun(settings);
        } catch (RequestException e) {
            boolean needsLogin = e.is(Failure.SESSION_CLOSED_REQUIRE_AUTH);
            return fail(FAILED, needsLogin ? ClientConfiguration.AUTHENTICATION_ADVICE : FailureText.forZkCli(e));
        }
    }

    /// The first invalid argument, or null.
    private @Nullable String wrong() {
        List<String> arguments = commandLine().getParseResult().originalArgs();
        if (arguments.size() - arguments.indexOf("--") - 1 != command.size()) {
            return "Write -- before the command: quorate lock " + ShellWord.quoted(path) + " -- "
                    + command.stream().map(ShellWord::quoted).collect(Collectors.joining(" "));
        }
        if (waitSeconds != null && noWait) {
            return "Use either --wait or --no-wait.";
        }
        if ((waitSeconds != null && waitSeconds < 0) || atLeastSeconds < 0 || sessionSeconds < 1) {
            return "--wait and --at-least must be 0 or more seconds, --session-timeout 1 or more.";
        }
        try {
            if (!credentials.isEmpty()) {
                Credentials.parse(credentials);
            }
            ZnodePath.check(path);
        } catch (IllegalArgumentException e) {
            return "'" + path + "' is not the path of a znode: " + e.getMessage() + ".";
        }
        return path.equals("/") ? "/ cannot be a lock; name a znode below it, such as /locks/report." : null;
    }

    private int connectAndRun(ClientSettings settings) {
        Duration connectTimeout = noWait || waitSeconds != null ? Duration.ofSeconds(sessionSeconds) : NO_LIMIT;
        StopSignals signals = new StopSignals(Thread.currentThread());
        // Signals are closed first, so that none prevents the end of the session.
        try (Coordinator coordinator = LockConnection.open(settings, credentials, connectTimeout, err());
                signals) {
            return coordinator == null ? FAILED : runLocked(coordinator, settings, signals);
        } catch (InterruptedException ignored) {
            return signals.exitCode();
        }
    }

    private int runLocked(Coordinator coordinator, ClientSettings settings, StopSignals signals)
            throws InterruptedException {
        Optional<Lease> lease = acquire(coordinator.lock(path).visibleToKazoo(), settings.requestTimeoutMillis());
        if (lease.isEmpty()) {
            return BUSY;
        }
        try {
            return runCommand(lease.get(), coordinator.sessionTimeout(), signals);
        } finally {
            release(lease.get());
        }
    }

    private static void release(Lease lease) {
        try {
            lease.close();
        } catch (RequestException ignored) {
            // An ACL forbids the delete, so the end of the session releases the lock.
        }
    }

    private int runCommand(Lease lease, Duration sessionTimeout, StopSignals signals) throws InterruptedException {
        long begin = System.nanoTime();
        signals.commandRuns(true);
        int exitCode;
        try {
            exitCode = new LockedCommand(lease, sessionTimeout, path, err())
                    .run(command, () -> signals.commandRuns(false));
        } catch (IOException e) {
            return fail(NOT_STARTED, String.valueOf(e.getMessage()));
        }
        if (lease.isValid()) {
            keep(TimeUnit.SECONDS.toNanos(atLeastSeconds) - (System.nanoTime() - begin));
        }
        return exitCode;
    }

    /// @return empty if another has the lock for longer than this command may wait
    private Optional<Lease> acquire(Lock lock, int requestTimeoutMillis) throws InterruptedException {
        Duration limit = noWait ? Duration.ZERO : waitSeconds == null ? NO_LIMIT : Duration.ofSeconds(waitSeconds);
        long begin = System.nanoTime();
        while (true) {
            try {
                Optional<String> holder = lock.holder();
                if (holder.isPresent()) {
                    reportOwner(holder.get());
                    return waitFor(lock, limit.minusNanos(System.nanoTime() - begin));
                }
                Optional<Lease> lease = lock.tryAcquire();
                if (lease.isPresent()) {
                    return lease;
                }
            } catch (RequestException e) {
                // tryAcquire gives up early in an outage, but even --no-wait waits for the servers.
                long patienceNanos = Math.max(limit.toNanos(), TimeUnit.MILLISECONDS.toNanos(requestTimeoutMillis));
                if (!e.is(Failure.REQUEST_TIMEOUT) || System.nanoTime() - begin >= patienceNanos) {
                    throw e;
                }
            }
        }
    }

    private static Optional<Lease> waitFor(Lock lock, Duration time) throws InterruptedException {
        try {
            return time.isPositive() ? Optional.of(lock.acquire(time)) : Optional.empty();
        } catch (TimeoutException e) {
            if (e.getCause() instanceof RequestException noServer) {
                throw noServer;
            }
            return Optional.empty();
        }
    }

    private void reportOwner(String owner) {
        if (!quiet) {
            warn((owner.isBlank() ? "Another client" : owner) + " has " + path + (noWait ? "." : "; waiting."));
        }
    }

    /// Ends early after a signal: the command has done its work.
    private static void keep(long nanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException ignored) {
            // The lock is released.
        }
    }
}
