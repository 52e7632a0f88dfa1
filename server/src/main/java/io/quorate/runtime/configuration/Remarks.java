package io.quorate.runtime.configuration;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/// Says once what becomes of each key that has no effect here, wherever it was set.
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

    /// Read from the file alone in ZooKeeper, but here as properties, too.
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
            values.warn("Without effect here, since what they tune is built differently: "
                    + String.join(", ", remarks.without) + ".");
        }
    }

    /// ZooKeeper puts the prefix in front once more.
    private void prefixed(String name, String key) {
        if (values.prefixedKeys().contains(key)) {
            values.warn(name + " takes effect because it restricts access, but ZooKeeper ignores it: remove the prefix"
                    + " and write " + key + ".");
        } else {
            values.warn(name + " has no effect in the file: there the key is " + key + ".");
        }
    }

    private void property(String key, String name, String value) {
        if (KnownKeys.isSetting(key) && !begins(ALSO_PROPERTIES, key)) {
            values.warn(name + " has no effect: " + key + " is read from the configuration file alone.");
        } else {
            remark(key, name, value);
        }
    }

    /// @param name the key as the operator has written it
    private void remark(String key, String name, String value) {
        if (KnownKeys.isNotYetSupported(key)) {
            if (!asksForNothing(value)) {
                // Without the value, which may be a password.
                values.warn(name + " is not supported yet and has no effect.");
            }
        } else if (KnownKeys.isWithoutEffect(key)) {
            without.add(name);
        } else if (key.startsWith(SHOWN_BY_CLIENTS)) {
            values.warn(name + " is for clients; in a server's configuration it has no effect.");
        } else if (!KnownKeys.isSupported(key)) {
            String nearest = KnownKeys.nearest(key);
            values.warn(name + " is not a known key and has no effect"
                    + (nearest == null ? "." : "; is " + name.replace(key, nearest) + " meant?"));
        }
    }

    private static boolean asksForNothing(String value) {
        return Set.of("", "false", "no", "0", "-1").contains(value.toLowerCase(Locale.ROOT));
    }

    private static boolean begins(Set<String> beginnings, String key) {
        return beginnings.stream().anyMatch(key::startsWith);
    }
}
