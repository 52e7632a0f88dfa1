package io.quorate.runtime.configuration;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Typed access to what the operator set. Settings come from the file alone; properties from the file or, second,
/// from a system property with the prefix `zookeeper.` (a few have none). In the file, that prefix counts only for
/// {@link PrefixedKeys some keys}.
final class Values {
    private static final int HEXADECIMAL = 16;

    private final Map<String, String> file;
    private final SortedMap<String, String> prefixed;
    private final Properties system;
    private final Set<String> warnings = new LinkedHashSet<>();

    Values(Map<String, String> file, Properties system) {
        this.file = file;
        this.prefixed = PrefixedKeys.inForce(file, system);
        this.system = system;
    }

    void warn(String sentence) {
        warnings.add(sentence);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /// The keys in force that the file has with the prefix; here they are without it.
    Set<String> prefixedKeys() {
        return prefixed.keySet();
    }

    // ---- settings

    /// Null if not set or set to nothing.
    @Nullable
    String text(String key) {
        String value = file.get(key);
        return value == null || value.isEmpty() ? null : value;
    }

    int number(String key, int absent, int atLeast, String expected) throws InvalidConfigException {
        String value = text(key);
        return value == null ? absent : parse(key, value, atLeast, expected);
    }

    boolean flag(String key, boolean absent) throws InvalidConfigException {
        String value = file.get(key);
        if (value == null) {
            return absent;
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
                warn(key + "=" + value + " is a relative path; write ./" + value + " to say that this is meant.");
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
        if (value == null && KnownKeys.hasNoPrefix(key)) {
            value = system.getProperty(key);
        }
        return value == null || value.isBlank() ? null : value.trim();
    }

    String property(String key, String absent) {
        String value = property(key);
        return value == null ? absent : value;
    }

    /// All properties whose keys begin so, by key.
    SortedMap<String, String> family(String beginning) {
        SortedMap<String, String> found = new TreeMap<>();
        for (String name : system.stringPropertyNames()) {
            if (name.startsWith(KnownKeys.PREFIX + beginning)) {
                found.put(KnownKeys.plain(name), system.getProperty(name).trim());
            }
        }
        file.forEach((key, value) -> {
            if (key.startsWith(beginning)) {
                found.put(key, value);
            }
        });
        prefixed.forEach((key, value) -> {
            if (key.startsWith(beginning)) {
                found.put(key, value);
            }
        });
        return found;
    }

    /// One that ZooKeeper would not understand, or not work with: it then takes the usual one in silence, here with a
    /// sentence.
    int propertyNumber(String key, int absent, int atLeast, String expected) {
        return (int) propertyLong(key, absent, atLeast, Integer.MAX_VALUE, expected);
    }

    /// The same where ZooKeeper takes whatever is less for the least that makes sense, such as -1 for no limit.
    int propertyAtLeast(int least, String key, int absent, String expected) {
        return Math.max(least, propertyNumber(key, absent, Integer.MIN_VALUE, expected));
    }

    /// The same where ZooKeeper counts further than can matter here.
    int propertySpan(String key, int absent, String expected) {
        long number = propertyLong(key, absent, Long.MIN_VALUE, expected);
        return Math.clamp(number, 0, Integer.MAX_VALUE);
    }

    double propertyFactor(String key, double absent) {
        String value = property(key);
        if (value == null) {
            return absent;
        }
        try {
            double factor = Double.parseDouble(value);
            if (Double.isFinite(factor)) {
                return factor;
            }
        } catch (NumberFormatException e) {
            // Falls through to the one sentence about it.
        }
        warn(unused(key, value, "a number, or -1 for never") + ". " + absent + " counts.");
        return absent;
    }

    long propertyLong(String key, long absent, long atLeast, String expected) {
        return propertyLong(key, absent, atLeast, Long.MAX_VALUE, expected);
    }

    private long propertyLong(String key, long absent, long atLeast, long atMost, String expected) {
        String value = property(key);
        if (value == null) {
            return absent;
        }
        try {
            long number =
                    value.startsWith("0x") ? Long.parseLong(value.substring(2), HEXADECIMAL) : Long.parseLong(value);
            if (number >= atLeast && number <= atMost) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Falls through to the one sentence about it.
        }
        warn(unused(key, value, expected) + (absent == -1 ? ". It counts as not set." : ". " + absent + " counts."));
        return absent;
    }

    /// A comment belongs to the value, as in ZooKeeper, where nobody can tell whether it was meant to.
    static String unused(String key, String value, String expected) {
        return key + "=" + value + " cannot be used: expected " + expected
                + (value.contains("#") ? ", and comments on lines of their own" : "");
    }

    /// As in ZooKeeper, anything but `true` is false.
    boolean propertyFlag(String key, boolean absent) {
        String value = property(key);
        if (value != null && !value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            warn(unused(key, value, "true or false") + ". It counts as false, as in ZooKeeper.");
        }
        return value == null ? absent : value.equalsIgnoreCase("true");
    }

    /// Whether a property has the one value that ZooKeeper looks for, letter by letter.
    boolean propertyIs(String word, String key, String otherwise) {
        String value = property(key, otherwise);
        if (!value.equals(word) && !value.equals(otherwise)) {
            warn(unused(key, value, word + " or " + otherwise) + ". It counts as " + otherwise + ", as in ZooKeeper.");
        }
        return value.equals(word);
    }

    private static int parse(String key, String value, int atLeast, String expected) throws InvalidConfigException {
        try {
            int number = value.startsWith("0x")
                    ? Integer.parseInt(value.substring(2), HEXADECIMAL)
                    : Integer.parseInt(value);
            if (number >= atLeast) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Falls through to the one sentence about it.
        }
        throw InvalidConfigException.badValue(key, value, expected);
    }
}
