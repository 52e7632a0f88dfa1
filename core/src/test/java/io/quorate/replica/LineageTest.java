package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.voting.Lineage;
import io.quorate.tree.Tree;
import org.junit.jupiter.api.Test;

final class LineageTest {
    private static final long ID = 5_000;

    @Test
    void znodeFromBeforeAHistoryShowsThatDataWithoutAnIdIsForeign() {
        assertThat(areForeign(createdAt(4_000, 7_000), createdAt(6_000))).isTrue();
    }

    @Test
    void laterLeaderWithASlowClockDoesNotMakeTheSameHistoryForeign() {
        assertThat(areForeign(createdAt(6_000, 1_000), createdAt(6_000))).isFalse();
    }

    @Test
    void historyWithAZnodeFromBeforeItsIdProvesNothing() {
        assertThat(areForeign(createdAt(1_000), createdAt(6_000, 1_000))).isFalse();
    }

    private static boolean areForeign(Tree withoutId, Tree withId) {
        return Lineage.originOf(0, withoutId).isForeignTo(Lineage.originOf(ID, withId));
    }

    private static Tree createdAt(long... times) {
        Tree tree = Tree.initial();
        for (long millis : times) {
            var header = new TxnHeader(new SessionId(1), 0, tree.zxid().next(), millis);
            tree = tree.apply(header, new Txn.Create(OpCode.CREATE, "/" + millis, null, Acl.OPEN, false, 1, 0))
                    .tree();
        }
        return tree;
    }
}
