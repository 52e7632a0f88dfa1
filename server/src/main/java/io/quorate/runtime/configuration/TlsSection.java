package io.quorate.runtime.configuration;

import io.quorate.auth.CertificateScheme;
import io.quorate.runtime.configuration.ServerConfig.AdminTls;
import io.quorate.runtime.configuration.ServerConfig.ClientTls;
import io.quorate.runtime.configuration.ServerConfig.PeerTls;
import io.quorate.transport.tls.KeyFile;
import io.quorate.transport.tls.TlsSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// Reads the TLS keys: `ssl.*` for clients, `ssl.quorum.*` for connections between servers.
record TlsSection(ConfigValues values, String prefix) {
    /// `SSLContext` names that do not select a specific protocol version.
    private static final Set<String> ANY_VERSION = Set.of("tls", "ssl", "default");

    /// Returns null if clients cannot use TLS, not even after a reconfiguration.
    static @Nullable ClientTls ofClients(ConfigValues values, ClientAddress secure) throws InvalidConfigException {
        boolean unified = values.flag("client.portUnification");
        if (unified) {
            return ofClients(values, secure, true, "client.portUnification=true");
        }
        if (values.value("secureClientPort") != null) {
            return ofClients(values, secure, false, "secureClientPort=" + secure.port());
        }
        if (secure.port() < 0 && !reconfigCanOpenTlsPort(values)) {
            return null;
        }
        try {
            return ofClients(values, secure, false, "The port for TLS clients in the line of a server");
        } catch (InvalidConfigException e) {
            // A reconfiguration may have written that line, and it must not prevent this server from starting.
            values.warn(e.getMessage() + ". The server starts without a port for TLS clients.");
            return null;
        }
    }

    /// Whether a reconfiguration can open a TLS client port.
    static boolean reconfigCanOpenTlsPort(ConfigValues values) throws InvalidConfigException {
        return values.flag("reconfigEnabled") && values.value("ssl.keyStore.location") != null;
    }

    private static ClientTls ofClients(ConfigValues values, ClientAddress secure, boolean unified, String requiredBy)
            throws InvalidConfigException {
        TlsSection section = new TlsSection(values, "ssl.");
        TlsSettings settings = section.read(requiredBy, section.file("server.trustStore"), null);
        String scheme = values.text("ssl.authProvider");
        if (!scheme.equals(CertificateScheme.NAME)) {
            throw InvalidConfigException.badValue("ssl.authProvider", scheme);
        }
        return new ClientTls(settings, unified, secure.host(), secure.port());
    }

    /// Returns null if servers do not use TLS with each other.
    static @Nullable PeerTls ofPeers(ConfigValues values) throws InvalidConfigException {
        boolean encrypted = values.flag("sslQuorum");
        boolean unified = values.flag("portUnification");
        if (!encrypted && !unified) {
            return null;
        }
        String requiredBy = encrypted ? "sslQuorum=true" : "portUnification=true";
        TlsSection section = new TlsSection(values, "ssl.quorum.");
        TlsSettings settings =
                section.read(requiredBy, section.file("server.trustStore"), section.file("client.keyStore"));
        return new PeerTls(settings, encrypted, unified, Boolean.parseBoolean(values.text("sslQuorumReloadCertFiles")));
    }

    /// Returns null for plain HTTP. As in ZooKeeper, the admin server uses the `ssl.quorum.*` stores. Client
    /// certificates are off by default, because browsers and monitoring systems seldom have one.
    static @Nullable AdminTls ofAdmin(ConfigValues values) throws InvalidConfigException {
        boolean encrypted = values.flag("admin.forceHttps");
        if (!encrypted && !values.flag("admin.portUnification")) {
            return null;
        }
        String requiredBy = encrypted ? "admin.forceHttps=true" : "admin.portUnification=true";
        TlsSettings settings = new TlsSection(values, "ssl.quorum.").read(requiredBy, null, null);
        boolean clientAuth = values.flag("admin.needClientAuth");
        return new AdminTls(settings.with(clientAuth ? TlsSettings.Proof.NEED : TlsSettings.Proof.NONE), !encrypted);
    }

    /// Reads the TLS keys of the Prometheus port. By default, the scraper needs a client certificate, so this
    /// server needs a trust store.
    ///
    /// @param alsoPlain whether the port also accepts plain HTTP
    static AdminTls ofMetrics(ConfigValues values, int port, boolean alsoPlain) throws InvalidConfigException {
        String prefix = "metricsProvider.ssl.";
        String requiredBy = "metricsProvider.httpsPort=" + port;
        TlsSettings settings = new TlsSection(values, prefix).read(requiredBy, null, null);
        boolean need = values.flag(prefix + "need.client.auth");
        boolean want = values.flag(prefix + "want.client.auth");
        if (need && settings.accepting().trusted() == null) {
            throw new InvalidConfigException(requiredBy + " requires client certificates: expected " + prefix
                    + "trustStore.location to name a file with their CAs, or " + prefix
                    + "need.client.auth=false");
        }
        TlsSettings.Proof optionalAuth = want ? TlsSettings.Proof.WANT : TlsSettings.Proof.NONE;
        return new AdminTls(settings.with(need ? TlsSettings.Proof.NEED : optionalAuth), alsoPlain);
    }

    /// @param trustedClients the trust store for incoming connections; null to use `trustStore`
    /// @param clientKeyStore the key store for outgoing connections; null to use `keyStore`
    private TlsSettings read(String requiredBy, @Nullable KeyFile trustedClients, @Nullable KeyFile clientKeyStore)
            throws InvalidConfigException {
        KeyFile keys = file("keyStore");
        if (keys == null) {
            throw new InvalidConfigException(requiredBy + " requires TLS: expected " + prefix
                    + "keyStore.location to name the file with this server's certificate and key");
        }
        if (values.value(prefix + "context.supplier.class") != null) {
            // This key affects security, so it must not be ignored.
            throw new InvalidConfigException(prefix + "context.supplier.class=... requires a class for Apache"
                    + " ZooKeeper, which is not supported yet; remove the key to start the server");
        }
        KeyFile trusted = file("trustStore");
        return new TlsSettings(
                new TlsSettings.Stores(keys, trustedClients == null ? trusted : trustedClients),
                new TlsSettings.Stores(clientKeyStore == null ? keys : clientKeyStore, trusted),
                clientAuth(),
                protocols(),
                list("ciphersuites"),
                new TlsSettings.Names(flag("hostnameVerification"), flag("clientHostnameVerification")),
                new TlsSettings.Revocation(flag("crl"), flag("ocsp")));
    }

    private boolean flag(String key) throws InvalidConfigException {
        return values.flag(prefix + key);
    }

    private List<String> list(String key) {
        return ConfigValues.commaSeparated(values.text(prefix + key));
    }

    private List<String> protocols() throws InvalidConfigException {
        List<String> enabled = list("enabledProtocols");
        if (!enabled.isEmpty()) {
            return enabled;
        }
        // In ZooKeeper this key names an SSLContext, which need not be a version.
        List<String> named = list("protocol");
        if (named.stream().allMatch(name -> ANY_VERSION.contains(name.toLowerCase(Locale.ROOT)))) {
            return List.of();
        }
        List<String> offered = enabledJvmProtocols();
        List<String> versions = offered.stream()
                .filter(version -> named.stream().anyMatch(version::equalsIgnoreCase))
                .toList();
        if (versions.isEmpty()) {
            values.warn(ConfigValues.invalidValue(
                            prefix + "protocol", String.join(",", named), "TLS or one of " + String.join(", ", offered))
                    + ". Using TLS.");
        }
        return versions;
    }

    /// Returns the protocol versions that are enabled in this JVM.
    private List<String> enabledJvmProtocols() throws InvalidConfigException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[0], null);
            return List.of(context.createSSLEngine().getEnabledProtocols());
        } catch (GeneralSecurityException e) {
            throw new InvalidConfigException(prefix + "protocol needs TLS, which this Java lacks: " + e.getMessage());
        }
    }

    private TlsSettings.Proof clientAuth() throws InvalidConfigException {
        String key = prefix + "clientAuth";
        String value = values.text(key);
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "none" -> TlsSettings.Proof.NONE;
            case "want" -> TlsSettings.Proof.WANT;
            case "need" -> TlsSettings.Proof.NEED;
            default -> throw InvalidConfigException.badValue(key, value);
        };
    }

    private @Nullable KeyFile file(String store) throws InvalidConfigException {
        String key = prefix + store + ".location";
        String location = values.value(key);
        if (location == null) {
            warnAboutMissingLocation(store);
            return null;
        }
        String passwordPath = values.value(prefix + store + ".passwordPath");
        return new KeyFile(
                Path.of(location),
                storeFormat(store, location),
                password(store),
                passwordPath == null ? null : Path.of(passwordPath));
    }

    private void warnAboutMissingLocation(String store) {
        for (String rest : List.of("password", "passwordPath", "type")) {
            if (values.value(prefix + store + "." + rest) != null) {
                values.warn(
                        ConfigWarningKind.HARMLESS,
                        prefix + store + "." + rest + " without " + prefix + store + ".location has no effect.");
            }
        }
    }

    private KeyFile.Form storeFormat(String store, String location) throws InvalidConfigException {
        String key = prefix + store + ".type";
        String type = values.value(key);
        String word = type == null ? location.substring(location.lastIndexOf('.') + 1) : type;
        KeyFile.Form storeFormat = KeyFile.Form.named(word);
        if (storeFormat == null) {
            throw type == null
                    ? InvalidConfigException.badValue(
                            prefix + store + ".location",
                            location,
                            "a name that ends with .jks, .p12, .pem or .bcfks, or " + key + " to set the format")
                    : InvalidConfigException.badValue(key, type);
        }
        return storeFormat;
    }

    /// Prefers `passwordPath` to `password`, because many people can read the configuration file.
    private @Nullable String password(String store) throws InvalidConfigException {
        String key = prefix + store + ".passwordPath";
        String path = values.value(key);
        if (path == null) {
            return values.value(prefix + store + ".password");
        }
        try {
            String text = new String(Files.readAllBytes(Path.of(path)), StandardCharsets.UTF_8);
            return text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
        } catch (IOException e) {
            throw InvalidConfigException.badValue(key, path, "a readable file with the password (" + e + ")");
        }
    }
}
