package io.quorate.replica.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Holding;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeDraft;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LastWriteTest {

    /// A server with another history may connect between two txns of a batch.
    @Test
    void isFoundInTheZnodesOfATreeThatIsBeingChanged() {
        Tree written = Tree.initial()
                .apply(header(1), new Txn.SetData(OpCode.SET_DATA, "/", new byte[1], 1))
                .tree();
        LastWrite lastWrite = new LastWrite();
        lastWrite.reset(written, List.of());

        Tree changing = new TreeDraft()
                .open(written)
                .apply(header(2), new Txn.CreateSession(10_000))
                .tree();

        assertThat(lastWrite.in(changing)).isEqualTo(new Holding(Zxid.of(1, 1), 1000, written.znodeCount()));
    }

    private static TxnHeader header(int counter) {
        return new TxnHeader(new SessionId(7), counter, Zxid.of(1, counter), 1000L * counter);
    }
}
