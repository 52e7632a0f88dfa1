package io.quorate.runtime.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The parameter is the length of the values: short ones are stored inside their znodes.
final class BoundedTreeReceiverTest {
    private static Tree tree(int znodes, int valueBytes, int content) {
        Tree tree = Tree.initial();
        for (int i = 0; i < znodes; i++) {
            byte[] data = new byte[valueBytes];
            Arrays.fill(data, (byte) content);
            var header = new TxnHeader(new SessionId(1), i, Zxid.of(1, i + 1), 0);
            var create = new Txn.Create(OpCode.CREATE, i == 0 ? "/a" : "/a/" + i, data, Acl.OPEN, false, i + 1, 0);
            tree = tree.apply(header, create).tree();
        }
        return tree.seal();
    }

    private static Event receive(Tree sent, Tree own, long capacityBytes) {
        var receiver = new BoundedTreeReceiver(sent.zxid(), TtlForms.MARKED, own, capacityBytes);
        sent.znodes().forEachRemaining(receiver.sink()::znode);
        return receiver.complete(new LinkId(1));
    }

    private static void assertReceived(Tree sent, Tree own, long capacityBytes) {
        assertThat(receive(sent, own, capacityBytes)).isInstanceOfSatisfying(Event.SnapshotReceived.class, received -> {
            assertThat(received.tree().contentEquals(sent)).isTrue();
            assertThat(received.tree().memoryBytes()).isEqualTo(sent.memoryBytes());
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {900, 5000})
    void unchangedZnodesTakeMemoryOnlyOnce(int valueBytes) {
        Tree sent = tree(100, valueBytes, 1);
        long capacityBytes = sent.memoryBytes() * 11 / 10;

        assertReceived(sent, tree(95, valueBytes, 1), capacityBytes);
        assertThat(receive(sent, tree(95, valueBytes, 2), capacityBytes)).isInstanceOf(Event.SnapshotTooLarge.class);
        assertReceived(sent, tree(95, valueBytes, 2), Long.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(ints = {900, 5000})
    void aTreeThatDoesNotFitIsMeasured(int valueBytes) {
        Tree sent = tree(100, valueBytes, 1);

        assertThat(receive(sent, Tree.initial(), 20_000))
                .isInstanceOfSatisfying(
                        Event.SnapshotTooLarge.class,
                        refused -> assertThat(refused.treeBytes())
                                .isBetween(sent.memoryBytes() - 1000, sent.memoryBytes()));
    }
}
