package io.quorate.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/// Clients control the depth of the tree, so no code may recurse over it.
final class DeepTreeTest {
    private static final int DEPTH = 5000;
    private static final int STACK_BYTES = 200_000;

    private Tree tree = Tree.initial();

    private void create(String path, String data) {
        TxnHeader header = new TxnHeader(new SessionId(1), 0, tree.zxid().next(), 0);
        tree = tree.apply(header, new Txn.Create(OpCode.CREATE, path, data.getBytes(UTF_8), Acl.OPEN, false, 1, 0))
                .tree();
    }

    private long countedAfterARestart() {
        StringBuilder path = new StringBuilder();
        for (int i = 0; i < DEPTH; i++) {
            create(path.append("/a").toString(), "");
        }
        create("/zookeeper/quota/a", "");
        create(Quota.limitsPath("/a"), "count=5");
        create(Quota.usagePath("/a"), "");
        TreeBuilder builder = new TreeBuilder();
        tree.znodes().forEachRemaining(builder::znode);
        Quota quota = builder.build(tree.zxid()).quotaOf(path.toString());
        return quota == null ? 0 : quota.usage().count();
    }

    @Test
    void aDeepTreeIsWrittenReadAndCounted() throws Exception {
        FutureTask<Long> count = new FutureTask<>(this::countedAfterARestart);
        new Thread(null, count, "small stack", STACK_BYTES).start();
        assertThat(count.get()).isEqualTo(DEPTH);
    }
}
