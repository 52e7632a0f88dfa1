package io.quorate.acceptance.secure;

import static io.quorate.acceptance.failover.Patience.assertAPauseCausesNoElection;
import static io.quorate.acceptance.failover.Patience.awaitWarning;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.acceptance.failover.Patience;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Http;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Credentials change or fail while the connections between the servers stay open.
@Tag("long")
final class ElectionCredentialsTest extends OnTestbed {
    private static void awaitWarnings(Ensemble ensemble, String text) {
        ensemble.members().forEach(member -> awaitWarning(member, text));
    }

    /// Otherwise no pause would cause an election.
    private static void electEarly(Ensemble ensemble) throws IOException {
        for (Member member : ensemble.members()) {
            member.configure("leaderTimeoutMillis=800");
        }
    }

    private Ensemble withTls(Authority authority, Map<String, String> settings) throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, settings).asProcesses();
        electEarly(ensemble);
        for (Member member : ensemble.members()) {
            NamedPeers.useTls(member, authority.issue("CN=server"), authority);
        }
        return ensemble;
    }

    /// The certificates are replaced after the start, which may be slow.
    private static void letExpire(List<Member> members, Authority authority) throws Exception {
        Instant end = Instant.now().plusSeconds(20);
        for (Member member : members) {
            Authority.write(
                    authority.issue("CN=server", builder -> builder.notAfter(end)), NamedPeers.keyStore(member));
            // A connection makes the server read the file.
            new Socket(InetAddress.getLoopbackAddress(), member.electionPort()).close();
        }
        Eventually.holds("the certificates have expired", () -> Instant.now().isAfter(end));
    }

    private static String moveLeader(Member asked, Member successor) throws IOException {
        return Http.send(asked.asOperator("/commands/leader_change?server=" + successor.id())
                        .POST(HttpRequest.BodyPublishers.noBody()))
                .body();
    }

    @Test
    void withExpiredCertificatesAShortPauseCausesNoElection() throws Exception {
        var authority = new Authority("authority");
        Ensemble ensemble = withTls(authority, Map.of("admin.enableServer", "true"));
        Member leader = ensemble.start().leader();
        letExpire(ensemble.members(), authority);
        ensemble.members().forEach(Patience::awaitFailedTrial);
        assertAPauseCausesNoElection(ensemble);
        assertThat(NamedPeers.warnings(leader, "could not connect to a new leader"))
                .hasSize(1);
        assertThat(moveLeader(leader, ensemble.followers().getFirst())).contains("new connections would fail");
    }

    @Test
    void theLeaderDoesNotMoveIfOnlyTheAskedServerHasAValidCertificate() throws Exception {
        var authority = new Authority("authority");
        Ensemble ensemble = withTls(authority, Map.of("admin.enableServer", "true"));
        Member leader = ensemble.start().leader();
        Member renewed = ensemble.followers().getFirst();
        letExpire(ensemble.allExcept(renewed), authority);
        Patience.awaitFailedTrial(leader);

        assertThat(moveLeader(renewed, renewed)).contains("new connections would fail");

        assertThat(ensemble.leader()).isEqualTo(leader);
    }

    /// The key of one server has leaked.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWithdrawnAuthorityStaysOut(boolean isPrepared) throws Exception {
        var old = new Authority("old");
        var next = new Authority("next");
        Ensemble ensemble = withTls(old, Map.of("sslQuorumReloadCertFiles", String.valueOf(!isPrepared)));
        for (Member member : isPrepared ? ensemble.members() : List.<Member>of()) {
            Files.writeString(
                    member.directory().resolve("trusted.pem"), next.root().getCertificatePEM(), APPEND);
        }
        Member leader = ensemble.start().leader();
        Member stranger = ensemble.followers().getFirst();
        stranger.kill();
        for (Member member : ensemble.running()) {
            NamedPeers.useTls(member, next.issue("CN=server"), next);
        }

        stranger.start();

        awaitWarning(leader, "The TLS handshake with");
        Eventually.stays("the leader keeps its new stores", Duration.ofSeconds(8), () -> !stranger.is(Mode.FOLLOWER));
    }

    @Test
    void withoutTheOcspResponderAShortPauseCausesNoElection() throws Exception {
        Ensemble ensemble =
                testbed.ensemble(3, QUORATE, Map.of("ssl.quorum.ocsp", "true")).asProcesses();
        electEarly(ensemble);
        var authority = new Authority("authority");
        try (var responder = new OcspResponder(authority)) {
            for (Member member : ensemble.members()) {
                NamedPeers.useTls(member, authority.issue("CN=server", responder::namedIn), authority);
            }
            Member leader = ensemble.start().leader();
            Eventually.stays(
                    "a working responder causes no warning",
                    Duration.ofSeconds(15),
                    () -> NamedPeers.warnings(leader, "could not connect to a new leader")
                            .isEmpty());
        }

        ensemble.members().forEach(Patience::awaitFailedTrial);
        assertAPauseCausesNoElection(ensemble);
    }

    @Test
    void aRenewalThatIsOnlyForServersIsNotAdopted() throws Exception {
        var authority = new Authority("authority");
        Ensemble ensemble = withTls(authority, Map.of());
        ensemble.start();

        for (Member member : ensemble.members()) {
            Authority.write(
                    authority.issue("CN=server", CertificateBuilder::addExtendedKeyUsageServerAuth),
                    NamedPeers.keyStore(member));
        }
        awaitWarnings(ensemble, "lacks the extended key usage clientAuth");
        ensemble.leader().kill();

        ensemble.awaitServing();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterAWrongRenewalAShortPauseCausesNoElection(boolean losesItsName) throws Exception {
        var authority = new Authority("authority");
        Ensemble ensemble = withTls(authority, Map.of("sslQuorumReloadCertFiles", "true"));
        ensemble.start();
        Member follower = ensemble.followers().getFirst();

        if (losesItsName) {
            Authority.write(withName("zk1", authority), NamedPeers.keyStore(follower));
        } else {
            var other = new Authority("other");
            NamedPeers.useTls(follower, other.issue("CN=server"), other);
        }
        Patience.awaitFailedTrial(ensemble.leader());

        assertAPauseCausesNoElection(ensemble);
    }

    @Test
    void filesThatAreStagedOnOneServerDoNotPreventAnElection() throws Exception {
        var authority = new Authority("authority");
        Ensemble ensemble = withTls(authority, Map.of());
        Member leader = ensemble.start().leader();
        Member staged = ensemble.followers().getFirst();
        var next = new Authority("next");
        NamedPeers.useTls(staged, next.issue("CN=server"), next);
        awaitWarning(staged, "do not fit the former ones");

        leader.kill();
        ensemble.awaitServing();

        // The rollout goes on.
        ensemble.running().stream().filter(member -> member != staged).forEach(Member::kill);
        NamedPeers.useTls(leader, next.issue("CN=server"), next);
        String _ = testbed.quorate("reload", "--config", staged.config()).succeeded();
        leader.start();
        ensemble.awaitServing();
    }

    @Test
    void stagedNamesDoNotPreventAnElectionIfAnUnrelatedAuthorityIsGone() throws Exception {
        var authority = new Authority("authority");
        Ensemble ensemble = withTls(authority, Map.of());
        String unrelated = new Authority("unrelated").root().getCertificatePEM();
        for (Member member : ensemble.members()) {
            Files.writeString(member.directory().resolve("trusted.pem"), unrelated, APPEND);
        }
        Member leader = ensemble.start().leader();
        for (Member member : ensemble.followers()) {
            NamedPeers.useTls(member, withName("zk" + member.id(), authority), authority);
        }
        ensemble.followers().forEach(member -> awaitWarning(member, "no longer names"));

        leader.kill();

        ensemble.awaitServing();
    }

    private static X509Bundle withName(String host, Authority authority) throws Exception {
        return new CertificateBuilder()
                .subject("CN=server")
                .ecp256()
                .addSanDnsName(host)
                .buildIssuedBy(authority.root());
    }

    @Test
    void filesThatAreStagedOnTheLeaderKeepNoFollowerOut() throws Exception {
        var authority = new Authority("authority");
        Ensemble ensemble = withTls(authority, Map.of());
        Member leader = ensemble.start().leader();
        Member follower = ensemble.followers().getFirst();
        var next = new Authority("next");
        NamedPeers.useTls(leader, next.issue("CN=server"), next);
        awaitWarning(leader, "do not fit the former ones");

        follower.kill();
        follower.start();

        ensemble.awaitServing();
    }

    /// Only a dialing server checks names, so the server with the highest id gets its votes out.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWinnerWithTheWrongNameLetsTheOthersElect(boolean isRestored) throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, isRestored ? Map.of() : Map.of("maxClientHoldMillis", "0"))
                .asProcesses();
        if (isRestored) {
            Path backup = testbed.directory().resolve("backup");
            StockClient.createThrough(ensemble.start().leader(), "/a");
            String _ = testbed.quorate("backup", backup, "-s", ensemble.connectString())
                    .succeeded();
            ensemble.stop();
            for (Member member : ensemble.members()) {
                Testbed.remove(member.versionTwo());
                String _ = testbed.quorate("restore", backup, "--config", member.config())
                        .succeeded();
            }
        }
        var authority = new Authority("authority");
        for (Member member : ensemble.members()) {
            NamedPeers.useTls(member, authority.issue("CN=server"), authority);
        }
        Member misnamed = ensemble.member(3);
        Authority.write(withName("zk9", authority), NamedPeers.keyStore(misnamed));
        misnamed.start();
        Eventually.holds("it runs", () -> misnamed.ask("ruok").equals("imok"));

        ensemble.allExcept(misnamed).forEach(Member::start);

        ensemble.allExcept(misnamed).forEach(Member::awaitServing);
    }

    @Test
    void withoutTheKeytabAShortPauseCausesNoElection() throws IOException {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, QUORATE, QUORATE);
        Kdc kdc = testbed.closing(Kdc.start(testbed.directory().resolve("kdc")));
        peers.useKerberos(kdc);
        electEarly(peers.ensemble());
        peers.setHost(NamedPeers.CANONICAL);
        Ensemble ensemble = peers.ensemble().start();

        Files.delete(kdc.keytabOf("zkquorum/" + NamedPeers.CANONICAL));
        ensemble.members().forEach(Patience::awaitFailedTrial);

        assertAPauseCausesNoElection(ensemble);
    }

    @Test
    void aTicketIsRenewedAfterTheKdcHasRefusedBeyondItsEnd() throws IOException {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, QUORATE, QUORATE);
        Kdc kdc = testbed.closing(Kdc.start(testbed.directory().resolve("kdc")));
        peers.useKerberos(kdc);
        String principal = "zkquorum/" + NamedPeers.CANONICAL;
        kdc.modify(principal, "-maxlife", "10 seconds");
        for (Member member : peers.ensemble().members()) {
            member.configure("kerberos.minReLoginTimeMs=500");
        }
        peers.setHost(NamedPeers.CANONICAL);
        Ensemble ensemble = peers.ensemble().start();

        kdc.modify(principal, "-allow_tix");
        for (Member member : ensemble.members()) {
            Eventually.passes(
                    "it has no ticket", () -> assertThat(member.ask("cond")).contains("election_at_risk"));
        }
        kdc.modify(principal, "+allow_tix", "-maxlife", "1 hour");
        ensemble.leader().kill();

        ensemble.awaitServing();
    }

    @Test
    void ticketsForARotatedKeyAreReplaced() throws IOException {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, QUORATE, QUORATE);
        Kdc kdc = testbed.closing(Kdc.start(testbed.directory().resolve("kdc")));
        peers.useKerberos(kdc);
        peers.setHost(NamedPeers.CANONICAL);
        Ensemble ensemble = peers.ensemble().start();

        kdc.rotateKeyOf("zkquorum/" + NamedPeers.CANONICAL);
        ensemble.leader().kill();

        ensemble.awaitServing();
    }
}
