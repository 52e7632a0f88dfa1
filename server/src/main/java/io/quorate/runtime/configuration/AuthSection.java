package io.quorate.runtime.configuration;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.CertificateScheme;
import io.quorate.auth.CustomScheme;
import io.quorate.auth.DigestScheme;
import io.quorate.auth.EnsembleScheme;
import io.quorate.auth.IpScheme;
import io.quorate.auth.SaslScheme;
import io.quorate.auth.Scheme;
import io.quorate.auth.Schemes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads the authentication schemes, the schemes that clients must use, and whether ACLs are checked.
final class AuthSection {
    /// A key prefix. The rest of the key is arbitrary.
    static final String PROVIDER_PREFIX = "authProvider.";

    private static final String ALGORITHM = "DigestAuthenticationProvider.digestAlg";
    private static final String SUPER_DIGEST = "DigestAuthenticationProvider.superDigest";
    private static final String DIGEST_ENABLED = "DigestAuthenticationProvider.enabled";
    private static final String ENFORCED = "enforce.auth.enabled";
    private static final String SCHEMES = "enforce.auth.schemes";
    private static final String HARDENED = "hardened";
    private static final String SASL_REQUIRED = "sessionRequireClientSASLAuth";
    private static final String ENSEMBLE_NAMES = "ensembleAuthName";

    private final ConfigValues values;
    private final List<Scheme> schemes = new ArrayList<>(List.of(new IpScheme()));
    private boolean digest;
    private boolean ensemble;
    private boolean certificates;
    private boolean sasl;

    /// Why a custom provider could not be loaded.
    private @Nullable String missingProvider;

    AuthSection(ConfigValues values) {
        this.values = values;
    }

    /// @param secureClients whether any `server.N` line has a TLS client port
    AuthSettings read(boolean secureClients) throws InvalidConfigException {
        boolean skipAcl = values.flag("skipACL");
        if (skipAcl) {
            values.warn("skipACL=yes: every client may read and change every znode.");
        }
        digest = values.flag(DIGEST_ENABLED);
        for (Map.Entry<String, String> provider :
                values.withPrefix(PROVIDER_PREFIX).entrySet()) {
            addProvider(provider.getKey(), provider.getValue());
        }
        certificates |=
                secureClients || values.value("secureClientPort") != null || values.flag("client.portUnification");
        boolean hasJaasSection = SaslSection.ofClients(values) != null;
        sasl |= hasJaasSection || values.flag(SASL_REQUIRED);
        addBuiltIn();
        Schemes known = new Schemes(schemes);
        Set<String> required = required(known);
        if (missingProvider != null && (required.contains("digest") || required.contains(CertificateScheme.NAME))) {
            throw new InvalidConfigException(
                    missingProvider + ". It may be meant to replace the scheme that clients must"
                            + " use, which would admit more clients without it. Correct or remove its line");
        }
        if (!hasJaasSection) {
            checkWithoutJaasSection(required);
        }
        return new AuthSettings(skipAcl, known, required, values.flag("enableEagerACLCheck"), values.flag(HARDENED));
    }

    /// A misspelt section or a half-written file looks like a server without SASL.
    private void checkWithoutJaasSection(Set<String> required) throws InvalidConfigException {
        String file = values.jaasFile();
        boolean isUnused = file != null && !SaslSection.hasPeerSection(values);
        String problem = file == null
                ? "No JAAS file is named with -Djava.security.auth.login.config"
                : "The JAAS file " + file + " has no section " + values.text(SaslSection.SECTION);
        if (isUnused && required.contains("digest") && commaSeparated(SCHEMES).isEmpty()) {
            throw new InvalidConfigException(problem + ", so " + HARDENED
                    + "=true would admit any digest login. Add the section, or set " + SCHEMES + "=digest");
        }
        if (isUnused || required.contains(SaslScheme.NAME) || (sasl && file != null)) {
            values.warn(problem + ", so no client can log in with SASL.");
        }
    }

    /// The class names of ZooKeeper's providers select the built-in schemes of this server.
    private void addProvider(String key, String name) {
        switch (name) {
            case "org.apache.zookeeper.server.auth.IPAuthenticationProvider" -> {
                // The `ip` scheme is always enabled.
            }
            case "org.apache.zookeeper.server.auth.DigestAuthenticationProvider" -> digest = true;
            case "org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider" -> ensemble = true;
            case "org.apache.zookeeper.server.auth.SASLAuthenticationProvider" -> sasl = true;
            case "org.apache.zookeeper.server.auth.X509AuthenticationProvider" -> certificates = true;
            default -> {
                try {
                    schemes.add(new CustomScheme(SchemeLoader.load(key, name, schemes)));
                } catch (InvalidConfigException e) {
                    // As in ZooKeeper. Without the scheme, no client gains the identities of its ACLs.
                    missingProvider = name.startsWith("org.apache.zookeeper.") ? missingProvider : e.getMessage();
                    values.warn(e.getMessage() + ". The server starts without this scheme.");
                }
            }
        }
    }

    private void addBuiltIn() throws InvalidConfigException {
        String superDigest = values.text(SUPER_DIGEST);
        String algorithm = values.text(ALGORITHM);
        if (digest) {
            try {
                schemes.add(new DigestScheme(algorithm, superDigest));
            } catch (IllegalArgumentException e) {
                // In ZooKeeper, every digest authentication fails in this case.
                values.warn(ConfigValues.invalidValue(ALGORITHM, algorithm)
                        + ". The server starts without the digest scheme.");
            }
        } else if (!superDigest.isEmpty()) {
            values.warn(SUPER_DIGEST + " has no effect with " + DIGEST_ENABLED + "=false.");
        }
        if (certificates || TlsSection.reconfigCanOpenTlsPort(values)) {
            schemes.add(new CertificateScheme(values.text("X509AuthenticationProvider.superUser")));
        }
        if (sasl) {
            schemes.add(SaslSection.scheme(values));
        }
        schemes.add(new ProcessScheme());
        Set<String> names = commaSeparated(ENSEMBLE_NAMES);
        if (ensemble) {
            schemes.add(new EnsembleScheme(names));
        } else if (!names.isEmpty()) {
            values.warn(ENSEMBLE_NAMES + " has no effect without authProvider.ensemble="
                    + "org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider.");
        }
    }

    private Set<String> required(Schemes known) throws InvalidConfigException {
        if (values.flag(SASL_REQUIRED)) {
            return Set.of(SaslScheme.NAME);
        }
        Set<String> words = commaSeparated(SCHEMES);
        boolean hardened = values.flag(HARDENED);
        if (!values.flag(ENFORCED, hardened)) {
            if (!words.isEmpty() && values.value(ENFORCED) == null) {
                throw new InvalidConfigException(SCHEMES + " has no effect without " + ENFORCED
                        + "=true: set that, or set it to false to admit clients without a login");
            } else if (!words.isEmpty()) {
                values.warn(SCHEMES + " has no effect without " + ENFORCED + "=true.");
            }
            return Set.of();
        }
        if (words.isEmpty() && hardened) {
            return strongestSchemes();
        }
        if (words.isEmpty()) {
            throw new InvalidConfigException(ENFORCED + "=true requires clients to authenticate: set " + SCHEMES
                    + " to a scheme, such as digest");
        }
        for (String word : words) {
            @Nullable Scheme scheme = known.named(word);
            if (scheme == null) {
                throw InvalidConfigException.badValue(SCHEMES, word);
            }
            if (scheme instanceof IpScheme) {
                values.warn(SCHEMES + " includes ip, which every client satisfies: no client is rejected.");
            }
        }
        return words;
    }

    /// With `digest`, a client can choose any identity, so it is required only if no stronger scheme is enabled.
    private Set<String> strongestSchemes() throws InvalidConfigException {
        Set<String> words = new LinkedHashSet<>();
        if (certificates) {
            words.add(CertificateScheme.NAME);
        }
        if (sasl) {
            words.add(SaslScheme.NAME);
        }
        if (words.isEmpty() && !digest) {
            throw new InvalidConfigException(HARDENED
                    + "=true cannot require clients to authenticate: digest is disabled, and there is"
                    + " neither TLS with client certificates nor SASL. Enable one, or name a scheme in " + SCHEMES);
        }
        return words.isEmpty() ? Set.of("digest") : words;
    }

    private Set<String> commaSeparated(String key) {
        return new LinkedHashSet<>(ConfigValues.commaSeparated(values.text(key)));
    }
}
