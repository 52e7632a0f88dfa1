package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The txns of one batch change the same pages in place. Clients and other threads must not notice.
class BatchedWritesTest {
    private static final long LEADER = 3;

    private final LockstepEnsemble ensemble = new LockstepEnsemble(3);

    @BeforeEach
    void createTheZnode() {
        ensemble.begin();
        ensemble.open(LEADER).create("/a");
        ensemble.settle();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, LEADER})
    void readSeesTheWriteBeforeItAndNoLaterOne(long id) {
        TestClient client = ensemble.open(id);
        TestClient other = ensemble.open(id);
        Tree published = ensemble.tree(id);
        List<Integer> reads = new ArrayList<>();
        ensemble.server(id).freeze();
        for (int i = 0; i < 4; i++) {
            client.setData("/a");
            other.setData("/a");
            reads.add(client.exists("/a"));
        }
        ensemble.server(id).thawInOneBatch();
        // A follower gets all proposals in one batch, and all commits in the next.
        for (int batch = 0; batch < 3; batch++) {
            ensemble.server(id).freeze();
            ensemble.settle();
            ensemble.server(id).thawInOneBatch();
        }
        ensemble.settle();
        assertThat(reads.stream().map(client::versionIn)).containsExactly(1, 3, 5, 7);
        assertThat(versionIn(published)).isZero();
        assertThat(versionIn(ensemble.tree(id))).isEqualTo(8);
    }

    @Test
    void failedMultiLeavesNoTraceInItsBatch() {
        TestClient client = ensemble.open(LEADER);
        ensemble.server(LEADER).freeze();
        client.setData("/a");
        client.setData("/a");
        client.send(Requests.multi(new Request.SetData("/a", new byte[1], -1), new Request.Check("/missing", -1)));
        int last = client.setData("/a");
        ensemble.server(LEADER).thawInOneBatch();
        ensemble.settle();
        assertThat(client.versionIn(last)).isEqualTo(3);
        Tree follower = ensemble.tree(1);
        assertThat(ensemble.tree(LEADER).digest()).isEqualTo(follower.digest());
    }

    private static int versionIn(Tree tree) {
        return Objects.requireNonNull(tree.find("/a")).version();
    }
}
