package io.quorate.runtime.configuration;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Decides which keys of a file take effect although they have the prefix `zookeeper.`. ZooKeeper ignores them all,
/// and release 0.1.0 read them all. Neither a migration nor an upgrade may open a server, so a key takes effect if it
/// restricts access, or if a restriction cannot work without it.
///
/// Keys that ZooKeeper reads by name, such as `sslQuorum`, never had a prefixed form. `docs/configuration.md` has the
/// same list.
record PrefixedKeys(Map<String, String> file, Properties system) {
    private static final String HARDENED = "hardened";
    private static final String ENFORCED = "enforce.auth.enabled";
    private static final String SCHEMES = "enforce.auth.schemes";
    private static final String SASL_REQUIRED = "sessionRequireClientSASLAuth";
    private static final String APACHE_PROVIDERS = "org.apache.zookeeper.server.auth.";

    private static final Set<String> BUILT_IN_SCHEMES = Set.of("ip", "digest", "sasl", "x509");
    private static final Set<String> SAFE_PROTOCOLS = Set.of("TLSv1.2", "TLSv1.3");

    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[\\d.]+|\\[?::1]?");
    private static final Pattern WILDCARD = Pattern.compile("0\\.0\\.0\\.0|\\[?::]?");
    private static final Pattern TLS_KEY = Pattern.compile("(ssl\\.quorum\\.|ssl\\.|metricsProvider\\.ssl\\.)(.+)");
    private static final Pattern STORE_DETAIL =
            Pattern.compile("((?:server\\.)?trustStore|keyStore)\\.(?:password|passwordPath|type)");

    /// Returns the prefixed entries that take effect, with the prefix removed from their keys.
    static SortedMap<String, String> effectiveEntries(Map<String, String> file, Properties system) {
        PrefixedKeys keys = new PrefixedKeys(file, system);
        SortedMap<String, String> found = new TreeMap<>();
        file.forEach((name, value) -> {
            String key = KnownKeys.withoutPrefix(name);
            if (!key.equals(name) && keys.takesEffect(key)) {
                found.put(key, value);
            }
        });
        return found;
    }

    private boolean takesEffect(String key) {
        String value = prefixed(key);
        if (value.isEmpty() || !file.getOrDefault(key, "").isEmpty() || !KnownKeys.isSupported(key)) {
            return false;
        }
        // Two paths, names or limits cannot be ranked by strictness, so a system property keeps its value.
        return isStrictest(key, value) || (unprefixed(key) == null && restricts(key, value));
    }

    /// Whether the key is a switch and `value` is its most restrictive setting.
    private boolean isStrictest(String key, String value) {
        boolean on = Boolean.parseBoolean(value);
        Matcher tls = TLS_KEY.matcher(key);
        if (tls.matches()) {
            return switch (tls.group(2)) {
                case "hostnameVerification", "clientHostnameVerification", "crl", "ocsp" -> on;
                case "need.client.auth", "want.client.auth" -> on;
                case "clientAuth" -> value.equalsIgnoreCase("need");
                default -> false;
            };
        }
        return switch (key) {
            case HARDENED, ENFORCED, SASL_REQUIRED, "fips-mode", "enableEagerACLCheck", "enforceQuota" -> on;
            case "admin.forceHttps", "admin.needClientAuth", "audit.enable", "audit.reads" -> on;
            case "admin.snapshot.enabled", "admin.restore.enabled", "console.changes", "allowSaslFailedClients" -> !on;
            case "admin.enableServer" -> Set.of("false", "no", "off", "0").contains(value.toLowerCase(Locale.ROOT));
            case "admin.serverAddress" -> LOOPBACK.matcher(value).matches();
            case "skipACL" -> value.equals("no");
            // `digest` may be the only scheme that `hardened` can require.
            case "DigestAuthenticationProvider.enabled" ->
                !on && !(isOn(HARDENED) && schemes().isEmpty());
            default -> false;
        };
    }

    /// Whether setting the key restricts access, compared with not setting it.
    private boolean restricts(String key, String value) {
        Matcher tls = TLS_KEY.matcher(key);
        if (tls.matches()) {
            return restrictsTls(tls.group(1), tls.group(2), value);
        }
        if (key.startsWith(AuthSection.PROVIDER_PREFIX)) {
            return isNeeded(value);
        }
        return switch (key) {
            case "admin.tokenPath", "ensembleAuthName" -> true;
            // `hardened` requires the strongest schemes. `ip` and `digest` are weaker: any client can satisfy them.
            case SCHEMES ->
                Boolean.parseBoolean(unprefixed(HARDENED))
                        ? ConfigValues.commaSeparated(value).stream().noneMatch(Set.of("ip", "digest")::contains)
                        : isOn(ENFORCED) || isOn(HARDENED);
            case "sasl.serverconfig" -> requires("sasl");
            case "metricsProvider.httpHost" -> !WILDCARD.matcher(value).matches();
            case "maxCnxns", "admin.rateLimiterIntervalInMS" -> exceedsDefault(key, value);
            default -> false;
        };
    }

    /// @param side `ssl.`, `ssl.quorum.` or `metricsProvider.ssl.`
    private boolean restrictsTls(String side, String rest, String value) {
        Matcher detail = STORE_DETAIL.matcher(rest);
        if (detail.matches()) {
            return value(side + detail.group(1) + ".location") != null;
        }
        return switch (rest) {
            // Without a trust store, all CAs of the JVM are trusted. The JVM rejects weak cipher suites.
            case "trustStore.location", "ciphersuites" -> true;
            case "server.trustStore.location" -> unprefixed(side + "trustStore.location") == null;
            case "protocol", "enabledProtocols" -> SAFE_PROTOCOLS.containsAll(ConfigValues.commaSeparated(value));
            // A client key store without a TLS port would allow a reconfiguration to open one.
            case "keyStore.location" ->
                !side.equals("ssl.") || file.containsKey("secureClientPort") || isOn("client.portUnification");
            default -> false;
        };
    }

    /// A provider gives clients identities, so it is loaded only for a scheme that they must use.
    private boolean isNeeded(String provider) {
        return switch (provider) {
            case APACHE_PROVIDERS + "EnsembleAuthenticationProvider" -> true;
            case APACHE_PROVIDERS + "SASLAuthenticationProvider" -> requires("sasl");
            case APACHE_PROVIDERS + "X509AuthenticationProvider" -> requires("x509");
            default ->
                !provider.startsWith(APACHE_PROVIDERS)
                        && schemes().stream().anyMatch(word -> !BUILT_IN_SCHEMES.contains(word) && requires(word));
        };
    }

    private boolean requires(String scheme) {
        if (isOn(SASL_REQUIRED)) {
            return scheme.equals("sasl");
        }
        return (isOn(ENFORCED) || isOn(HARDENED)) && schemes().contains(scheme);
    }

    private List<String> schemes() {
        String value = value(SCHEMES);
        return value == null ? List.of() : ConfigValues.commaSeparated(value);
    }

    private boolean isOn(String key) {
        return Boolean.parseBoolean(value(key));
    }

    /// Returns the effective value, whether the key is set with or without the prefix.
    private @Nullable String value(String key) {
        return takesEffect(key) ? prefixed(key) : unprefixed(key);
    }

    private String prefixed(String key) {
        return file.getOrDefault(KnownKeys.PREFIX + key, "");
    }

    /// The value that ZooKeeper would use.
    private @Nullable String unprefixed(String key) {
        String value = file.getOrDefault(key, "");
        if (value.isEmpty()) {
            value = ValueSyntax.read(key, system.getProperty(KnownKeys.PREFIX + key, ""), ignored -> {});
        }
        return value.isEmpty() ? null : value;
    }

    private static boolean exceedsDefault(String key, String value) {
        long limit = Long.parseLong(KnownKeys.declared(key).defaultValue());
        return ConfigValues.inRange(value, limit + 1, Long.MAX_VALUE) != null;
    }
}
