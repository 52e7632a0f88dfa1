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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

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

    @Parameters(
            arity = "0..2",
            paramLabel = "DIR",
            description = "The dataDir, or the dataLogDir and then the dataDir (default: those of the configuration).")
    private List<Path> arguments = new ArrayList<>();

    @Override
    protected int run() throws IOException {
        if (retain < MIN_RETAINED) {
            return fail(1, "count should be greater than or equal to " + MIN_RETAINED);
        }
        PurgedDirectories directories = directories();
        Path snapshots = directories.snapshots();
        Path logs = directories.logs();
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

    private PurgedDirectories directories() throws IOException {
        boolean hasOptions = place.named().isPresent() || place.namedLog().isPresent();
        if (arguments.isEmpty()) {
            var directories = new PurgedDirectories(place.snapshots(commandLine()), place.logs(commandLine()));
            return hasOptions ? directories.checked() : directories;
        }
        if (hasOptions) {
            throw new ParameterException(commandLine(), "Name the directories as arguments or with options, not both.");
        }
        return PurgedDirectories.named(
                arguments, place.configured(commandLine(), "dataDir"), place.configured(commandLine(), "dataLogDir"));
    }

    /// To be read before the files are deleted.
    private static Map<Path, Long> modified(Path directory) throws IOException {
        Map<Path, Long> times = new LinkedHashMap<>();
        LocalFiles.list(directory).forEach(file -> times.put(file, file.toFile().lastModified()));
        return times;
    }
}
