package io.quorate.loops;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// Lookups and txns on random znodes of a small and a large tree.
public class TreeLoop extends Microbenchmark {
    private static final int CHILDREN = 1000;

    /// The number of precomputed paths; a power of two.
    private static final int PATHS = 1 << 16;

    @Param({"10000", "1000000"})
    private int znodes;

    private final String[] paths = new String[PATHS];
    private Tree tree = Tree.initial();
    private long zxid;
    private int next;

    @Setup
    public void fill() {
        for (int i = 0; i < znodes; i++) {
            if (i % CHILDREN == 0) {
                apply(create("/" + i / CHILDREN));
            }
            apply(create(path(i)));
        }
        for (int i = 0; i < PATHS; i++) {
            // A prime stride, so that consecutive paths are far apart.
            paths[i] = path((int) (i * 7_919L % znodes));
        }
    }

    private static String path(int number) {
        return "/" + number / CHILDREN + "/znode-" + number;
    }

    private static Txn create(String path) {
        return new Txn.Create(OpCode.CREATE, path, new byte[100], Acl.OPEN, false, 1, 0);
    }

    private void apply(Txn txn) {
        zxid++;
        tree = tree.apply(new TxnHeader(new SessionId(1), 1, new Zxid(zxid), zxid), txn)
                .tree();
    }

    private String nextPath() {
        return paths[next++ & (PATHS - 1)];
    }

    @Benchmark
    public @Nullable Znode find() {
        return tree.find(nextPath());
    }

    @Benchmark
    public Tree setData() {
        apply(new Txn.SetData(OpCode.SET_DATA, nextPath(), new byte[100], 1));
        return tree;
    }

    /// Two txns.
    @Benchmark
    public Tree createAndDelete() {
        String path = nextPath() + "-new";
        apply(create(path));
        apply(new Txn.Delete(OpCode.DELETE, path));
        return tree;
    }
}
