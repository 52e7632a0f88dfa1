package io.quorate.recover;

import io.quorate.client.ServerAddress;
import io.quorate.installation.LocalConfigs;
import io.quorate.probe.Probe;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import java.util.Optional;

/// Opens the directories of a stopped server.
final class StoppedServer {
    private StoppedServer() {}

    /// Finds a server that runs on the files without locking them, as ZooKeeper does.
    static Optional<ServerAddress> openClientPort(ServerConfig config) {
        int timeoutMillis = config.membership().connectTimeoutMillis();
        return LocalConfigs.clientAddresses(config).stream()
                .filter(own ->
                        Probe.whyClosed(own.host(), own.port(), timeoutMillis).isEmpty())
                .findFirst();
    }

    /// A missing dataLogDir is not created: it may be a volume that is not mounted, with the newest txns.
    static StorageSettings settings(ServerConfig config) {
        ServerConfig.Storage storage = config.storage();
        return new StorageSettings(
                0,
                0,
                true,
                storage.recentTxns(),
                storage.maxRecordBytes(),
                false,
                false,
                storage.trustEmptySnapshot(),
                storage.snapshotForm());
    }

    /// Locks the directories, and loads nothing.
    static DataDirectory open(ServerConfig config) {
        ServerConfig.Directories directories = config.directories();
        return DataDirectory.open(new RealDisk(), directories.data(), directories.log(), settings(config));
    }
}
