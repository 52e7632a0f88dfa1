package io.quorate.runtime.disk;

import io.quorate.model.ServerId;
import io.quorate.runtime.configuration.ConfigText;
import io.quorate.runtime.configuration.DynamicFiles;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the membership files, in ZooKeeper's layout, beside the server's configuration file:
///
/// ```
/// zoo.cfg                  the static settings, and dynamicConfigFile=, which names the current dynamic file
/// zoo.cfg.dynamic.<hex>    the current server., group. and weight. lines; <hex> is their version
/// zoo.cfg.dynamic.next     the proposed lines and a version= line; perhaps never committed
/// zoo.cfg.bak              the original zoo.cfg
/// ```
///
/// Each file is replaced atomically, and a dynamic file is written before zoo.cfg names it. Comments and old
/// dynamic files are kept. All files get the permissions of zoo.cfg. Only the storage thread may use this class.
public final class MembershipFiles {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipFiles.class);
    private static final String DYNAMIC = ".dynamic.";
    private static final String KEY = "dynamicConfigFile";
    private static final String STANDALONE = "standaloneEnabled";
    private static final String PORT = "clientPort";
    private static final String SECURE_PORT = "secureClientPort";
    private static final String ADDRESS = "Address";

    private final Disk disk;
    private final ServerId self;
    private final Path file;

    /// @param file the configuration file, or its counterpart in `reconfigDirectory`, which need not exist yet
    public MembershipFiles(Disk disk, ServerId self, Path file) {
        this.disk = disk;
        this.self = self;
        this.file = file.toAbsolutePath();
    }

    /// Returns when the current and the proposed configuration are durable.
    ///
    /// @throws StorageFailure if they cannot be written
    public void save(Configurations configurations) {
        try {
            EnsembleConfig current = configurations.current();
            // Make the new proposal durable before the current configuration is replaced.
            if (configurations.isChanging()) {
                write(sibling(DYNAMIC + "next"), configurations.lastSeen().text());
            }
            if (current.version() > 0) {
                saveCurrent(current);
            }
            if (!configurations.isChanging()) {
                disk.deleteDurably(sibling(DYNAMIC + "next"));
            }
        } catch (IOException cause) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot write the configuration beside " + file, cause);
        }
    }

    /// Replaces the membership lines of a `zoo.cfg` that names no dynamic file, durably. The server then belongs to an
    /// ensemble even if it is the only voter.
    ///
    /// @throws StorageFailure if the file cannot be written
    public void saveStatic(EnsembleConfig config) {
        try {
            String kept = linesExcept(read(file), key -> isMembershipKey(key, null) || key.equals(STANDALONE));
            write(file, kept + STANDALONE + "=false\n" + ConfigText.escaped(config.lines()));
        } catch (IOException cause) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot write the configuration " + file, cause);
        }
    }

    /// Syncs the directory, so that the files read at start-up are durable. The previous process may have
    /// crashed between a rename and the directory sync.
    ///
    /// @throws StorageFailure if the sync fails
    public void syncDirectory() {
        try {
            disk.syncDirectoryOf(file);
        } catch (IOException cause) {
            throw new StorageFailure(
                    Kind.DIRECTORY, "cannot make the configuration beside " + file + " durable", cause);
        }
    }

    /// Copies the original `zoo.cfg` to `zoo.cfg.bak`, unless that file exists.
    public void backUp() {
        try {
            if (!disk.exists(sibling(".bak")) && disk.exists(file)) {
                write(sibling(".bak"), read(file));
            }
        } catch (IOException cause) {
            throw new StorageFailure(
                    Kind.DIRECTORY, "reconfigEnabled=true needs write access to the directory of " + file, cause);
        }
    }

    private void saveCurrent(EnsembleConfig config) throws IOException {
        Path dynamic = sibling(DYNAMIC + Long.toHexString(config.version()));
        String staticText = disk.exists(file) ? read(file) : "";
        String rewritten = staticLines(staticText, config)
                + formerClientPorts(staticText, config)
                + KEY + "=" + ConfigText.escaped(dynamic.toString().replace("\\", "/")) + "\n";
        if (rewritten.equals(staticText) && disk.exists(dynamic)) {
            return;
        }
        String lines = config.lines().lines().sorted().collect(Collectors.joining("\n"));
        write(dynamic, lines);
        write(file, rewritten);
        LOG.info("Saved configuration {} in {}", Long.toHexString(config.version()), dynamic);
    }

    /// Returns the lines of `zoo.cfg` that reconfigurations do not change. Drops the client port keys if the
    /// new configuration has that port, so that the two cannot conflict.
    private String staticLines(String text, EnsembleConfig config) {
        Member own = config.member(self);
        return linesExcept(text, key -> isMembershipKey(key, own));
    }

    private static String linesExcept(String text, Predicate<String> droppedKeys) {
        StringBuilder kept = new StringBuilder();
        boolean dropped = false;
        boolean continued = false;
        for (String line : text.lines().toList()) {
            if (!continued) {
                dropped = droppedKeys.test(key(line));
            }
            continued = !isComment(line) && endsWithBackslash(line);
            if (!dropped) {
                kept.append(line).append('\n');
            }
        }
        return kept.toString();
    }

    /// If the old `server.N` line has client ports and the new one has none, the ports must stay. Returns the
    /// lines that keep them in `zoo.cfg`.
    private String formerClientPorts(String text, EnsembleConfig config) {
        Member own = config.member(self);
        Member former = own == null || own.hasClientAddress() ? null : former();
        return former == null
                ? ""
                : formerPort(text, PORT, former.clientAddress())
                        + formerPort(text, SECURE_PORT, former.secureClientAddress());
    }

    private static String formerPort(String text, String port, @Nullable String address) {
        if (address == null || text.lines().anyMatch(line -> key(line).equals(port))) {
            return "";
        }
        int colon = address.lastIndexOf(':');
        return port + "=" + address.substring(colon + 1) + "\n" + port + ADDRESS + "=" + address.substring(0, colon)
                + "\n";
    }

    /// Returns this server's `server.N` line before the change.
    private @Nullable Member former() {
        try {
            return DynamicFiles.read(file, path -> disk.exists(path) ? read(path) : null)
                    .current()
                    .member(self);
        } catch (InvalidConfigException e) {
            LOG.warn("Cannot read the previous client address: {}", e.getMessage());
            return null;
        }
    }

    private static boolean isMembershipKey(String key, @Nullable Member own) {
        return ConfigLines.isMembership(key)
                || key.equals(KEY)
                || key.equals("peerType")
                || (own != null && own.clientAddress() != null && isPortKey(PORT, key))
                || (own != null && own.secureClientAddress() != null && isPortKey(SECURE_PORT, key));
    }

    private static boolean isPortKey(String port, String key) {
        return key.equals(port) || key.equals(port + ADDRESS);
    }

    private static boolean isComment(String line) {
        String text = ConfigText.decoded(line).strip();
        return text.startsWith("#") || text.startsWith("!");
    }

    private static String key(String line) {
        String text = ConfigText.decoded(line).strip();
        return isComment(text) ? "" : text.split("[=: \t]", 2)[0];
    }

    /// Whether the line ends with an odd number of backslashes, which continues the entry on the next line.
    private static boolean endsWithBackslash(String line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private Path sibling(String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    private String read(Path path) throws IOException {
        return new String(disk.readBytes(path, 0, Integer.MAX_VALUE), StandardCharsets.ISO_8859_1);
    }

    private void write(Path path, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        if (disk.exists(path) && Arrays.equals(bytes, read(path).getBytes(StandardCharsets.ISO_8859_1))) {
            return;
        }
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        try (Disk.Output output = disk.create(temporary)) {
            // zoo.cfg may hold passwords, or be read by other users' scripts.
            disk.copyAccess(file, temporary);
            output.write(bytes, 0, bytes.length);
            output.sync();
        }
        disk.rename(temporary, path);
        disk.syncDirectoryOf(path);
    }
}
