package io.quorate.runtime.configuration;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The result of reloading a changed configuration file.
///
/// @param config the effective configuration: new values for {@link #AT_ONCE} keys, start-up values for all others
/// @param changed the reloadable keys that differ from start-up, with their new values
/// @param later the other keys that differ from start-up
/// @param warnings the warnings that the changes cause
public record Revision(
        ServerConfig config, SortedMap<String, String> changed, SortedSet<String> later, List<String> warnings) {
    /// Keys that take effect without a restart. `docs/configuration.md` has the same list.
    static final Set<String> AT_ONCE = Set.of(
            "maxClientCnxns",
            "maxCnxns",
            "nio.sessionlessCnxnTimeout",
            "globalOutstandingLimit",
            "request_throttle_max_requests",
            "throttled_op_wait_time",
            "largeRequestMaxBytes",
            "connection_throttle_tokens",
            "connection_throttle_fill_time",
            "connection_throttle_fill_count",
            "connection_throttle_freeze_time",
            "connection_throttle_drop_increase",
            "connection_throttle_drop_decrease",
            "connection_throttle_decrease_ratio",
            "connection_throttle_weight_enabled",
            "connection_throttle_global_session_weight",
            "connection_throttle_local_session_weight",
            "connection_throttle_renew_session_weight",
            "slowRequestMillis",
            "fsync.warningthresholdms",
            "4lw.commands.whitelist",
            "autopurge.purgeInterval",
            "autopurge.snapRetainCount");

    /// Keys that a reconfiguration removes from the file.
    private static final Set<String> TAKEN_OUT = Set.of("peerType", "clientPort", "clientPortAddress");

    public Revision {
        changed = Collections.unmodifiableSortedMap(new TreeMap<>(changed));
        later = Collections.unmodifiableSortedSet(new TreeSet<>(later));
        warnings = List.copyOf(warnings);
    }

    /// @param start the text of the file at start-up
    /// @param now the current text of the file
    /// @throws InvalidConfigException if a server could not start with the current text
    public static Revision of(Path file, String start, String now, Properties system) throws InvalidConfigException {
        SortedMap<String, String> former = ConfigText.parse(start).located().entries();
        SortedMap<String, String> present = ConfigText.parse(now).located().entries();
        List<String> warnings =
                new ArrayList<>(ConfigReader.read(present, file, system).warnings());
        SortedMap<String, String> inForce = new TreeMap<>(former);
        Set<String> prefixed =
                new HashSet<>(PrefixedKeys.inForce(former, system).keySet());
        prefixed.addAll(PrefixedKeys.inForce(present, system).keySet());
        UnaryOperator<String> meant = key -> prefixed.contains(KnownKeys.plain(key)) ? KnownKeys.plain(key) : key;
        inForce.keySet().removeIf(key -> AT_ONCE.contains(meant.apply(key)));
        SortedMap<String, String> changed = new TreeMap<>();
        SortedSet<String> later = new TreeSet<>();
        boolean hasChanges = false;
        Set<String> keys = new HashSet<>(former.keySet());
        keys.addAll(present.keySet());
        for (String key : keys) {
            String value = present.get(key);
            boolean atOnce = AT_ONCE.contains(meant.apply(key));
            if (atOnce && value != null) {
                inForce.put(key, value);
            }
            if (Objects.equals(value, former.get(key)) || isOfMembership(key, value)) {
                continue;
            }
            if (atOnce) {
                changed.put(key, value == null ? "(not set)" : value);
            } else if (KnownKeys.isSupported(meant.apply(key))) {
                later.add(key);
            }
            hasChanges = true;
        }
        warnings.removeAll(ConfigReader.read(former, file, system).warnings());
        // A reconfiguration also rewrites the file, but that causes no warnings.
        return new Revision(
                ConfigReader.read(inForce, file, system), changed, later, hasChanges ? warnings : List.of());
    }

    private static boolean isOfMembership(String key, @Nullable String value) {
        return KnownKeys.isMembership(key)
                || key.equals("dynamicConfigFile")
                || (value == null && TAKEN_OUT.contains(key));
    }
}
