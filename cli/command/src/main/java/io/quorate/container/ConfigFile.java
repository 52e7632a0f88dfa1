package io.quorate.container;

import io.quorate.command.CommandException;
import io.quorate.runtime.configuration.ConfigText;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.MalformedConfigException;
import io.quorate.zab.quorum.Member;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/// A server's configuration file. The user provides it, or it is written from variables. Then its first line has a
/// checksum of the rest: the file outlives the container on the volume `/conf`, and must follow the variables unless
/// the user has changed it.
record ConfigFile(Container container, String path) {
    private static final String HEADER = "# Written from the container's variables at each start, until it is edited: ";

    /// A file beside it has a checksum of the keys that the server does not rewrite.
    private static final String SETTINGS_SUFFIX = ".checksum";

    private static final Pattern BACKSLASHES = Pattern.compile("\\\\+");
    private static final Pattern FINAL_BACKSLASHES = Pattern.compile("\\\\+(?=[\r\n]|\\z)");

    private static final Set<String> REWRITTEN_KEYS = Set.of(
            "dynamicConfigFile",
            "peerType",
            "clientPort",
            "clientPortAddress",
            "secureClientPort",
            "secureClientPortAddress");

    /// Whether the file exists, and is not as it was written.
    boolean isProvided() throws IOException {
        if (!container.exists(path)) {
            return false;
        }
        String text = text();
        return !text.startsWith(header(text.substring(text.indexOf('\n') + 1)));
    }

    boolean isGenerated() throws IOException {
        return text().startsWith(HEADER);
    }

    boolean isEdited() throws IOException {
        return isGenerated() && isProvided();
    }

    /// Empty if the file cannot be read.
    private String text() throws IOException {
        Path file = container.file(path);
        return Files.isRegularFile(file) && Files.isReadable(file)
                ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                : "";
    }

    private static String header(String lines) {
        return HEADER + checksum(lines) + "\n";
    }

    private static String checksum(String lines) {
        var checksum = new CRC32();
        checksum.update(lines.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(checksum.getValue());
    }

    /// A file that was written from the same keys stays, with its edits.
    void write(Map<String, String> variables) throws IOException {
        Map<String, String> keys = escaped(variables);
        String header = header(linesOf(keys));
        if (!text().startsWith(header)) {
            replace(path, header + linesOf(keys));
            replace(path + SETTINGS_SUFFIX, settingsChecksum());
        }
    }

    /// Whether only the server has rewritten the file, which it does with `reconfigEnabled`.
    boolean isOnlyReconfigured() throws IOException {
        return isEdited()
                && read().containsKey("dynamicConfigFile")
                && new ConfigFile(container, path + SETTINGS_SUFFIX).text().equals(settingsChecksum());
    }

    /// Like {@link #write}, but keeps the members, which a reconfiguration may have changed.
    void writeSettings(Map<String, String> variables) throws IOException {
        Map<String, String> keys = escaped(variables);
        String header = header(linesOf(keys));
        if (!text().startsWith(header)) {
            Map<String, String> former = read();
            Predicate<String> isKept = key -> namesMembers(key) && !isPortOutsideLines(key, keys, former);
            Map<String, String> merged = new LinkedHashMap<>(keys);
            merged.keySet().removeIf(isKept);
            former.forEach((key, value) -> {
                if (isKept.test(key)) {
                    merged.put(key, value);
                }
            });
            replace(path, header + linesOf(merged));
            replace(path + SETTINGS_SUFFIX, settingsChecksum());
        }
    }

    /// The server moves a port between this file and the member list. A port that no list names is a plain setting.
    private boolean isPortOutsideLines(String key, Map<String, String> keys, Map<String, String> former) {
        if (!key.startsWith("clientPort") && !key.startsWith("secureClientPort")) {
            return false;
        }
        try {
            Path dynamic = container.file(former.getOrDefault("dynamicConfigFile", ""));
            return Stream.of(
                            ConfigLines.of(keys),
                            ConfigLines.of(ConfigText.read(dynamic).entries()))
                    .flatMap(config -> config.members().values().stream())
                    .map(key.startsWith("secure") ? Member::secureClientAddress : Member::clientAddress)
                    .allMatch(Objects::isNull);
        } catch (InvalidConfigException | MalformedConfigException ignored) {
            // The server reports that.
            return false;
        }
    }

    private static boolean namesMembers(String key) {
        return ConfigLines.isMembership(key) || REWRITTEN_KEYS.contains(key);
    }

    private String settingsChecksum() {
        try {
            Map<String, String> settings =
                    new TreeMap<>(ConfigText.read(container.file(path)).entries());
            settings.keySet().removeIf(ConfigFile::namesMembers);
            return checksum(linesOf(settings)) + "\n";
        } catch (InvalidConfigException ignored) {
            // The caller reads the file next, and reports the error.
            return "invalid\n";
        }
    }

    private static String linesOf(Map<String, String> keys) {
        var lines = new StringBuilder();
        keys.forEach((key, value) -> lines.append(key).append('=').append(value).append('\n'));
        return lines.toString();
    }

    /// The other images write values as they are, so their users double backslashes, and such a pair stays one escape.
    /// A single backslash in a password is a character, and no value reaches beyond its line.
    private static Map<String, String> escaped(Map<String, String> variables) {
        Map<String, String> keys = new LinkedHashMap<>(variables);
        keys.replaceAll((key, value) -> {
            boolean isPassword = key.toLowerCase(Locale.ROOT).endsWith("password");
            return (isPassword ? BACKSLASHES : FINAL_BACKSLASHES)
                    .matcher(value)
                    .replaceAll(found -> Matcher.quoteReplacement(
                            found.group() + "\\".repeat(found.group().length() % 2)))
                    .replace("\n", "\\n")
                    .replace("\r", "\\r");
        });
        return keys;
    }

    private void replace(String name, String text) throws IOException {
        Path file = container.file(name);
        Files.createDirectories(file.getParent());
        if (!Files.isWritable(file)) {
            // An earlier container may have had another user.
            Files.deleteIfExists(file);
        }
        Files.writeString(file, text);
    }

    Map<String, String> read() {
        if (Files.isDirectory(container.file(path))) {
            throw new CommandException(path + " is a directory: check that the file which you mount there exists.");
        }
        try {
            return ConfigText.read(container.file(path)).entries();
        } catch (InvalidConfigException e) {
            throw new CommandException(e.getMessage() + ".");
        }
    }
}
