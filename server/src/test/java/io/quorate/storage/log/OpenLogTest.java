package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Zxid;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.directory.Txns;
import io.quorate.storage.log.LogReader.Entry;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A reader fills the page cache with blocks of the open file, while direct writes change them.
final class OpenLogTest {
    private static final int TXNS = 150;

    @Test
    void aReaderFindsEveryDurableTxnWhileMoreAreWritten(@TempDir Path directory) throws IOException {
        var settings = new StorageSettings(1 << 20, 200_000, true, 500, 1 << 20, true, true, false, SnapshotForm.PLAIN);
        var log = new TxnLog(new RealDisk(true), directory, settings, () -> {});
        log.continueAfter(Zxid.ZERO);
        var flushed = new Semaphore(0);
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int i = 1; i <= TXNS; i++) {
                log.append(Txns.create(Zxid.of(1, i), "/n" + i, "x".repeat(i % 50 == 0 ? 90_000 : i * 37 % 3000)));
                log.flush();
                flushed.release();
            }
            log.roll();
        });
        var _ = writer.whenComplete((_, _) -> flushed.release(TXNS));

        Zxid read = Zxid.ZERO;
        for (int i = 0; i < TXNS; i++) {
            flushed.acquireUninterruptibly();
            Zxid durable = log.durable();
            if (durable.isAfter(read)) {
                try (HistoryReader history = log.history(read, durable)) {
                    for (Entry entry = history.next(); entry != null; entry = history.next()) {
                        read = entry.zxid();
                    }
                }
            }
        }
        writer.join();
        assertThat(read).isEqualTo(Zxid.of(1, TXNS));
    }
}
