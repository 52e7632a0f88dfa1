package io.quorate.command;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// `--config`: the zoo.cfg of a server.
public final class ConfigOption {
    @Option(
            names = {"--config", "-c"},
            paramLabel = "ZOO_CFG",
            description = "The configuration of a server (default: that of this installation).")
    private @Nullable Path file;

    /// Null if it was not given.
    public @Nullable Path file() {
        return file;
    }
}
