package io.quorate.simulation.fuzz;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Recovered;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The fuzz target for a data directory: logs, plain and compressed snapshots, and epoch files. An input is a
/// {@link DirectoryInput}.
final class DirectoryTarget {
    private static final Path ROOT = Path.of("/data");
    private static final Path FILES = ROOT.resolve("version-2");
    private static final int MAX_RECORD_BYTES = 1 << 20;

    /// A file is read twice: once to repair it and once to replay it.
    private static final long BYTES_PER_FILE = 1 << 20;

    /// A znode exists as snapshot record, txn and tree node at once, and each change copies the path to the
    /// root.
    private static final long BYTES_PER_BYTE = 1024;

    private DirectoryTarget() {}

    static void directory(byte[] input) throws Exception {
        DirectoryInput folder = DirectoryInput.of(input);
        long allowed = BYTES_PER_FILE * (1 + folder.files().size()) + BYTES_PER_BYTE * folder.inflatedBytes();
        Recovered found =
                GuardedDecoder.decodeWithin(allowed, StorageFailure.class, () -> recover(disk(folder), folder));
        if (found == null) {
            return;
        }
        FaultyDisk disk = disk(folder);
        Recovered once = recover(disk, folder);
        checkSame(found, once);
        checkSame(once, recover(disk, folder));
        SnapshotTargets.checkWritten(once.tree());
        continues(disk, folder, once);
    }

    private static FaultyDisk disk(DirectoryInput folder) throws IOException {
        FaultyDisk disk = new FaultyDisk();
        disk.createDirectories(FILES);
        folder.files().forEach((name, content) -> disk.put(FILES.resolve(name), content));
        return disk;
    }

    private static DataDirectory open(FaultyDisk disk, DirectoryInput folder) {
        StorageSettings settings = new StorageSettings(
                0, 0, true, 100, MAX_RECORD_BYTES, true, true, folder.trustsLogAlone(), SnapshotForm.PLAIN);
        return DataDirectory.open(disk, ROOT, ROOT, settings);
    }

    private static Recovered recover(FaultyDisk disk, DirectoryInput folder) {
        try (DataDirectory directory = open(disk, folder)) {
            return StorageWork.recover(directory);
        }
    }

    private static void checkSame(Recovered one, Recovered other) {
        if (!one.tree().contentEquals(other.tree())) {
            throw new AssertionError("recovered " + one.tree() + ", and then " + other.tree());
        }
        DeepEquality.check(one.currentEpoch(), other.currentEpoch());
        DeepEquality.check(one.acceptedEpoch(), other.acceptedEpoch());
        DeepEquality.check(one.recent(), other.recent());
    }

    /// The recovered directory must accept another txn, and the next recovery must find that txn.
    private static void continues(FaultyDisk disk, DirectoryInput folder, Recovered recovered) {
        LoggedTxn next = successor(recovered.tree().zxid());
        if (next == null) {
            return;
        }
        try (DataDirectory directory = open(disk, folder)) {
            StorageWork.recover(directory);
            directory.log().append(next);
            directory.log().flush();
        }
        Recovered after = recover(disk, folder);
        if (!after.tree()
                .contentEquals(recovered.tree().apply(next.header(), next.txn()).tree())) {
            throw new AssertionError(
                    "recovered " + recovered.tree() + ", appended a txn, and then recovered " + after.tree());
        }
    }

    /// Returns null at the end of an epoch, where a leader steps down.
    private static @Nullable LoggedTxn successor(Zxid last) {
        if (last.counter() >= Zxid.LAST_COUNTER) {
            return null;
        }
        Txn.Create create = new Txn.Create(OpCode.CREATE, "/next", new byte[3], Acl.OPEN, false, 99, 0);
        return TxnCodec.toLogged(new TxnHeader(new SessionId(1), 1, last.next(), 1), create, null);
    }
}
