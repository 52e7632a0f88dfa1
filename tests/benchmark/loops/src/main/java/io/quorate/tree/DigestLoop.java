package io.quorate.tree;

import io.quorate.loops.Microbenchmark;
import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import org.openjdk.jmh.annotations.Benchmark;

/// The digest of one znode. A txn computes two of them to update the tree's digest.
public class DigestLoop extends Microbenchmark {
    private final ZnodeContent content = new ZnodeContent(new byte[100], Acl.OPEN, StoredStat.ZERO);

    @Benchmark
    public int digest() {
        return ZnodeDigest.of("/some/path/of/thirty/characters", content);
    }
}
