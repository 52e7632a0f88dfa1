package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Recovery keeps the last txns of the log in bounded memory, however large they are.
final class LargeTxnsTest {
    private final MemoryDirectory directory = MemoryDirectory.fresh();
    private final List<LoggedTxn> log = new ArrayList<>();

    LargeTxnsTest() {
        for (int counter = 1; counter <= 12; counter++) {
            log.add(Txns.create(Zxid.of(1, counter), "/large" + counter, "x".repeat(1_000_000)));
        }
    }

    @Test
    void onlyTheLastOnesAreKept() {
        assertThat(load().recent())
                .extracting(txn -> txn.zxid().counter())
                .containsExactly(5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
    }

    @Test
    void aDuplicateOfAnEvictedTxnIsIgnored() {
        log.add(log.getFirst());
        assertThat(load().lastLogged()).isEqualTo(Zxid.of(1, 12));
    }

    @Test
    void aDifferentTxnWithAnEvictedZxidIsRefused() {
        log.add(Txns.create(Zxid.of(1, 1), "/large1", "y".repeat(1_000_000)));
        assertThatThrownBy(this::load).hasMessageContaining("a second txn 0x100000001");
    }

    private RecoveredState<Tree> load() {
        directory.putLog(log.toArray(LoggedTxn[]::new));
        return directory.load();
    }
}
