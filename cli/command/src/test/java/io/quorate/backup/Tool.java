package io.quorate.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.disk.TreeRecovery;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.toolkit.CleanupCommand;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;
import picocli.CommandLine;

/// One run of a command in this JVM.
record Tool(int exitCode, String out, String err) {
    static Tool backup(Object... arguments) {
        return run(new BackupCommand(), arguments);
    }

    static Tool restore(Object... arguments) {
        return run(new RestoreCommand(), arguments);
    }

    static Tool cleanup(Object... arguments) {
        return run(new CleanupCommand(), arguments);
    }

    private static Tool run(Object command, Object... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        int exitCode = new CommandLine(command)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        return new Tool(exitCode, out.toString(), err.toString());
    }

    String succeeded() {
        assertThat(exitCode).as(out + err).isZero();
        return out;
    }

    String refused() {
        assertThat(exitCode).as(out + err).isEqualTo(1);
        return err;
    }

    /// What a server finds in these directories.
    static Tree load(Path data, Path log) {
        try (DataDirectory files = DataDirectory.open(new RealDisk(), data, log, StorageSettings.defaults())) {
            return files.load(new TreeRecovery(TtlForms.MARKED)).state();
        }
    }
}
