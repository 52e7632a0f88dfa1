package io.quorate.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/// Clients control the depth of the tree, so no code may recurse over it.
final class DeepTreeTest {
    private static final int DEPTH = 5000;
    private static final int STACK_BYTES = 200_000;

    private Tree tree = Tree.initial();

    private void create(String path, String data) {
        tree = Trees.with(tree, path, data.getBytes(UTF_8));
    }

    private long countedAfterARestart() {
        StringBuilder path = new StringBuilder();
        for (int i = 0; i < DEPTH; i++) {
            create(path.append("/a").toString(), "");
        }
        create("/zookeeper/quota/a", "");
        create(Quota.limitsPath("/a"), "count=5");
        create(Quota.usagePath("/a"), "");
        Quota quota = Trees.restarted(tree).quotaOf(path.toString());
        return quota == null ? 0 : quota.usage().count();
    }

    @Test
    void aDeepTreeIsWrittenReadAndCounted() throws Exception {
        FutureTask<Long> count = new FutureTask<>(this::countedAfterARestart);
        new Thread(null, count, "small stack", STACK_BYTES).start();
        assertThat(count.get()).isEqualTo(DEPTH);
    }
}
