package io.quorate.benchmark.survey;

import io.quorate.benchmark.ensemble.CpuClock;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.survey.Feature.Measure;
import io.quorate.benchmark.survey.Finding.Cost;
import io.quorate.harness.FourLetterWord;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/// The measurement of one feature at one size on one product, summed over its turns.
final class Trial implements AutoCloseable {
    private static final int MAX_WARM_UPS = 3;

    private final Feature feature;
    private final CpuClock cpu;
    private final Fixture fixture;
    private final Feature.Operation operation;
    private long operations;
    private long nanos;
    private long requests;
    private long words;
    private long elapsedNanos;

    Trial(Feature feature, Target target, int size, int inFlight) throws IOException {
        this.feature = feature;
        cpu = feature.measure == Measure.SERVER_CPU ? target.cpu() : new CpuClock(List.of(ProcessHandle.current()));
        Fixture.Clock clock = feature.measure == Measure.WALL_CLOCK ? System::nanoTime : cpu::nanos;
        var prepared = new Fixture(target, clock, size, inFlight);
        fixture = prepared;
        try {
            operation = naming(prepared, () -> feature.preparation.prepare(prepared));
        } catch (IOException e) {
            try (prepared) {
                throw e;
            }
        }
    }

    /// Adds the product and the size to a failure. The harness reports failures as assertion errors.
    private static <T> T naming(Fixture fixture, Callable<T> work) throws IOException {
        try {
            return work.call();
        } catch (Exception | AssertionError e) {
            String reason = e instanceof LoadFailure ? e.getMessage() : e.toString();
            throw new IOException(fixture.target.product().name() + " at size " + fixture.size + ": " + reason, e);
        }
    }

    /// Runs the operation without measuring it.
    void run(Duration duration) throws IOException {
        long _ = repeat(duration);
    }

    /// Runs the operation for the duration, and again while the JIT compilers are busy.
    void warmUp(Duration duration) throws IOException {
        for (int i = 0; i < MAX_WARM_UPS && feature.warmsUp(); i++) {
            long compiling = cpu.compilerNanos();
            long working = fixture.nanos();
            run(duration);
            if (cpu.compilerNanos() - compiling < (fixture.nanos() - working) / 4) {
                return;
            }
        }
    }

    /// Runs the operation at least once.
    void measure(Duration duration) throws IOException {
        long requestsBefore = receivedRequests();
        long begin = System.nanoTime();
        long before = fixture.nanos();
        operations += repeat(duration);
        nanos += fixture.nanos() - before;
        elapsedNanos += System.nanoTime() - begin;
        requests += receivedRequests() - requestsBefore;
    }

    private long repeat(Duration duration) throws IOException {
        long end = System.nanoTime() + duration.toNanos();
        return naming(fixture, () -> {
            long count = 0;
            do {
                count += operation.run();
            } while (System.nanoTime() - end < 0);
            return count;
        });
    }

    /// Those of all sessions but the fixture's own.
    private long receivedRequests() throws IOException {
        if (feature.measure != Measure.CLIENT_CPU) {
            return 0;
        }
        String reply = FourLetterWord.ask(fixture.target.port("clientPort"), "srvr");
        // The server counts each word as a request.
        words++;
        return Long.parseLong(FourLetterWord.field(reply, "Received").orElseThrow())
                - words
                - fixture.session.requests();
    }

    boolean hasRunFor(Duration duration) {
        return elapsedNanos >= duration.toNanos();
    }

    Cost cost() {
        return new Cost((double) nanos / operations, (double) requests / operations);
    }

    @Override
    public void close() throws IOException {
        naming(fixture, () -> {
            fixture.close();
            return fixture;
        });
    }
}
