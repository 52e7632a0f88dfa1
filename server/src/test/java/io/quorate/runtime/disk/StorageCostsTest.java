package io.quorate.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.storage.ForwardingDisk;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.directory.Txns;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How much a learner reads and flushes while it takes a leader's history.
final class StorageCostsTest {
    private static final int TXNS = 80;
    private static final int VALUE_BYTES = 100_000;

    @TempDir
    Path root;

    private final List<Event> events = new ArrayList<>();
    private final List<Tree> trees = new ArrayList<>(List.of(Tree.initial()));
    private long openedBytes;
    private int syncs;

    private final class CountingDisk extends ForwardingDisk {
        CountingDisk() {
            super(new RealDisk());
        }

        @Override
        public InputStream read(Path file, long offset) throws IOException {
            openedBytes += size(file) - offset;
            return super.read(file, offset);
        }

        @Override
        public Output create(Path file) throws IOException {
            Output output = super.create(file);
            return (Output) Proxy.newProxyInstance(
                    Output.class.getClassLoader(), new Class<?>[] {Output.class}, (_, method, arguments) -> {
                        syncs += method.getName().equals("sync") ? 1 : 0;
                        return method.invoke(output, arguments);
                    });
        }
    }

    private DataDirectory open() {
        return DataDirectory.open(
                new CountingDisk(), root.resolve("data"), root.resolve("log"), StorageSettings.defaults());
    }

    private StorageWork filled(DataDirectory directory) {
        var _ = StorageWork.recover(directory);
        var work = new StorageWork(directory, null, _ -> {}, events::add);
        work.execute(List.of(new Effect.SaveEpochs(2, 1)));
        for (int i = 1; i <= TXNS; i++) {
            LoggedTxn txn = Txns.create(Zxid.of(1, i), "/n" + i, "x".repeat(VALUE_BYTES));
            trees.add(trees.getLast().apply(txn.header(), txn.txn()).tree());
            work.execute(List.of(new Effect.Append(txn)));
        }
        return work;
    }

    private Effect.TruncateLog truncation(int counter) {
        return new Effect.TruncateLog(Zxid.of(1, counter), new Event.LogTruncated(trees.get(counter), List.of()));
    }

    @Test
    void aTruncationToAKnownStateReadsOnlyTheEndOfTheLog() {
        try (DataDirectory directory = open()) {
            StorageWork work = filled(directory);
            directory.writeSnapshot(trees.get(TXNS / 2));
            openedBytes = 0;

            work.execute(List.of(truncation(TXNS - 2), new Effect.Append(Txns.create(Zxid.of(2, 1), "/next", ""))));

            assertThat(openedBytes).isLessThan(TXNS * VALUE_BYTES / 2);
        }
        try (DataDirectory directory = open()) {
            Tree loaded = StorageWork.recover(directory).tree();
            assertThat(Stream.of("/n78", "/n79", "/n80", "/next").filter(path -> loaded.find(path) != null))
                    .containsExactly("/n78", "/next");
        }
    }

    @Test
    void aKnownStateThatTheFilesCannotRebuildIsRefused() {
        try (DataDirectory directory = open()) {
            StorageWork work = filled(directory);

            work.execute(List.of(new Effect.InstallSnapshot(trees.getLast()), truncation(TXNS - 2)));

            assertThat(events.getLast()).isEqualTo(new Event.TruncationRefused(Zxid.of(1, TXNS - 2)));
        }
    }

    @Test
    void onlyASnapshotBesideTheLogIsFlushedAfterEachMegabyte() {
        try (DataDirectory directory = open()) {
            StorageWork work = filled(directory);
            syncs = 0;
            directory.writeSnapshot(trees.get(TXNS - 1));
            assertThat(syncs).isGreaterThan(6);

            syncs = 0;
            work.execute(List.of(new Effect.InstallSnapshot(trees.getLast())));
            assertThat(syncs).isLessThan(4);
        }
    }
}
