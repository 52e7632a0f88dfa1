package io.quorate.toolkit;

import io.quorate.command.LocalFiles;
import io.quorate.command.Subcommand;
import io.quorate.installation.DataDirectoryOptions;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.Purge;
import io.quorate.storage.log.LogReader;
import java.io.IOException;
import java.nio.file.Path;
import java.text.DateFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Does what `zkCleanup.sh` does, with its output.
@Command(
        name = "cleanup",
        description = {
            "Deletes snapshots and log files that newer snapshots make superfluous. The server may be running.",
            "Servers can do this themselves: set autopurge.purgeInterval."
        })
public final class CleanupCommand extends Subcommand {
    private static final int MIN_RETAINED = 3;

    @Mixin
    private DataDirectoryOptions place = new DataDirectoryOptions();

    @Option(
            names = {"--retain", "-n"},
            paramLabel = "COUNT",
            required = true,
            description = "How many readable snapshots to keep, 3 or more.")
    private int retain;

    @Override
    protected int run() throws IOException {
        if (retain < MIN_RETAINED) {
            return fail(1, "count should be greater than or equal to " + MIN_RETAINED);
        }
        Path snapshots = place.snapshots(commandLine());
        Path logs = place.logs(commandLine());
        Map<Path, Long> times = modified(snapshots);
        times.putAll(modified(logs));
        Purge purge = new Purge(new RealDisk(), snapshots, logs, LogReader.TOOL_MAX_RECORD_BYTES, retain);
        purge.verify();
        for (Path file : purge.execute()) {
            String time = DateFormat.getDateTimeInstance().format(times.getOrDefault(file, 0L));
            say("Removing file: " + time + "\t" + file);
        }
        return 0;
    }

    /// To be read before the files are deleted.
    private static Map<Path, Long> modified(Path directory) throws IOException {
        Map<Path, Long> times = new LinkedHashMap<>();
        LocalFiles.list(directory).forEach(file -> times.put(file, file.toFile().lastModified()));
        return times;
    }
}
