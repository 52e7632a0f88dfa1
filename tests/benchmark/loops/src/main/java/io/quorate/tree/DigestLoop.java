package io.quorate.tree;

import io.quorate.loops.Microbenchmark;
import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import java.nio.charset.StandardCharsets;
import org.openjdk.jmh.annotations.Benchmark;

/// The digest of one znode. A txn computes one for each znode that it writes.
public class DigestLoop extends Microbenchmark {
    private static final String PATH = "/some/path/of/thirty/characters";

    private final byte[] path = PATH.getBytes(StandardCharsets.UTF_8);
    private final byte[] record =
            Znode.recordOf(Znode.at(PATH, new ZnodeContent(new byte[100], Acl.OPEN, StoredStat.ZERO)));
    private final ZnodeDigest digest = new ZnodeDigest();

    @Benchmark
    public int digest() {
        return digest.of(path, path.length, record, null);
    }
}
