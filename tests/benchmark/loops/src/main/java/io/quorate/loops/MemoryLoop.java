package io.quorate.loops;

import java.util.random.RandomGenerator;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.Warmup;

/// Pointer chasing: the minimum cost of each step of a lookup in a tree of this size.
@Fork(value = 1, jvmArgsAppend = "-Xmx4g")
@Warmup(iterations = 2, time = 1)
public class MemoryLoop extends Microbenchmark {
    /// A cache line of 64 bytes.
    private static final int LINE_INTS = 16;

    /// The sizes of trees with 10,000 and with ten million znodes.
    @Param({"2", "2000"})
    private int megabytes;

    private int[] memory = {};
    private int position;

    /// Links all cache lines into one random cycle (Sattolo, 1986).
    @Setup
    public void connect() {
        int lines = megabytes * (1 << 20) / Integer.BYTES / LINE_INTS;
        memory = new int[lines * LINE_INTS];
        for (int line = 0; line < lines; line++) {
            memory[line * LINE_INTS] = line * LINE_INTS;
        }
        RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
        for (int line = lines - 1; line > 0; line--) {
            int other = random.nextInt(line) * LINE_INTS;
            int kept = memory[line * LINE_INTS];
            memory[line * LINE_INTS] = memory[other];
            memory[other] = kept;
        }
    }

    @Benchmark
    public int look() {
        position = memory[position];
        return position;
    }
}
