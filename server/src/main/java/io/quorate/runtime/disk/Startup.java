package io.quorate.runtime.disk;

import io.quorate.admin.conditions.ImpasseAdvice;
import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.model.ServerId;
import io.quorate.model.ShellWord;
import io.quorate.replica.Impasse;
import io.quorate.replica.Recovered;
import io.quorate.runtime.configuration.SampleDataDir;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.storage.RealDisk;
import io.quorate.storage.RestrictedFiles;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.LogLocation;
import io.quorate.storage.directory.RecoveryMarker;
import io.quorate.storage.directory.RejoinFiles;
import io.quorate.storage.directory.RejoinMarker;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens and loads a server's directories. It decides whether damage heals from the peers, and says what to do if not.
public record Startup(ServerConfig config) {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.runtime.Server");

    /// The largest tree whose snapshot delays the start.
    private static final int QUICK_SNAPSHOT_ZNODES = 50_000;

    private static final long QUICK_SNAPSHOT_BYTES = 16 << 20;

    public DataDirectory open() {
        ServerConfig.Storage storage = config.storage();
        ServerConfig.Directories directories = config.directories();
        StorageSettings settings = new StorageSettings(
                storage.preallocationBytes(),
                storage.logSizeLimitBytes(),
                storage.sync(),
                storage.recentTxns(),
                storage.maxRecordBytes(),
                directories.mayCreate(),
                storage.mayStartEmpty(),
                storage.trustEmptySnapshot(),
                storage.snapshotForm());
        RealDisk disk = new RealDisk(storage.guards().writesDirectly());
        Optional<String> leftBehind = Optional.ofNullable(config.file())
                .flatMap(file -> SampleDataDir.findDataLeftBehind(file, directories.data()));
        if (leftBehind.isPresent()) {
            throw new StorageFailure(StorageFailure.Kind.DIRECTORY, leftBehind.get());
        }
        logLocation().check(config.membership().standalone());
        DataDirectory opened = DataDirectory.open(disk, directories.data(), directories.log(), settings);
        for (Path files : List.of(opened.snapshotDirectory(), opened.logDirectory())) {
            if (RestrictedFiles.restrict(files)) {
                LOG.info("Every user could read {}. Now only its owner and its group can", files);
            }
        }
        return opened;
    }

    public LogLocation logLocation() {
        ServerConfig.Directories directories = config.directories();
        return new LogLocation(new RealDisk(), directories.data(), directories.log());
    }

    /// @throws StorageFailure if the files cannot be used, and this server cannot heal
    public Recovered recover(DataDirectory directory, Measurements measurements) {
        new RecoveryMarker(new RealDisk(), config.directories().snapshots()).checkAbsent();
        new ParkingTime(directory.snapshotDirectory()).forget();
        chooseChecks(directory);
        long began = System.nanoTime();
        TreeRecovery recovery = new TreeRecovery(config.znodes().ttlForms());
        Recovered recovered = StorageWork.recover(directory, recovery, mayHeal());
        long tookNanos = System.nanoTime() - began;
        recovery.report(measurements);
        measurements.recordDuration(Metric.DBINITTIME, tookNanos);
        String damage = directory.damage();
        if (damage != null) {
            LOG.warn(
                    "This server's files are damaged: {}. It does not vote until it has the history of the others. The"
                            + " files stay in place until a leader with a quorum has admitted it",
                    damage);
            return recovered;
        }
        if (directory.rejoinMarker() != RejoinMarker.NONE && config.membership().standalone()) {
            throw StorageFailure.unusable(config.directories().snapshots().resolve(RejoinFiles.MARKER)
                    + " shows that this server had not finished rejoining its ensemble, so its history may be"
                    + " incomplete; a standalone server cannot complete it");
        }
        Tree tree = recovered.tree();
        LOG.info(
                "Recovered {} znodes and {} sessions up to zxid {} in {} ms",
                tree.znodeCount(),
                tree.sessionCount(),
                tree.zxid(),
                TimeUnit.NANOSECONDS.toMillis(tookNanos));
        return recovered;
    }

    /// A standalone ZooKeeper has written a snapshot when it first answers, and scripts copy that file at once. For a
    /// large tree, or after a failure, the replica takes the snapshot while it serves.
    public Recovered snapshotIfQuick(DataDirectory directory, Recovered recovered, Measurements measurements) {
        Tree tree = recovered.tree();
        if (!config.membership().standalone()
                || recovered.replayedTxns() == 0
                || tree.znodeCount() > QUICK_SNAPSHOT_ZNODES
                || tree.approximateDataSize() > QUICK_SNAPSHOT_BYTES) {
            return recovered;
        }
        try {
            SnapshotThread.writeFile(directory, tree.seal(), measurements);
            return recovered.snapshotted();
        } catch (StorageFailure ignored) {
            // The snapshot thread tries again, and reports a failure.
            return recovered;
        }
    }

    /// Call before `directory` is loaded.
    public void chooseChecks(DataDirectory directory) {
        if (config.membership().standalone()) {
            directory.trustHistory();
        } else if (config.storage().guards().healsFromPeers()) {
            // Also if this server cannot heal: its members may have changed since the damage.
            directory.checkCompleteness();
        }
    }

    public boolean mayHeal() {
        return config.storage().guards().healsFromPeers() && othersAreQuorum();
    }

    private boolean othersAreQuorum() {
        ServerConfig.Membership membership = config.membership();
        Configurations configurations = membership.configurations();
        return !membership.standalone()
                && configurations.isQuorum(configurations.voterIds().stream()
                        .filter(voter -> !voter.equals(membership.self()))
                        .toList());
    }

    /// What to do after damage has ended the start.
    public String advice() {
        if (othersAreQuorum()) {
            return "Set healFromPeers=true and start again. Or, while the other servers serve clients, version-2 can be"
                    + " moved out of " + directories() + " and this server started with db.autocreate=false: it then"
                    + " gets everything from its peers";
        }
        if (config.membership().configurations().voterIds().size() > 1) {
            return "This server does not heal by itself, as there is no quorum without it. If the other voters are"
                    + " intact, version-2 can be moved out of " + directories() + " and this server started again: it"
                    + " then gets everything from its peers. If not, " + recoverAdvice();
        }
        return "No other server has this data. Run `quorate doctor " + configFile() + "` to see all damage. Then run"
                + " `quorate recover " + configFile() + "` to go on from what is readable, or `quorate restore` to go"
                + " on from a backup";
    }

    /// The end of a damaged server that has found no quorum with data.
    ///
    /// @param withoutData the voters that have lost their data, this one included
    public StorageFailure cannotRejoin(DataDirectory directory, List<ServerId> withoutData, @Nullable Impasse impasse) {
        String advice = impasse == null
                ? "To go on, " + recoverAdvice()
                : ImpasseAdvice.of(impasse).toString().replace("ZOO_CFG", configFile());
        return StorageFailure.unusable(
                "This server cannot heal: the servers " + withoutData + " have damaged files or no data, and the others"
                        + " are no quorum. Its files may hold the only copy of acknowledged writes, and stay in place: "
                        + directory.damage() + ". " + advice);
    }

    private String recoverAdvice() {
        return "stop the server with the newest data, run `quorate recover " + configFile()
                + "` there, and start the servers again";
    }

    private String configFile() {
        return config.file() == null ? "ZOO_CFG" : ShellWord.quoted(config.file());
    }

    private String directories() {
        ServerConfig.Directories directories = config.directories();
        return directories.data().equals(directories.log())
                ? directories.data().toString()
                : directories.data() + " and of " + directories.log();
    }
}
