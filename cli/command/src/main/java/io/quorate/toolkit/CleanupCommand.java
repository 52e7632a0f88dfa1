package io.quorate.toolkit;

import io.quorate.command.DataDirectoryOptions;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.Purge;
import io.quorate.storage.inspection.DataFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DateFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Does what `zkCleanup.sh` does, with its output.
@Command(
        name = "cleanup",
        mixinStandardHelpOptions = true,
        description = {
            "Deletes snapshots and log files that newer snapshots make superfluous. The server may be running.",
            "Servers can do this themselves: set autopurge.purgeInterval."
        })
public final class CleanupCommand implements Callable<Integer> {
    private static final int MIN_RETAINED = 3;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private DataDirectoryOptions place = new DataDirectoryOptions();

    @Option(
            names = {"--retain", "-n"},
            paramLabel = "COUNT",
            required = true,
            description = "How many readable snapshots to keep, 3 or more.")
    private int retain;

    @Override
    public Integer call() throws IOException {
        if (retain < MIN_RETAINED) {
            spec.commandLine().getErr().println("count should be greater than or equal to " + MIN_RETAINED);
            return 1;
        }
        Path snapshots = place.snapshots(spec.commandLine());
        Path logs = place.logs(spec.commandLine());
        Map<Path, Long> times = modified(snapshots);
        times.putAll(modified(logs));
        Purge purge = new Purge(new RealDisk(), snapshots, logs, DataFileReader.MAX_RECORD_BYTES, retain);
        purge.verify();
        for (Path file : purge.execute()) {
            String time = DateFormat.getDateTimeInstance().format(times.getOrDefault(file, 0L));
            spec.commandLine().getOut().println("Removing file: " + time + "\t" + file);
        }
        return 0;
    }

    /// To be read before the files are deleted.
    private static Map<Path, Long> modified(Path directory) throws IOException {
        Map<Path, Long> times = new LinkedHashMap<>();
        try (var files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                times.put(file, file.toFile().lastModified());
            }
        }
        return times;
    }
}
