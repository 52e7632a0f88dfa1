package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Testbed;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// TLS between servers, also in mixed ensembles.
final class PeerTlsTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

    private Ensemble ensemble(List<Flavor> flavors, Map<String, String> settings) throws Exception {
        return QuorumTls.configure(testbed.ensemble(flavors, settings));
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void eitherLeadsTheOther(Flavor leader) throws Exception {
        Flavor follower = leader.other();
        Map<String, String> settings = new HashMap<>(ownCertificateForConnecting());
        settings.put("sslQuorum", "true");
        Agreement.assertWritesReachAll(
                ensemble(List.of(follower, leader, follower), settings).startLedBy(2));
    }

    /// A client certificate from an authority that only the accepting side trusts.
    private Map<String, String> ownCertificateForConnecting() throws Exception {
        Authority authority = new Authority("authority of connecting servers");
        Path trusted = authority.publish(testbed.directory().resolve("trusted-clients.pem"));
        Path keys = Authority.write(
                authority.issue("CN=client"), testbed.directory().resolve("client.p12"));
        return Map.of(
                "ssl.quorum.client.keyStore.location", keys.toString(),
                "ssl.quorum.client.keyStore.password", Authority.PASSWORD,
                "ssl.quorum.server.trustStore.location", trusted.toString());
    }

    /// A rolling upgrade to TLS: first all servers accept it, then all use it, then all require it.
    @Test
    void tlsIsEnabledByRollingRestarts() throws Exception {
        Ensemble ensemble = ensemble(List.of(QUORATE, QUORATE, QUORATE), Map.of("portUnification", "true"))
                .start();
        for (String next : List.of("sslQuorum=true", "portUnification=false")) {
            ensemble.restartEachWith(next);
        }
        Agreement.assertWritesReachAll(ensemble);
    }

    @Test
    void aBackupIsReadWithTheKeysOfTheServers() throws Exception {
        Ensemble ensemble = ensemble(List.of(QUORATE, QUORATE, QUORATE), Map.of("sslQuorum", "true"))
                .start();

        Path backup = testbed.directory().resolve("backup");
        assertThat(testbed.quorate(
                                "backup", backup, "--config", ensemble.member(1).config())
                        .succeeded())
                .contains("Complete up to 0x");
    }
}
