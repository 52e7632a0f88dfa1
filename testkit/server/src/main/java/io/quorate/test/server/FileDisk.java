package io.quorate.test.server;

import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.tree.Tree;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A data directory in ZooKeeper's format.
final class FileDisk implements ServerDisk {
    private final Path path;
    private @Nullable DataDirectory directory;

    FileDisk(Path path) {
        this.path = path;
    }

    @Override
    public Recovered open(ServerConfig config) {
        ServerConfig.Storage storage = config.storage();
        var settings = new StorageSettings(
                0,
                storage.logSizeLimitBytes(),
                false,
                storage.recentTxns(),
                storage.maxRecordBytes(),
                true,
                true,
                storage.trustEmptySnapshot(),
                storage.snapshotForm());
        directory = DataDirectory.open(new UnsyncedDisk(), path, path, settings);
        return StorageWork.recover(directory);
    }

    @Override
    public void execute(List<Effect.StorageCommand> commands, Consumer<Event> done) {
        DataDirectory open = Objects.requireNonNull(directory);
        Consumer<Tree> snapshots = tree -> {
            open.writeSnapshot(tree);
            done.accept(new Event.SnapshotTaken(tree.zxid()));
        };
        new StorageWork(open, null, snapshots, done).execute(commands);
    }

    @Override
    public void close() {
        if (directory != null) {
            directory.close();
            directory = null;
        }
    }
}
