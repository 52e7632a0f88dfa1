package io.quorate.benchmark.load;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/// Retries a request at servers that are starting or electing a leader, until one of them replies.
public final class FirstReply {
    /// The reply timeout of a client, and its shortest pause between two attempts.
    private record Pace(int replyTimeoutMillis, int pauseMillis) {}

    /// The reply timeout is short, because a server may lose a request when it changes its role.
    private static final Pace QUICK = new Pace(300, 1);

    /// For a server that holds requests during an election: a short timeout would discard those about to succeed.
    private static final Pace PATIENT = new Pace(10_000, 50);

    private static final int SESSION_MILLIS = 10_000;

    /// The pause grows to a hundredth of the time waited. ZooKeeper logs a stack trace for each connection while it
    /// loads its data, which would slow down the start that is measured.
    private static final int PAUSES_PER_WAIT = 100;

    /// ZooKeeper needs minutes for ten million znodes on a slow machine.
    private static final int TIMEOUT_SECONDS = 600;

    private FirstReply() {}

    /// Returns when one of the servers has opened a session and answered a read.
    public static void toRead(List<Endpoint> servers) throws LoadFailure {
        await(servers, new Request.Watchable(OpCode.EXISTS, "/", false), List.of(QUICK));
    }

    /// Returns when one of the servers has opened a session and acknowledged a write.
    public static void toWrite(List<Endpoint> servers) throws LoadFailure {
        await(servers, new Request.SetData("/", new byte[1], -1), List.of(QUICK, PATIENT));
    }

    private static void await(List<Endpoint> servers, Request request, List<Pace> paces) throws LoadFailure {
        List<Callable<Boolean>> attempts = servers.stream()
                .flatMap(server -> paces.stream().map(pace -> (Callable<Boolean>) () -> retry(server, request, pace)))
                .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.invokeAny(attempts, TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LoadFailure("interrupted");
        } catch (ExecutionException | TimeoutException e) {
            throw new LoadFailure("no server replied within " + TIMEOUT_SECONDS + " s");
        }
    }

    /// Retries until the request succeeds, or the thread is interrupted because another server has replied.
    private static boolean retry(Endpoint server, Request request, Pace pace) {
        var timeouts = new Load.Timeouts(SESSION_MILLIS, pace.replyTimeoutMillis());
        long pauseNanos = TimeUnit.MILLISECONDS.toNanos(pace.pauseMillis());
        var buffers = Connection.Buffers.small();
        long begin = System.nanoTime();
        while (!Thread.interrupted()) {
            try (Load load = Load.connect(List.of(server), 1, timeouts, buffers)) {
                List<Script> once = List.of(Script.of(request));
                if (load.run(once, 1, Load.UNTIL_EXHAUSTED).errorCount() == 0) {
                    return true;
                }
            } catch (IOException e) {
                // The server is not ready yet.
            }
            LockSupport.parkNanos(Math.max(pauseNanos, (System.nanoTime() - begin) / PAUSES_PER_WAIT));
        }
        return false;
    }
}
