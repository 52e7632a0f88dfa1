package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.runtime.configuration.DynamicFiles;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.disk.MembershipFiles;
import io.quorate.simulation.Violation;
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

/// What a machine's disk says of the ensemble: `zoo.cfg`, which its operator has written, and what the server keeps
/// beside it.
final class ConfigFiles {
    static final Path DIRECTORY = Path.of("/conf");

    private static final Path FILE = DIRECTORY.resolve("zoo.cfg");

    private final FaultyDisk disk;
    private final ServerId self;

    ConfigFiles(FaultyDisk disk, ServerId self) {
        this.disk = disk;
        this.self = self;
    }

    /// For the server's storage thread, at its start.
    MembershipFiles kept() {
        MembershipFiles files = new MembershipFiles(disk, self, FILE);
        if (exist()) {
            files.confirm();
        }
        return files;
    }

    boolean exist() {
        return find(FILE) != null;
    }

    /// By an operator, who puts away whatever else there was. If the power goes meanwhile, there is no file.
    void write(EnsembleConfig config) {
        try {
            disk.createDirectories(DIRECTORY);
            if (exist()) {
                // First, and for good: it may name one of the others.
                disk.delete(FILE);
                disk.syncDirectory(DIRECTORY);
            }
            for (String name : disk.list(DIRECTORY)) {
                disk.delete(DIRECTORY.resolve(name));
            }
            byte[] text = ("reconfigEnabled=true\n" + config.lines()).getBytes(StandardCharsets.ISO_8859_1);
            Path unfinished = DIRECTORY.resolve("zoo.cfg.new");
            try (Disk.Output output = disk.create(unfinished)) {
                output.write(text, 0, text.length);
                output.sync();
            }
            disk.rename(unfinished, FILE);
            disk.syncDirectory(DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// As a server reads them that starts.
    Configurations read() {
        try {
            return DynamicFiles.read(FILE, this::find);
        } catch (InvalidConfigException e) {
            throw new Violation(
                    "I-CONFIG-FILE",
                    "server %s cannot read its own configuration: %s",
                    self,
                    String.valueOf(e.getMessage()));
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
