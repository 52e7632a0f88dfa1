package io.quorate.benchmark.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// All clients of a measurement, shared out among as many threads as asked for, each with a {@link Load} of its own.
public final class Generator implements AutoCloseable {
    private final List<Load> loads = new ArrayList<>();
    private final ExecutorService threads;

    private Generator(int threads) {
        this.threads = Executors.newFixedThreadPool(threads);
    }

    /// Opens `clients` sessions, spread over the servers in turn, the first at the first.
    public static Generator connect(List<Endpoint> servers, int clients, int threads) throws IOException, LoadFailure {
        return connect(servers, clients, threads, Load.Terms.USUAL);
    }

    public static Generator connect(List<Endpoint> servers, int clients, int threads, Load.Terms terms)
            throws IOException, LoadFailure {
        int used = Math.min(threads, clients);
        var generator = new Generator(used);
        var connecting = new ArrayList<Future<Load>>();
        for (int thread = 0; thread < used; thread++) {
            int first = first(thread, used, clients);
            int own = first(thread + 1, used, clients) - first;
            var rotated = new ArrayList<>(servers);
            Collections.rotate(rotated, -first);
            connecting.add(generator.threads.submit(() -> Load.connect(rotated, own, terms)));
        }
        try {
            for (Future<Load> each : connecting) {
                generator.loads.add(result(each));
            }
            return generator;
        } catch (IOException | LoadFailure | RuntimeException e) {
            generator.close();
            throw e;
        }
    }

    /// The clients of a thread lie side by side.
    private static int first(int thread, int threads, int clients) {
        return (int) ((long) thread * clients / threads);
    }

    /// As {@link Load#run}, with one work for each client, in the order in which they were connected. Blocks.
    public Tally run(List<? extends Work> works, int inFlight, long sendNanos) throws IOException, LoadFailure {
        return run(works, inFlight, 0, sendNanos);
    }

    /// As the other {@link Load#run}.
    public Tally run(List<? extends Work> works, int inFlight, double perSecond, long sendNanos)
            throws IOException, LoadFailure {
        var running = new ArrayList<Future<Tally>>();
        for (int thread = 0; thread < loads.size(); thread++) {
            Load load = loads.get(thread);
            List<? extends Work> own = works.subList(
                    first(thread, loads.size(), works.size()), first(thread + 1, loads.size(), works.size()));
            running.add(
                    threads.submit(() -> load.run(own, inFlight, perSecond * own.size() / works.size(), sendNanos)));
        }
        return sum(running);
    }

    /// Waits for all.
    static Tally sum(List<Future<Tally>> running) throws IOException, LoadFailure {
        var sum = new Tally();
        for (Future<Tally> each : running) {
            sum.add(result(each));
        }
        return sum;
    }

    private static <T> T result(Future<T> running) throws IOException, LoadFailure {
        try {
            return running.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LoadFailure("interrupted");
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case LoadFailure failure -> throw failure;
                case IOException failure -> throw failure;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }

    /// Closes all sessions, so that none expires in the middle of what comes next. Nothing can be asked afterwards.
    public void leave() throws IOException, LoadFailure {
        for (Load load : loads) {
            load.leave();
        }
    }

    /// Hangs up. Sessions that were not closed before expire at the servers.
    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (Load load : loads) {
            load.close();
        }
    }
}
