package io.quorate.runtime.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.configuration.ServerConfig.ClientTls;
import io.quorate.transport.tls.KeyFile;
import io.quorate.transport.tls.TlsSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Keys in `zoo.cfg` with the prefix `zookeeper.` can restrict access to a server, but never widen it.
final class PrefixedKeysTest {
    private final Properties system = new Properties();

    @TempDir
    Path directory;

    private String text(String lines) {
        return "dataDir=" + directory + "\nclientPort=2181\n" + lines;
    }

    private ServerConfig read(String lines) throws Exception {
        return TestConfigs.read(directory, "clientPort=2181\n" + lines, system);
    }

    @Test
    void clientsAndOperatorsMustAuthenticate() throws Exception {
        ServerConfig config = read("""
                zookeeper.enforce.auth.enabled=true
                zookeeper.enforce.auth.schemes=digest
                zookeeper.admin.tokenPath=/etc/token
                """);

        assertThat(config.auth().required()).containsExactly("digest");
        assertThat(config.admin().token()).isEqualTo(Path.of("/etc/token"));
        assertThat(config.warnings())
                .hasSize(3)
                .contains("zookeeper.admin.tokenPath takes effect because it restricts access, but ZooKeeper ignores"
                        + " it: remove the prefix and write admin.tokenPath.");
    }

    /// A new key is without effect until it gets a rule.
    @Test
    void onlyTheListedKeysTakeEffectOnTheirOwn() {
        List<String> effective = new ArrayList<>();
        for (String key : new TreeSet<>(KnownKeys.with(Key.Trait.IMPLEMENTED))) {
            List<String> values =
                    List.of("true", "false", "yes", "no", "need", "0", "7", "900000", "127.0.0.1", "TLSv1.3");
            List<String> taken = values.stream()
                    .filter(value -> !PrefixedKeys.effectiveEntries(Map.of("zookeeper." + key, value), system)
                            .isEmpty())
                    .toList();
            if (taken.size() > 1 && taken.contains("true") && taken.contains("false")) {
                effective.add(key);
            } else if (!taken.isEmpty()) {
                effective.add(key + "=" + taken.getFirst());
            }
        }

        assertThat(String.join("\n", effective) + "\n").isEqualTo("""
                DigestAuthenticationProvider.enabled=false
                admin.enableServer=false
                admin.forceHttps=true
                admin.needClientAuth=true
                admin.rateLimiterIntervalInMS=900000
                admin.restore.enabled=false
                admin.serverAddress=127.0.0.1
                admin.snapshot.enabled=false
                admin.tokenPath
                allowSaslFailedClients=false
                audit.enable=true
                audit.reads=true
                console.changes=false
                enableEagerACLCheck=true
                enforce.auth.enabled=true
                enforceQuota=true
                ensembleAuthName
                fips-mode=true
                hardened=true
                maxCnxns=7
                metricsProvider.httpHost
                metricsProvider.ssl.ciphersuites
                metricsProvider.ssl.enabledProtocols=TLSv1.3
                metricsProvider.ssl.keyStore.location
                metricsProvider.ssl.need.client.auth=true
                metricsProvider.ssl.trustStore.location
                metricsProvider.ssl.want.client.auth=true
                sessionRequireClientSASLAuth=true
                skipACL=no
                ssl.ciphersuites
                ssl.clientAuth=need
                ssl.clientHostnameVerification=true
                ssl.crl=true
                ssl.enabledProtocols=TLSv1.3
                ssl.hostnameVerification=true
                ssl.ocsp=true
                ssl.protocol=TLSv1.3
                ssl.quorum.ciphersuites
                ssl.quorum.clientAuth=need
                ssl.quorum.clientHostnameVerification=true
                ssl.quorum.crl=true
                ssl.quorum.enabledProtocols=TLSv1.3
                ssl.quorum.hostnameVerification=true
                ssl.quorum.keyStore.location
                ssl.quorum.ocsp=true
                ssl.quorum.protocol=TLSv1.3
                ssl.quorum.server.trustStore.location
                ssl.quorum.trustStore.location
                ssl.server.trustStore.location
                ssl.trustStore.location
                """);
    }

    @Test
    void keysThatOpenTheServerHaveNoEffect() throws Exception {
        ServerConfig config = read("""
                hardened=true
                zookeeper.enforce.auth.enabled=false
                zookeeper.enforce.auth.schemes=ip
                zookeeper.DigestAuthenticationProvider.enabled=false
                zookeeper.admin.serverAddress=0.0.0.0
                zookeeper.console.changes=true
                zookeeper.4lw.commands.whitelist=*
                zookeeper.authProvider.1=io.quorate.runtime.configuration.StampScheme
                """);

        assertThat(config.auth().required()).containsExactly("digest");
        assertThat(config.admin().host()).isEqualTo("127.0.0.1");
        assertThat(config.admin().changes()).isFalse();
        assertThat(config.fourLetterWords()).containsExactly("srvr");
        assertThat(config.warnings()).hasSize(7).allMatch(warning -> warning.contains(" has no effect in the file"));
    }

    @Test
    void aRequiredSchemeIsLoaded() throws Exception {
        String word = new StampScheme().word();
        ServerConfig config = read("""
                zookeeper.enforce.auth.enabled=true
                zookeeper.authProvider.1=io.quorate.runtime.configuration.StampScheme
                zookeeper.enforce.auth.schemes=""" + word);

        assertThat(config.auth().required()).containsExactly(word);
    }

    @Test
    void theKeyWithoutThePrefixWins() throws Exception {
        ServerConfig config = read("zookeeper.admin.tokenPath=/a\nadmin.tokenPath=/b\n");

        assertThat(config.admin().token()).isEqualTo(Path.of("/b"));
        assertThat(config.warnings()).singleElement().asString().contains("has no effect");
    }

    @Test
    void onlyAStricterValueOverridesASystemProperty() throws Exception {
        system.setProperty("zookeeper.skipACL", "yes");
        system.setProperty("zookeeper.admin.tokenPath", "/b");
        ServerConfig config = read("zookeeper.skipACL=no\nzookeeper.admin.tokenPath=/a\n");

        assertThat(config.auth().skipAcl()).isFalse();
        assertThat(config.admin().token()).isEqualTo(Path.of("/b"));
    }

    /// Without its trust store, a server would accept certificates of every public authority.
    @Test
    void tlsHasItsStoresAndChecks() throws Exception {
        ClientTls tls = Objects.requireNonNull(read("""
                secureClientPort=2281
                zookeeper.ssl.keyStore.location=/etc/keys.p12
                zookeeper.ssl.keyStore.password=secret
                zookeeper.ssl.trustStore.location=/etc/trust.pem
                zookeeper.ssl.enabledProtocols=TLSv1.3
                zookeeper.ssl.crl=true
                zookeeper.ssl.clientAuth=none
                """).clientTls());

        TlsSettings settings = tls.settings();
        assertThat(settings.accepting().keys())
                .isEqualTo(new KeyFile(Path.of("/etc/keys.p12"), KeyFile.Form.PKCS12, "secret"));
        assertThat(settings.accepting().trusted())
                .isEqualTo(new KeyFile(Path.of("/etc/trust.pem"), KeyFile.Form.PEM, null));
        assertThat(settings.protocols()).containsExactly("TLSv1.3");
        assertThat(settings.revocation()).isEqualTo(new TlsSettings.Revocation(true, false));
        assertThat(settings.proof()).isEqualTo(TlsSettings.Proof.NEED);
    }

    @Test
    void aFailedStartNamesThePrefixedKeysInForce() {
        assertThatThrownBy(() -> read("zookeeper.enforce.auth.enabled=true\n"))
                .hasMessageContaining("set enforce.auth.schemes")
                .hasMessageContaining("zookeeper.enforce.auth.enabled");
    }

    @Test
    void aChangeOfTheFileIsNoticed() throws Exception {
        ConfigReload revision = ConfigReloadTest.reload(
                directory.resolve("zoo.cfg"),
                text("zookeeper.maxCnxns=5\n"),
                text("zookeeper.maxCnxns=7\nzookeeper.hardened=true\nzookeeper.snapCount=7\n"),
                system);

        assertThat(revision.config().clients().maxConnections()).isEqualTo(7);
        assertThat(revision.changed()).containsOnlyKeys("zookeeper.maxCnxns");
        assertThat(revision.needRestart()).containsExactly("zookeeper.hardened");
    }
}
