package io.quorate.runtime.configuration;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/// Warns once about each key that has no effect, whether it is set in the file or as a system property.
final class Remarks {
    private static final String SHOWN_BY_CLIENTS = "ssl.client.keyStore.";

    /// ZooKeeper's clients and loggers have properties with the same prefix.
    private static final Set<String> OF_OTHERS = Set.of(
            "log.",
            "auditlog.",
            "tracelog.",
            "root.",
            "console.",
            "client.",
            SHOWN_BY_CLIENTS,
            "sasl.client",
            "server.",
            "request.timeout",
            "clientCnxnSocket",
            "disableAutoWatchReset",
            "shuffle",
            "jmx.");

    /// ZooKeeper reads these only from the file. This server also accepts them as system properties.
    private static final Set<String> ALSO_PROPERTIES = Set.of("metricsProvider.", "jvm.pause.", "multiAddress.");

    private final Values values;
    private final List<String> without = new ArrayList<>();

    private Remarks(Values values) {
        this.values = values;
    }

    static void make(Values values, Map<String, String> entries, Properties system) {
        Remarks remarks = new Remarks(values);
        entries.forEach((key, value) -> {
            if (key.startsWith(KnownKeys.PREFIX)) {
                remarks.prefixed(key, KnownKeys.plain(key));
            } else {
                remarks.remark(key, key, value);
            }
        });
        for (String name : new TreeSet<>(system.stringPropertyNames())) {
            String key = KnownKeys.plain(name);
            if (!key.equals(name) && !entries.containsKey(key) && !begins(OF_OTHERS, key)) {
                remarks.property(key, "-D" + name, system.getProperty(name));
            }
        }
        if (!remarks.without.isEmpty()) {
            values.warn("These keys tune ZooKeeper internals and have no effect here: "
                    + String.join(", ", remarks.without) + ".");
        }
    }

    /// ZooKeeper ignores a prefixed key in the file, because it adds the prefix a second time.
    private void prefixed(String name, String key) {
        if (values.prefixedKeys().contains(key)) {
            values.warn(name + " takes effect because it restricts access, but ZooKeeper ignores it: remove the prefix"
                    + " and write " + key + ".");
        } else {
            values.warn(name + " has no effect in the file: remove the prefix and write " + key + ".");
        }
    }

    private void property(String key, String name, String value) {
        if (KnownKeys.isSetting(key) && !begins(ALSO_PROPERTIES, key)) {
            values.warn(name + " has no effect: " + key + " is read only from the configuration file.");
        } else {
            remark(key, name, value);
        }
    }

    /// @param name the key as the operator wrote it
    private void remark(String key, String name, String value) {
        if (KnownKeys.isNotYetSupported(key)) {
            if (!asksForNothing(value)) {
                // The value is omitted: it may be a password.
                values.warn(ConfigWarningKind.HARMLESS, name + " is not supported yet and has no effect.");
            }
        } else if (KnownKeys.isWithoutEffect(key)) {
            without.add(name);
        } else if (key.startsWith(SHOWN_BY_CLIENTS)) {
            values.warn(
                    ConfigWarningKind.HARMLESS,
                    name + " is for clients; in a server's configuration it has no effect.");
        } else if (!KnownKeys.isSupported(key)) {
            String nearest = KnownKeys.nearest(key);
            values.warn(
                    nearest == null ? ConfigWarningKind.HARMLESS : ConfigWarningKind.GENERAL,
                    name + " is not a known key and has no effect"
                            + (nearest == null ? "." : "; did you mean " + name.replace(key, nearest) + "?"));
        }
    }

    private static boolean asksForNothing(String value) {
        return Set.of("", "false", "no", "0", "-1").contains(value.toLowerCase(Locale.ROOT));
    }

    private static boolean begins(Set<String> beginnings, String key) {
        return beginnings.stream().anyMatch(key::startsWith);
    }
}
