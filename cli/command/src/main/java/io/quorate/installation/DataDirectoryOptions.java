package io.quorate.installation;

import io.quorate.command.ConfigOption;
import io.quorate.command.DirectoryOptions;
import io.quorate.runtime.configuration.ConfigText;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.storage.directory.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/// `--config`, or `--data` and `--log`: finds the files of a server.
public final class DataDirectoryOptions {
    @Mixin
    private ConfigOption config = new ConfigOption();

    @Mixin
    private DirectoryOptions directories = new DirectoryOptions();

    /// The value of `--data`, if there is one.
    public Optional<Path> named() {
        return Optional.ofNullable(directories.data());
    }

    /// The value of `--log`, if there is one.
    public Optional<Path> namedLog() {
        return Optional.ofNullable(directories.log());
    }

    /// The directory that holds the snapshots.
    ///
    /// @throws ParameterException if the options do not lead to one
    public Path snapshots(CommandLine command) {
        Path data = directories.data();
        return folder(data != null ? data : setting(command, "dataDir"), command);
    }

    /// The directory that holds the txn log.
    ///
    /// @throws ParameterException if the options do not lead to one
    public Path logs(CommandLine command) {
        Path log = directories.log();
        if (log != null) {
            return folder(log, command);
        }
        Path configured = directories.data() == null ? setting(command, "dataLogDir") : null;
        return configured == null ? snapshots(command) : folder(configured, command);
    }

    /// A directory of the configuration; null if the key or the file does not exist.
    ///
    /// @throws ParameterException if the file cannot be read
    public @Nullable Path configured(CommandLine command, String key) {
        Path file = config.file();
        return file != null && Files.notExists(file) ? null : setting(command, key);
    }

    private @Nullable Path setting(CommandLine command, String key) {
        Path file = config.file() != null
                ? config.file()
                : Installation.serverConfig().orElse(null);
        if (file == null) {
            return null;
        }
        try {
            Map<String, String> entries = ConfigText.read(file).entries();
            String value = entries.getOrDefault(key, "").strip();
            return value.isEmpty() ? null : Path.of(value);
        } catch (InvalidConfigException e) {
            throw new ParameterException(command, String.valueOf(e.getMessage()), e);
        }
    }

    /// `named` is the directory itself or its parent.
    private static Path folder(@Nullable Path named, CommandLine command) {
        if (named == null) {
            throw new ParameterException(command, "Whose files? Name them with --config ZOO_CFG or --data DIR.");
        }
        Path folder = filesIn(named);
        if (!Files.isDirectory(folder)) {
            throw new ParameterException(command, "The directory " + named + " does not exist.");
        }
        return folder;
    }

    /// Where the files are, for a user who names either `version-2` or its parent.
    public static Path filesIn(Path directory) {
        Path below = directory.resolve(DataDirectory.VERSION_DIRECTORY);
        return Files.isDirectory(below) ? below : directory;
    }
}
