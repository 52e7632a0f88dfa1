package io.quorate.runtime.configuration;

import io.quorate.zab.quorum.ConfigLines;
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
/// @param config the effective configuration: new values for reloadable keys, start-up values for all others
/// @param changed the reloadable keys that differ from start-up, with their new values
/// @param needRestart the other keys that differ from start-up
/// @param warnings the warnings that the changes cause
public record ConfigReload(
        ServerConfig config, SortedMap<String, String> changed, SortedSet<String> needRestart, List<String> warnings) {

    /// Keys that a reconfiguration removes from the file.
    private static final Set<String> REMOVED_BY_RECONFIG = Set.of("peerType", "clientPort", "clientPortAddress");

    public ConfigReload {
        changed = Collections.unmodifiableSortedMap(new TreeMap<>(changed));
        needRestart = Collections.unmodifiableSortedSet(new TreeSet<>(needRestart));
        warnings = List.copyOf(warnings);
    }

    /// @param start the text of the file at start-up
    /// @param now the current text of the file
    /// @throws InvalidConfigException if a server could not start with the current text
    public static ConfigReload of(Path file, String start, String now, Properties system)
            throws InvalidConfigException {
        SortedMap<String, String> startEntries =
                ConfigText.parse(start).resolveDataDirs().entries();
        SortedMap<String, String> currentEntries =
                ConfigText.parse(now).resolveDataDirs().entries();
        List<String> warnings =
                new ArrayList<>(ConfigReader.read(currentEntries, file, system).warnings());
        SortedMap<String, String> effective = new TreeMap<>(startEntries);
        Set<String> prefixed = new HashSet<>(
                PrefixedKeys.effectiveEntries(startEntries, system).keySet());
        prefixed.addAll(PrefixedKeys.effectiveEntries(currentEntries, system).keySet());
        UnaryOperator<String> effectiveKey =
                key -> prefixed.contains(KnownKeys.withoutPrefix(key)) ? KnownKeys.withoutPrefix(key) : key;
        effective.keySet().removeIf(key -> KnownKeys.is(KnownKeys.Trait.RELOADABLE, effectiveKey.apply(key)));
        SortedMap<String, String> changed = new TreeMap<>();
        SortedSet<String> needRestart = new TreeSet<>();
        boolean hasChanges = false;
        Set<String> keys = new HashSet<>(startEntries.keySet());
        keys.addAll(currentEntries.keySet());
        for (String key : keys) {
            String value = currentEntries.get(key);
            boolean reloadable = KnownKeys.is(KnownKeys.Trait.RELOADABLE, effectiveKey.apply(key));
            if (reloadable && value != null) {
                effective.put(key, value);
            }
            if (Objects.equals(value, startEntries.get(key)) || isMembershipChange(key, value)) {
                continue;
            }
            if (reloadable) {
                changed.put(key, value == null ? "(not set)" : value);
            } else if (KnownKeys.isSupported(effectiveKey.apply(key))) {
                needRestart.add(key);
            }
            hasChanges = true;
        }
        warnings.removeAll(ConfigReader.read(startEntries, file, system).warnings());
        // A reconfiguration also rewrites the file, but that causes no warnings.
        return new ConfigReload(
                ConfigReader.read(effective, file, system), changed, needRestart, hasChanges ? warnings : List.of());
    }

    private static boolean isMembershipChange(String key, @Nullable String value) {
        return ConfigLines.isMembership(key)
                || key.equals("dynamicConfigFile")
                || (value == null && REMOVED_BY_RECONFIG.contains(key));
    }
}
