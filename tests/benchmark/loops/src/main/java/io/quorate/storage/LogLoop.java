package io.quorate.storage;

import io.quorate.loops.Microbenchmark;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.log.TxnLog;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/// Appends batches of 100 txns without fsync, which leaves the log's own work and the write system call.
public class LogLoop extends Microbenchmark {
    private static final int BATCH = 100;

    /// After this many txns, which take about 256 MiB, the file is deleted and a new one is started.
    private static final long FILE_TXNS = 14_000 * BATCH;

    private Path directory = Path.of("");
    private TxnLog log = new TxnLog(new RealDisk(), directory, StorageSettings.defaults(), () -> {});
    private long zxid;

    @Setup
    public void open() throws IOException {
        directory = Files.createTempDirectory("log-loop");
        log = new TxnLog(
                new RealDisk(),
                directory,
                new StorageSettings(64L << 20, 0, false, 500, 1 << 20, true, true, false, SnapshotForm.PLAIN),
                () -> {});
        log.continueAfter(Zxid.ZERO);
    }

    @TearDown
    public void remove() throws IOException {
        log.roll();
        removeFiles();
        Files.delete(directory);
    }

    private void removeFiles() throws IOException {
        try (var files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    @Benchmark
    @OperationsPerInvocation(BATCH)
    public Zxid append() throws IOException {
        for (int i = 0; i < BATCH; i++) {
            zxid++;
            log.append(TxnCodec.toLogged(
                    new TxnHeader(new SessionId(1), 1, new Zxid(zxid), zxid),
                    new Txn.SetData(OpCode.SET_DATA, "/some/path/of/thirty/characters", new byte[100], 1),
                    null));
        }
        if (zxid % FILE_TXNS == 0) {
            log.roll();
            removeFiles();
        }
        return log.flush();
    }
}
