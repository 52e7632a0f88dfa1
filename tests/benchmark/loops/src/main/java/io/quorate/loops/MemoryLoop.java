package io.quorate.loops;

import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// Looking at one place in memory that tells which is the next: what each step of a lookup takes at least, in a tree of
/// this size.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(value = 1, jvmArgsAppend = "-Xmx4g")
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 5, time = 1)
public class MemoryLoop {
    /// What a processor fetches at a time: 64 bytes.
    private static final int LINE_INTS = 16;

    /// Of 10,000 znodes, and of ten million.
    @Param({"2", "2000"})
    private int megabytes;

    private int[] places = {};
    private int here;

    /// One way through all lines in random order that ends where it began (Sattolo, 1986).
    @Setup
    public void connect() {
        int lines = megabytes * (1 << 20) / Integer.BYTES / LINE_INTS;
        places = new int[lines * LINE_INTS];
        for (int line = 0; line < lines; line++) {
            places[line * LINE_INTS] = line * LINE_INTS;
        }
        RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
        for (int line = lines - 1; line > 0; line--) {
            int other = random.nextInt(line) * LINE_INTS;
            int kept = places[line * LINE_INTS];
            places[line * LINE_INTS] = places[other];
            places[other] = kept;
        }
    }

    @Benchmark
    public int look() {
        here = places[here];
        return here;
    }
}
