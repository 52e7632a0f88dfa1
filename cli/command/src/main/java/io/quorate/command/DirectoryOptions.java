package io.quorate.command;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// `--data` and `--log`: the directories of a server. They take precedence over its configuration.
public final class DirectoryOptions {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The dataDir of the server; takes precedence over the configuration.")
    private @Nullable Path data;

    @Option(names = "--log", paramLabel = "DIR", description = "The dataLogDir, if it is another directory.")
    private @Nullable Path log;

    /// Null if it was not given.
    public @Nullable Path data() {
        return data;
    }

    /// Null if it was not given.
    public @Nullable Path log() {
        return log;
    }
}
