package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// The digest of one znode. A txn computes two of them to update the tree's digest.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class DigestLoop {
    private final ZnodeContent content = new ZnodeContent(new byte[100], Acl.OPEN, StoredStat.ZERO);

    @Benchmark
    public int digest() {
        return ZnodeDigest.of("/some/path/of/thirty/characters", content);
    }
}
