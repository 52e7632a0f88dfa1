package io.quorate.doctor.checks;

import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ConfiguredServer;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.disk.Startup;
import io.quorate.runtime.disk.TreeRecovery;
import io.quorate.storage.RealDisk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.RecoveredState;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.inspection.OverlayDisk;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.nio.file.Path;

/// Loads the directories as a server would at its start. All changes stay in memory.
public final class StartCheck {
    private StartCheck() {}

    /// Returns a summary of the loaded data; empty if a server would not start.
    ///
    /// @param longestRecord the size limit of a record in bytes
    public static String check(ConfiguredServer configured, Path data, Path log, int longestRecord, Findings findings) {
        Findings.Place files = findings.at(data);
        ServerConfig config = configured.config();
        StorageSettings usual = StorageSettings.defaults();
        StorageSettings settings = new StorageSettings(
                usual.preallocBytes(),
                usual.logSizeLimitBytes(),
                true,
                usual.recentTxns(),
                longestRecord,
                true,
                config == null || config.storage().mayStartEmpty(),
                config != null && config.storage().trustEmptySnapshot(),
                SnapshotForm.PLAIN);
        TtlForms forms = config == null ? TtlForms.MARKED : config.znodes().ttlForms();
        try (DataDirectory directory = DataDirectory.open(new OverlayDisk(new RealDisk()), data, log, settings)) {
            TreeRecovery loader = new TreeRecovery(forms);
            if (config != null && new Startup(config).checksCompleteness()) {
                directory.checkCompleteness();
            }
            boolean mayHeal = config != null && new Startup(config).mayHeal();
            RecoveredState<Tree> loaded = mayHeal ? directory.loadToleratingDamage(loader) : directory.load(loader);
            if (directory.damage() != null) {
                files.error(
                        "A server would not start on these files: " + directory.damage() + ".",
                        "Start it while the other servers serve: it sets the files aside and gets everything from"
                                + " them. Apache's server does so only after you move "
                                + DataDirectory.VERSION_DIRECTORY + " aside.");
                return "";
            }
            compareDigests(loaded, files);
            Tree tree = loaded.state();
            var contents = new HeapCheck.Contents(tree.znodeCount(), tree.approximateDataSize(), tree.memoryBytes());
            HeapCheck.check(configured, contents, findings);
            return "a start would find " + tree.znodeCount() + " znodes with " + ByteSize.text(contents.bytes())
                    + " and " + tree.sessionCount() + " sessions, up to " + loaded.lastLogged() + ", and "
                    + contents.need();
        } catch (StorageFailure failure) {
            files.error(
                    "A server would not start on these files: " + failure.getMessage() + ".",
                    configured.isEnsemble()
                            ? DataFiles.FROM_PEERS + " Never do that to several servers at once."
                            : "Keep a copy of all files before you try anything.");
        } catch (OutOfMemoryError ignored) {
            files.warning(
                    "This command has too little memory for the data, so it could not check whether a server would start.",
                    "Give it as much as the server has: ZK_SERVER_HEAP=4000 quorate doctor ...");
        }
        return "";
    }

    private static void compareDigests(RecoveredState<Tree> loaded, Findings.Place files) {
        TxnDigest expected =
                loaded.recent().isEmpty() ? null : loaded.recent().getLast().digest();
        if (expected != null && expected.contradicts(loaded.state().digest())) {
            files.error(
                    "The tree of this server after " + loaded.lastLogged()
                            + " is not the one its leader had: their digests" + " differ.",
                    "While other servers serve, " + DataFiles.START_EMPTY
                            + ": it gets the tree from them. Look first who is right: compare what each shows.");
        }
    }
}
