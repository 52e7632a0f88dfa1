package io.quorate.runtime.configuration;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The entries of a configuration file in Java properties syntax, with trimmed keys and values. As in
/// ZooKeeper, the last value of a repeated key is used.
///
/// @param verbatim the entries as ZooKeeper reads them: in ISO 8859-1, with comments and quotes in the values
/// @param repeated keys that occur with different values
/// @param warnings about values that are not used exactly as written
public record ConfigText(
        SortedMap<String, String> entries,
        SortedMap<String, String> verbatim,
        List<String> repeated,
        List<String> warnings) {
    private static final int ASCII_LIMIT = 128;
    private static final List<String> DIRECTORIES = List.of("dataDir", "dataLogDir");

    public ConfigText {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
        verbatim = Collections.unmodifiableSortedMap(new TreeMap<>(verbatim));
        repeated = List.copyOf(repeated);
        warnings = List.copyOf(warnings);
    }

    /// Reads the file and resolves its data directories; see {@link DataDirLocator}.
    public static ConfigText read(Path file) throws InvalidConfigException {
        if (!Files.exists(file)) {
            throw new InvalidConfigException(file + " file is missing");
        }
        try {
            return parse(Files.readString(file, StandardCharsets.ISO_8859_1)).resolveDataDirs(file);
        } catch (IOException e) {
            throw new InvalidConfigException(file + " cannot be read: " + e);
        }
    }

    /// Returns the raw bytes, one per character, of a file that the server has just started with.
    public static String reread(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot reread " + file, e);
        }
    }

    /// Decodes a part of a file with {@link TextDecoder}.
    ///
    /// @param bytes the raw bytes, one per character
    public static String decoded(String bytes) {
        return TextDecoder.decode(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Escapes non-ASCII characters, so that this server and ZooKeeper read the same value in any file encoding.
    public static String escaped(String value) {
        return value.chars()
                .mapToObj(c -> c < ASCII_LIMIT ? Character.toString(c) : String.format("\\u%04x", c))
                .collect(Collectors.joining());
    }

    /// @param bytes the raw bytes of the file, one per character
    static ConfigText parse(String bytes) throws InvalidConfigException {
        byte[] raw = bytes.getBytes(StandardCharsets.ISO_8859_1);
        if (TextDecoder.isUtf16(raw)) {
            throw new InvalidConfigException(
                    "The configuration is saved as UTF-16, which neither ZooKeeper nor the scripts"
                            + " can read: save the file as UTF-8");
        }
        String decoded = TextDecoder.decode(raw);
        String text = WindowsPaths.IS_WINDOWS ? WindowsPaths.escape(decoded) : decoded;
        Collector read = Collector.of(text);
        // ZooKeeper cannot read a path in which a backslash and a `u` begin no Unicode escape.
        Collector verbatim = text.equals(bytes)
                ? read
                : Collector.of(text.equals(decoded) ? bytes : bytes.replaceAll("\\\\+u(?!\\p{XDigit}{4})", "/u"));
        SortedMap<String, String> entries = new TreeMap<>();
        List<String> warnings = new ArrayList<>();
        read.entries.forEach((key, value) -> {
            // The locator of a directory has its own warnings.
            String effectiveValue =
                    ValueSyntax.read(key, value, DIRECTORIES.contains(key) ? ignored -> {} : warnings::add);
            if (KnownKeys.is(Key.Trait.VERBATIM, key)) {
                effectiveValue = verbatim.entries.getOrDefault(key, "");
                if (!effectiveValue.equals(value)) {
                    warnings.add(key + "=" + value + " is read as "
                            + (effectiveValue.isEmpty() ? "nothing" : effectiveValue)
                            + ", as in ZooKeeper: remove the invisible characters from its line.");
                }
            }
            entries.put(key, effectiveValue);
        });
        return new ConfigText(entries, verbatim.entries, read.repeated, warnings);
    }

    /// Like {@link #resolveDataDirs()}, for the content of `file`; see {@link SampleDataDir}.
    ConfigText resolveDataDirs(Path file) throws InvalidConfigException {
        ConfigText expanded = new ConfigText(expand(entries, file), expand(verbatim, file), repeated, warnings);
        ConfigText found = expanded.resolveDataDirs();
        return new ConfigText(found.entries, verbatim, repeated, found.warnings);
    }

    private static SortedMap<String, String> expand(SortedMap<String, String> values, Path file)
            throws InvalidConfigException {
        SortedMap<String, String> expanded = new TreeMap<>(values);
        for (String key : DIRECTORIES) {
            String name = values.get(key);
            if (name != null) {
                expanded.put(key, SampleDataDir.expand(name, file));
            }
        }
        return expanded;
    }

    /// Returns a copy in which `dataDir` and `dataLogDir` name the directories that hold the data. An earlier
    /// start may have read their names differently.
    ///
    /// @throws InvalidConfigException if two candidate directories have data
    ConfigText resolveDataDirs() throws InvalidConfigException {
        SortedMap<String, String> found = new TreeMap<>(entries);
        List<String> allWarnings = new ArrayList<>(warnings);
        for (String key : DIRECTORIES) {
            String name = entries.getOrDefault(key, "");
            if (!name.isEmpty()) {
                found.put(
                        key,
                        new DataDirLocator(key, name, verbatim.getOrDefault(key, TextDecoder.asLatin1(name)))
                                .find(allWarnings));
            }
        }
        return new ConfigText(found, verbatim, repeated, allWarnings);
    }

    /// Intercepts each entry that {@link Properties#load} parses, to detect repeated keys.
    private static final class Collector extends Properties {
        private final SortedMap<String, String> entries = new TreeMap<>();
        private final List<String> repeated = new ArrayList<>();

        static Collector of(String text) throws InvalidConfigException {
            Collector collector = new Collector();
            try {
                collector.load(new StringReader(text));
            } catch (IllegalArgumentException e) {
                throw new InvalidConfigException("The configuration is not in properties syntax: " + e.getMessage());
            } catch (IOException e) {
                throw new AssertionError("reading a string cannot fail", e);
            }
            return collector;
        }

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // never leaves parse()
        public Object put(Object key, Object value) {
            String trimmed = key.toString().trim();
            String now = value.toString().trim();
            String before = entries.put(trimmed, now);
            if (before != null && !before.equals(now) && !repeated.contains(trimmed)) {
                repeated.add(trimmed);
            }
            return value;
        }
    }
}
