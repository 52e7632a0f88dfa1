package io.quorate.runtime.audit;

import io.quorate.operation.RequestSize;
import io.quorate.replica.Effect;
import io.quorate.sasl.LoginListener;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the audit log on a thread of its own. Who produces more than that can write is held up: nothing is left out.
public final class AuditLog implements AutoCloseable {
    /// Operators' files name it.
    static final String LOGGER = "org.apache.zookeeper.audit.Slf4jAuditLogger";

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);
    private static final String FAILURE = "failure";
    private static final int MOST_WAITING = 10_000;

    /// A line that waits holds its request, with the values.
    private static final int MAX_WAITING_BYTES = 16 << 20;

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /// So long lines come together before they are written. Meanwhile nobody has to wake the thread, which would take
    /// the replica longer than all the rest of what it does for a line.
    private static final long GATHERING_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /// Who acts where no client does: the process's user, or as whom it has logged in for clients.
    private volatile String server = System.getProperty("user.name", "");

    private final BlockingQueue<Runnable> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final Semaphore room = new Semaphore(MAX_WAITING_BYTES);
    private final Thread writer;
    private final @Nullable AuditFile file;

    /// For the writer.
    private boolean over;

    private volatile boolean started;

    /// Unless the operator says where the lines go, they go to a file beside the other logs.
    ///
    /// @param thread makes one of some work; if that fails, the server must not go on
    public AuditLog(Function<Runnable, Thread> thread) {
        file = ownFile();
        writer = thread.apply(this::write);
        writer.setDaemon(true);
        writer.start();
    }

    /// The server is about to serve clients.
    public void serverStarted() {
        started = true;
        write(server, "serverStart", "success");
    }

    public void serverLoggedInAs(String user) {
        server = user;
    }

    private static @Nullable AuditFile ownFile() {
        String directory = System.getProperty("zookeeper.log.dir");
        // Any other back end writes where its own configuration says.
        boolean logback = LoggerFactory.getILoggerFactory().getClass().getName().startsWith("ch.qos.logback.");
        return directory == null || !logback ? null : AuditFile.openUnlessConfigured(LOGGER, directory);
    }

    private void write() {
        var lines = new ArrayDeque<Runnable>();
        try {
            while (!over) {
                lines.add(waiting.take());
                LockSupport.parkNanos(GATHERING_NANOS);
                waiting.drainTo(lines);
                while (!lines.isEmpty()) {
                    lines.remove().run();
                }
                if (file != null) {
                    file.flush();
                }
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the threads of a server are never interrupted", e);
        }
    }

    /// Blocks while too many wait.
    private void add(Runnable line) {
        // What renews a ticket may be interrupted, which put() would not have.
        if (waiting.offer(line)) {
            return;
        }
        try {
            waiting.put(line);
        } catch (InterruptedException e) {
            throw new IllegalStateException("the threads of a server are never interrupted", e);
        }
    }

    /// Also blocks while the lines that wait hold too much memory.
    private void add(long bytes, Runnable line) {
        int taken = (int) Math.min(bytes, MAX_WAITING_BYTES);
        room.acquireUninterruptibly(taken);
        add(() -> {
            line.run();
            room.release(taken);
        });
    }

    public void write(Effect.Answered answered) {
        add(RequestSize.bound(answered.request()), () -> {
            for (String line : Account.of(answered)) {
                if (Account.hasSucceeded(answered)) {
                    LOG.info(line);
                } else {
                    LOG.error(line);
                }
            }
        });
    }

    public void write(Effect.EphemeralsGone gone) {
        long bytes = gone.paths().stream().mapToLong(String::length).sum();
        add(
                bytes,
                () -> gone.paths()
                        .forEach(path -> LOG.info(new AuditLine()
                                .with("session", gone.session().toString())
                                .with("user", server)
                                .with("operation", "ephemeralZNodeDeletionOnSessionCloseOrExpire")
                                .with("znode", path)
                                .with("result", "success")
                                .toString())));
    }

    /// The server stops, and nobody has anything to tell any more. Returns when everything has been written.
    @Override
    public void close() {
        if (started) {
            write(server, "serverStop", "invoked");
        } else {
            write(server, "serverStart", FAILURE);
        }
        add(() -> over = true);
        try {
            if (!writer.join(PATIENCE)) {
                LOG.warn("The last lines of the audit log could not be written within {} s", PATIENCE.toSeconds());
            }
        } catch (InterruptedException ignored) {
            Thread.currentThread().interrupt();
        }
    }

    /// @param user null for whoever runs this server
    void write(LoginListener.Attempt attempt, @Nullable String user, boolean successful) {
        String operation = switch (attempt) {
            case LOGIN -> "login";
            case TICKET_RENEWAL -> "ticketRenewal";
        };
        write(user == null ? server : user, operation, successful ? "success" : FAILURE);
    }

    private void write(String user, String operation, String result) {
        String line = new AuditLine()
                .with("user", user)
                .with("operation", operation)
                .with("result", result)
                .toString();
        add(() -> {
            if (result.equals(FAILURE)) {
                LOG.error(line);
            } else {
                LOG.info(line);
            }
        });
    }
}
