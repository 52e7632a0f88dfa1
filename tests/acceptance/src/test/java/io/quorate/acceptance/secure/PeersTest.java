package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Eventually;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// TLS and SASL between servers. `CompatibilityTest` has each of them alone in mixed ensembles, in the long check.
final class PeersTest extends OnTestbed {
    private Ensemble ensemble(List<Flavor> flavors, Map<String, String> settings) throws Exception {
        return QuorumTls.configure(testbed.ensemble(flavors, settings));
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void eitherLeadsTheOther(Flavor leader) throws Exception {
        Map<String, String> settings = new HashMap<>(ownCertificateForConnecting());
        settings.put("sslQuorum", "true");
        settings.putAll(QuorumSasl.REQUIRED);
        Ensemble ensemble = QuorumSasl.configure(ensemble(List.of(leader.other(), leader, QUORATE), settings));
        Agreement.assertWritesReachAll(ensemble.startLedBy(2));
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

    /// As in ZooKeeper's guide: first all servers accept both, then all use them, then all require them.
    @Test
    void bothAreEnabledByRollingRestarts() throws Exception {
        Ensemble ensemble = ensemble(List.of(QUORATE, QUORATE, QUORATE), Map.of());
        QuorumSasl.configure(ensemble).start();
        ensemble.restartEachWith("portUnification=true\nquorum.auth.enableSasl=true");
        ensemble.restartEachWith("sslQuorum=true\nquorum.auth.learnerRequireSasl=true");
        ensemble.restartEachWith("portUnification=false\nquorum.auth.serverRequireSasl=true");
        Agreement.assertWritesReachAll(ensemble);
    }

    @Test
    void aServerWithAWrongPasswordCannotJoin() throws Exception {
        Ensemble ensemble = QuorumSasl.configure(testbed.ensemble(3, QUORATE, QuorumSasl.REQUIRED));
        ensemble.member(1).configure("quorum.auth.learner.saslLoginContext=Stranger");
        ensemble.member(2).start();
        ensemble.member(3).start();
        ensemble.awaitServing();
        ensemble.member(1).start();
        // The text is the JDK's.
        Eventually.holds(
                "the leader rejects the password",
                () -> ensemble.leader().logLines().stream().anyMatch(line -> line.contains("wrong password")));
        assertThat(ensemble.member(1).mode()).isEmpty();
    }

    @Test
    void aBackupIsReadWithTheKeysOfTheServers() throws Exception {
        Ensemble ensemble =
                ensemble(List.of(QUORATE, QUORATE), Map.of("sslQuorum", "true")).start();

        Path backup = testbed.directory().resolve("backup");
        assertThat(testbed.quorate(
                                "backup", backup, "--config", ensemble.member(1).config())
                        .succeeded())
                .contains("Complete up to 0x");
    }
}
