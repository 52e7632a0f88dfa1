package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.runtime.configuration.DynamicFiles;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.disk.MembershipFiles;
import io.quorate.simulation.report.Guarantee;
import io.quorate.storage.Disk;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The configuration files on a machine's disk: the operator's `zoo.cfg`, and the server's dynamic files beside
/// it.
public final class ConfigFiles {
    static final Path DIRECTORY = Path.of("/conf");

    private static final Path FILE = DIRECTORY.resolve("zoo.cfg");

    private final FaultyDisk disk;
    private final ServerId self;

    ConfigFiles(FaultyDisk disk, ServerId self) {
        this.disk = disk;
        this.self = self;
    }

    /// Opens the files for the storage thread of a starting server.
    public MembershipFiles open() {
        MembershipFiles files = new MembershipFiles(disk, self, FILE);
        if (exist()) {
            files.syncDirectory();
        }
        return files;
    }

    boolean exist() {
        return find(FILE) != null;
    }

    /// Replaces all configuration files, as an operator would. A power failure in between leaves no `zoo.cfg`.
    public void write(EnsembleConfig config) {
        try {
            disk.createDirectories(DIRECTORY);
            if (exist()) {
                // Delete `zoo.cfg` first and durably, because it may refer to one of the other files.
                disk.delete(FILE);
                disk.syncDirectory(DIRECTORY);
            }
            for (String name : disk.list(DIRECTORY)) {
                disk.delete(DIRECTORY.resolve(name));
            }
            byte[] text = ("reconfigEnabled=true\n" + config.lines()).getBytes(StandardCharsets.ISO_8859_1);
            Path temporary = DIRECTORY.resolve("zoo.cfg.new");
            try (Disk.Output output = disk.create(temporary)) {
                output.write(text, 0, text.length);
                output.sync();
            }
            disk.rename(temporary, FILE);
            disk.syncDirectory(DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Reads the files as a starting server does.
    Configurations read() {
        try {
            return DynamicFiles.read(FILE, this::find);
        } catch (InvalidConfigException e) {
            throw Guarantee.I_CONFIG_FILE.violation(
                    "server %s cannot read its own configuration: %s", self, e.getMessage());
        }
    }

    private @Nullable String find(Path file) {
        try {
            if (!disk.exists(file)) {
                return null;
            }
            try (InputStream in = disk.read(file, 0)) {
                return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
