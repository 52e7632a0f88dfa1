package io.quorate.runtime.configuration;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoublePredicate;
import org.jspecify.annotations.Nullable;

/// Typed access to configuration values. A setting comes only from the file. A property comes from the file or,
/// failing that, from a system property, which usually has the prefix `zookeeper.`. In the file, only
/// {@link PrefixedKeys some keys} take effect with that prefix.
final class ConfigValues {

    /// The expected value of a duration, for error messages.
    static final String MILLIS = "milliseconds, a whole number";

    private static final String INVALID = " cannot be used: expected ";
    private static final int HEXADECIMAL = 16;

    private final Map<String, String> file;
    private final SortedMap<String, String> prefixed;
    private final Properties system;
    private final Map<String, ConfigWarningKind> warnings = new LinkedHashMap<>();

    ConfigValues(Map<String, String> file, Properties system) {
        this.file = file;
        this.prefixed = PrefixedKeys.effectiveEntries(file, system);
        this.system = system;
    }

    void warn(String message) {
        warn(ConfigWarningKind.GENERAL, message);
    }

    void warn(ConfigWarningKind kind, String message) {
        warnings.put(message, kind);
    }

    List<String> warnings() {
        return List.copyOf(warnings.keySet());
    }

    Map<String, ConfigWarningKind> warningKinds() {
        return Collections.unmodifiableMap(warnings);
    }

    /// Returns the prefixed keys of the file that take effect, without their prefix.
    Set<String> prefixedKeys() {
        return prefixed.keySet();
    }

    // ---- settings

    /// Returns null if the key is missing or empty.
    @Nullable
    String text(String key) {
        String value = file.get(key);
        return value == null || value.isEmpty() ? null : value;
    }

    int number(String key, int defaultValue, int atLeast, String expected) throws InvalidConfigException {
        String value = text(key);
        return value == null ? defaultValue : parse(key, value, atLeast, expected);
    }

    boolean flag(String key, boolean defaultValue) throws InvalidConfigException {
        String value = file.get(key);
        if (value == null) {
            return defaultValue;
        }
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default ->
                throw new InvalidConfigException(
                        "Invalid option " + value + " for " + key + ". Choose 'true' or 'false.'");
        };
    }

    @Nullable
    Path path(String key) throws InvalidConfigException {
        String value = text(key);
        if (value == null) {
            return null;
        }
        try {
            Path path = Path.of(value);
            if (!path.isAbsolute() && !value.startsWith("./")) {
                warn(
                        ConfigWarningKind.HARMLESS,
                        key + "=" + value + " is a relative path; write ./" + value + " if this is intended.");
            }
            return path;
        } catch (InvalidPathException e) {
            throw InvalidConfigException.badValue(key, value, "a path (" + e.getMessage() + ")");
        }
    }

    // ---- properties

    @Nullable
    String property(String key) {
        String value = text(key);
        if (value == null) {
            value = prefixed.get(key);
        }
        if (value == null) {
            value = system.getProperty(KnownKeys.PREFIX + key);
        }
        if (value == null && KnownKeys.is(KnownKeys.Trait.NO_PREFIX, key)) {
            value = system.getProperty(key);
        }
        return value == null || value.isBlank() ? null : value.trim();
    }

    String property(String key, String defaultValue) {
        String value = property(key);
        return value == null ? defaultValue : value;
    }

    /// Returns all properties whose keys start with `prefix`.
    SortedMap<String, String> withPrefix(String prefix) {
        SortedMap<String, String> found = new TreeMap<>();
        for (String name : system.stringPropertyNames()) {
            if (name.startsWith(KnownKeys.PREFIX + prefix)) {
                found.put(
                        KnownKeys.withoutPrefix(name), system.getProperty(name).trim());
            }
        }
        found.putAll(file);
        found.putAll(prefixed);
        found.keySet().removeIf(key -> !key.startsWith(prefix));
        return found;
    }

    /// Reads a numeric property. For an invalid value, ZooKeeper silently uses the default; this method also warns.
    int propertyNumber(String key, int defaultValue, int atLeast, String expected) {
        return (int) propertyLong(key, defaultValue, atLeast, Integer.MAX_VALUE, expected);
    }

    /// Reads a non-negative number for a key that ZooKeeper does not have. An invalid value is therefore an error.
    int strictProperty(String key, int defaultValue, String expected) throws InvalidConfigException {
        String value = property(key);
        return value == null ? defaultValue : parse(key, value, 0, expected + commentHint(value));
    }

    /// Like {@link #propertyNumber}, but raises smaller values to `min`, as ZooKeeper does for such keys.
    int propertyAtLeast(int min, String key, int defaultValue, String expected) {
        return Math.max(min, propertyNumber(key, defaultValue, Integer.MIN_VALUE, expected));
    }

    /// Like {@link #propertyNumber}, for keys that ZooKeeper reads as a long. Clamps the value to a non-negative int.
    int propertyNonNegative(String key, int defaultValue, String expected) {
        long number = propertyLong(key, defaultValue, Long.MIN_VALUE, expected);
        return Math.clamp(number, 0, Integer.MAX_VALUE);
    }

    /// Like {@link #propertyNumber}, for a decimal number.
    double propertyDouble(String key, double defaultValue, DoublePredicate isValid, String expected) {
        String value = property(key);
        if (value == null) {
            return defaultValue;
        }
        try {
            double number = Double.parseDouble(value);
            if (isValid.test(number)) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        warn(invalidValue(key, value, expected) + ". Using " + defaultValue + ".");
        return defaultValue;
    }

    /// Splits a value at commas, trims the parts, and drops the empty ones.
    static List<String> commaSeparated(String value) {
        return Arrays.stream(value.split(",", -1))
                .filter(part -> !part.isBlank())
                .map(String::trim)
                .toList();
    }

    long propertyLong(String key, long defaultValue, long atLeast, String expected) {
        return propertyLong(key, defaultValue, atLeast, Long.MAX_VALUE, expected);
    }

    private long propertyLong(String key, long defaultValue, long atLeast, long atMost, String expected) {
        String value = property(key);
        Long number = value == null ? null : inRange(value, atLeast, atMost);
        if (value != null && number == null) {
            warn(invalidValue(key, value, expected)
                    + (defaultValue == -1 ? ". The key is ignored." : ". Using " + defaultValue + "."));
        }
        return number == null ? defaultValue : number;
    }

    /// Builds the warning for an invalid value. As in ZooKeeper, a trailing comment is part of a property's value.
    static String invalidValue(String key, String value, String expected) {
        return key + "=" + value + INVALID + expected + commentHint(value);
    }

    /// Returns the part of a warning that {@link #invalidValue} has built; null for any other warning.
    static @Nullable String invalidValueIn(String warning) {
        int at = warning.indexOf(INVALID);
        int end = warning.indexOf(". ", at);
        return at < 0 ? null : warning.substring(0, end < 0 ? warning.length() : end);
    }

    private static String commentHint(String value) {
        return value.contains("#") ? ", and comments on lines of their own" : "";
    }

    /// As in ZooKeeper, anything but `true` is false.
    boolean propertyFlag(String key, boolean defaultValue) {
        String value = property(key);
        if (value != null && !value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            warn(invalidValue(key, value, "true or false") + ". Using false, as ZooKeeper does.");
        }
        return value == null ? defaultValue : value.equalsIgnoreCase("true");
    }

    /// Whether a property is exactly `word`. ZooKeeper compares such values case-sensitively.
    boolean propertyIs(String word, String key, String defaultValue) {
        String value = property(key, defaultValue);
        if (!value.equals(word) && !value.equals(defaultValue)) {
            warn(invalidValue(key, value, word + " or " + defaultValue) + ". Using " + defaultValue
                    + ", as ZooKeeper does.");
        }
        return value.equals(word);
    }

    private static int parse(String key, String value, int atLeast, String expected) throws InvalidConfigException {
        Long number = inRange(value, atLeast, Integer.MAX_VALUE);
        if (number == null) {
            throw InvalidConfigException.badValue(key, value, expected);
        }
        return number.intValue();
    }

    /// Parses a decimal or hexadecimal number. Returns null if it is malformed or out of range.
    static @Nullable Long inRange(String value, long atLeast, long atMost) {
        try {
            long number =
                    value.startsWith("0x") ? Long.parseLong(value.substring(2), HEXADECIMAL) : Long.parseLong(value);
            return number >= atLeast && number <= atMost ? number : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
