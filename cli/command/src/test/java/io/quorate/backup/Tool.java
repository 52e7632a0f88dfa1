package io.quorate.backup;

import io.quorate.command.CommandRun;
import io.quorate.runtime.disk.TreeRecovery;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.toolkit.CleanupCommand;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.nio.file.Path;

/// Runs the commands for backups in this JVM.
final class Tool {
    private Tool() {}

    static CommandRun backup(Object... arguments) {
        return CommandRun.of(new BackupCommand(), arguments);
    }

    static CommandRun restore(Object... arguments) {
        return CommandRun.of(new RestoreCommand(), arguments);
    }

    static CommandRun cleanup(Object... arguments) {
        return CommandRun.of(new CleanupCommand(), arguments);
    }

    /// What a server finds in these directories.
    static Tree load(Path data, Path log) {
        try (DataDirectory files = DataDirectory.open(new RealDisk(), data, log, StorageSettings.defaults())) {
            return files.load(new TreeRecovery(TtlForms.MARKED)).state();
        }
    }
}
