package io.quorate.runtime.configuration;

import io.quorate.model.NearestName;
import io.quorate.runtime.configuration.Key.Trait;
import io.quorate.zab.quorum.ConfigLines;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The keys that `keys.txt` declares.
final class KnownKeys {
    static final String PREFIX = "zookeeper.";

    /// Stands for each key that ends with `.location`, without that ending.
    private static final String STORE = "STORE";

    /// As written in the file, with {@link #STORE} and families.
    static final List<Key> DECLARATIONS = declarations();

    private static final Map<String, Key> KEYS = new LinkedHashMap<>();

    /// By their prefix.
    private static final Map<String, Key> FAMILIES = new LinkedHashMap<>();

    static {
        List<String> stores = new ArrayList<>();
        for (Key key : DECLARATIONS) {
            String name = key.name();
            if (name.startsWith(STORE)) {
                for (String store : stores) {
                    KEYS.put(name.replace(STORE, store), key);
                }
            } else if (key.type() != Key.Type.FAMILY) {
                KEYS.put(name, key);
            } else if (!ConfigLines.isMembership(name)) {
                FAMILIES.put(name.substring(0, name.lastIndexOf('.') + 1), key);
            }
            if (name.endsWith(".location")) {
                stores.add(name.substring(0, name.lastIndexOf('.')));
            }
        }
    }

    private KnownKeys() {}

    /// Returns the key without the prefix `zookeeper.`, which some operators also write in the file.
    static String withoutPrefix(String key) {
        return key.startsWith(PREFIX) ? key.substring(PREFIX.length()) : key;
    }

    private static List<Key> declarations() {
        try (InputStream in = Objects.requireNonNull(Key.class.getResourceAsStream("keys.txt"), "keys.txt")) {
            List<Key> keys = new ArrayList<>();
            String section = "";
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                if (line.startsWith("[")) {
                    section = line.substring(1, line.indexOf(']'));
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    keys.addAll(Key.parse(line, section));
                }
            }
            return List.copyOf(keys);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read keys.txt from the class path", e);
        }
    }

    /// Returns the declaration of a key that the code reads.
    static Key declared(String name) {
        Key key = KEYS.get(name);
        if (key == null) {
            throw new IllegalArgumentException(name + " is not declared in keys.txt");
        }
        return key;
    }

    static boolean is(Trait trait, String name) {
        Key key = KEYS.get(name);
        return key != null && key.is(trait);
    }

    /// Without the families.
    static List<String> with(Trait trait) {
        return KEYS.keySet().stream().filter(key -> is(trait, key)).toList();
    }

    /// Whether ZooKeeper reads the key only from the file.
    static boolean isSetting(String key) {
        return is(Trait.SETTING, key) || ConfigLines.isMembership(key);
    }

    /// Returns the declaration of a key or of its family; null for an unknown key, and for a line of the membership.
    static @Nullable Key find(String name) {
        Key key = KEYS.get(name);
        for (String prefix : FAMILIES.keySet()) {
            if (key == null && name.startsWith(prefix)) {
                key = FAMILIES.get(prefix);
            }
        }
        return key;
    }

    static boolean isNotYetSupported(String key) {
        return is(Trait.NOT_YET_SUPPORTED, key) || (!isSupported(key) && key.startsWith("metricsProvider."));
    }

    static boolean isSupported(String key) {
        return is(Trait.IMPLEMENTED, key)
                || is(Trait.WITHOUT_EFFECT, key)
                || FAMILIES.keySet().stream().anyMatch(key::startsWith)
                || ConfigLines.isMembership(key);
    }

    /// Returns the known key that is most similar to an unknown one, or null if none is close.
    static @Nullable String nearest(String unknown) {
        // There is no `server.keyStore` or `client.trustStore`, so suggest the key for both directions.
        String common =
                unknown.replace(".server.keyStore.", ".keyStore.").replace(".client.trustStore.", ".trustStore.");
        if (is(Trait.IMPLEMENTED, common)) {
            return common;
        }
        String nearest = null;
        int best = Math.max(1, unknown.length() / 5) + 1;
        for (String key : KEYS.keySet()) {
            if (Math.abs(key.length() - unknown.length()) >= best || is(Trait.UNLISTED, key)) {
                continue;
            }
            int editDistance = key.equalsIgnoreCase(unknown) ? 0 : NearestName.distance(key, unknown);
            if (editDistance < best) {
                best = editDistance;
                nearest = key;
            }
        }
        return nearest;
    }
}
