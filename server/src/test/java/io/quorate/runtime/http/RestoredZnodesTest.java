package io.quorate.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import java.util.List;
import org.junit.jupiter.api.Test;

/// When a second restore of a snapshot would change no znode.
final class RestoredZnodesTest {
    private static final Tree SNAPSHOT =
            after(Tree.initial(), new Txn.CreateSession(8000), create("/app", false), create("/app/lock", true));

    private static Txn create(String path, boolean ephemeral) {
        return new Txn.Create(OpCode.CREATE, path, new byte[] {1}, Acl.OPEN, ephemeral, -1, 0);
    }

    private static Tree after(Tree first, Txn... txns) {
        Tree tree = first;
        for (Txn txn : txns) {
            tree = tree.apply(new TxnHeader(new SessionId(7), 0, tree.zxid().next(), 0), txn)
                    .tree();
        }
        return tree;
    }

    @Test
    void zxidMembersAndEndedSessionsMakeNoDifference() {
        Tree restored = after(SNAPSHOT, new Txn.CloseSession(List.of()))
                .withZxid(Zxid.of(5, 1))
                .withConfig("version=5", 5, 5);
        assertThat(RestoredZnodes.areIn(restored, SNAPSHOT)).isTrue();
        assertThat(RestoredZnodes.areIn(SNAPSHOT, SNAPSHOT)).isTrue();
    }

    @Test
    void anyWriteDoes() {
        for (Txn write : List.of(
                create("/more", false),
                new Txn.SetData(OpCode.SET_DATA, "/app", new byte[] {1}, 1),
                new Txn.SetAcl("/app", Acl.READ_ONLY, 1),
                new Txn.Delete(OpCode.DELETE, "/app/lock"))) {
            assertThat(RestoredZnodes.areIn(after(SNAPSHOT, write), SNAPSHOT))
                    .as("%s", write)
                    .isFalse();
        }
        Tree deleted = after(SNAPSHOT, new Txn.CloseSession(List.of()), new Txn.Delete(OpCode.DELETE, "/app"));
        assertThat(RestoredZnodes.areIn(deleted, SNAPSHOT)).isFalse();
        assertThat(RestoredZnodes.areIn(SNAPSHOT, deleted)).isFalse();
    }
}
