package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Principals and certificates whose names differ from those in the `server.N` lines.
@Tag("long")
final class PeerNamesTest extends OnTestbed {
    private static final String CONNECTING = "Connecting as a server";

    private static String useCanonicalNames(NamedPeers peers, String host) throws IOException {
        String options = peers.useKerberos();
        for (Member member : peers.ensemble().members()) {
            member.configure("kerberos.canonicalizeHostNames=true");
        }
        peers.setHost(host);
        return options;
    }

    @ParameterizedTest
    @CsvSource({"APACHE_3_8, 127.0.0.1", "APACHE_3_9, " + NamedPeers.ALIAS})
    void serversAndToolsLogInWithCanonicalNames(Flavor apache, String host) throws IOException {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, apache);
        String options = useCanonicalNames(peers, host);
        Member member = peers.ensemble().start().member(1);

        assertThat(peers.checkMigration()).contains("Ready.").doesNotContain(CONNECTING, "not fully checked");
        assertThat(peers.command("backup", "backup", "--config", member.config())
                        .with("JDK_JAVA_OPTIONS", options)
                        .run()
                        .succeeded())
                .contains("Complete up to 0x");
        assertThat(NamedPeers.warnings(member, "SASL")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anElectionWithKerberosNeedsNoDns(boolean hangs) throws IOException {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, QUORATE, QUORATE);
        useCanonicalNames(peers, NamedPeers.ALIAS);
        Ensemble ensemble = peers.ensemble().start();
        Files.delete(peers.hosts());
        if (hangs) {
            // A pipe without a writer blocks each lookup.
            Command.of("mkfifo", peers.hosts().toString()).run().succeeded();
        }

        ensemble.leader().kill();

        ensemble.awaitServing();
    }

    @ParameterizedTest
    @CsvSource({"APACHE_3_8, 127.0.0.1", "APACHE_3_9, " + NamedPeers.ALIAS})
    void theChecksFindACertificateThatOnlyZooKeeperAccepts(Flavor apache, String host) throws Exception {
        var peers = NamedPeers.of(testbed, Map.of("fips-mode", "false"), apache, apache);
        var authority = new Authority("authority");
        X509Bundle keys = host.equals(NamedPeers.ALIAS) ? authority.issue("CN=server") : withoutAddress(authority);
        for (Member member : peers.ensemble().members()) {
            NamedPeers.useTls(member, keys, authority);
        }
        peers.setHost(host);
        Member member = peers.ensemble().member(1);
        assertThat(peers.run("doctor", member.config())).contains("it does not name " + host);
        peers.ensemble().start();

        assertThat(peers.checkMigration())
                .contains("it does not name " + host, "The TLS handshake with server 2 fails", "Not ready");
        assertThat(member.mode()).isPresent();
    }

    private static X509Bundle withoutAddress(Authority authority) throws Exception {
        return new CertificateBuilder()
                .subject("CN=server")
                .ecp256()
                .addSanDnsName(NamedPeers.CANONICAL)
                .buildIssuedBy(authority.root());
    }

    @Test
    void theDoctorFindsAClientCheckThatNeedsReverseDns() throws Exception {
        var peers = NamedPeers.of(testbed, Map.of("ssl.quorum.clientHostnameVerification", "true"), QUORATE, QUORATE);
        var authority = new Authority("authority");
        Member member = peers.ensemble().member(1);
        NamedPeers.useTls(member, withoutAddress(authority), authority);
        peers.setHost(NamedPeers.CANONICAL);
        assertThat(peers.run("doctor", member.config()))
                .contains("rejects connections from 127.0.0.1")
                .doesNotContain("rejects the certificate");

        Files.delete(NamedPeers.keyStore(member));
        assertThat(peers.run("doctor", member.config()))
                .contains("keys.pem cannot be read on this machine")
                .doesNotContain("rejects");
    }

    @Test
    void aHealthyEnsemblePassesTheChecksAndStillElects() throws Exception {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, Flavor.APACHE_3_8, Flavor.APACHE_3_9);
        Ensemble ensemble = QuorumSasl.configure(peers.ensemble());
        var authority = new Authority("authority");
        for (Member member : ensemble.members()) {
            NamedPeers.useTls(member, authority.issue("CN=server"), authority);
            Files.writeString(
                    member.directory().resolve("java.env"),
                    "JVMFLAGS=-Djava.security.auth.login.config="
                            + member.directory().resolve("jaas.conf"));
        }
        Member leader = ensemble.start().leader();

        assertThat(peers.checkMigration()).contains("Ready.").doesNotContain(CONNECTING, "not fully checked", "JAAS");

        assertThat(NamedPeers.warnings(ensemble.member(1), "The SASL login")).isEmpty();
        assertThat(NamedPeers.warnings(ensemble.member(1), "The TLS handshake")).isEmpty();
        assertThat(ensemble.leader()).isSameAs(leader);
        leader.kill();
        ensemble.awaitServing();
    }
}
