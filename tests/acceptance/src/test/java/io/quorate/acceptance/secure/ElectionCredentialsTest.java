package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Credentials change or fail while the connections between the servers stay open.
@Tag("long")
final class ElectionCredentialsTest extends OnTestbed {
    private static void assertAPauseCausesNoElection(Ensemble ensemble) {
        Member leader = ensemble.leader();
        List<Member> followers = ensemble.followers();
        Eventually.Condition follow = () -> followers.stream().allMatch(member -> member.is(Mode.FOLLOWER));

        leader.freeze();
        Eventually.stays("the followers wait", Duration.ofMillis(1_500), follow);
        leader.thaw();

        Eventually.stays(
                "the roles stay",
                Duration.ofSeconds(3),
                () -> leader.is(Mode.LEADER) && ensemble.followers().equals(followers));
    }

    private static void awaitWarnings(Ensemble ensemble, String text) {
        for (Member member : ensemble.members()) {
            Eventually.holds(
                    "the log has: " + text,
                    () -> !NamedPeers.warnings(member, text).isEmpty());
        }
    }

    @Test
    void withExpiredCertificatesAShortPauseCausesNoElection() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, Map.of()).asProcesses();
        var authority = new Authority("authority");
        for (Member member : ensemble.members()) {
            NamedPeers.useTls(member, authority.issue("CN=server"), authority);
        }
        Member leader = ensemble.start().leader();
        // Replaced after the start, which may be slow.
        Instant end = Instant.now().plusSeconds(20);
        for (Member member : ensemble.members()) {
            Authority.write(
                    authority.issue("CN=server", builder -> builder.notAfter(end)), NamedPeers.keyStore(member));
            // A connection makes the server read the file.
            new Socket(InetAddress.getLoopbackAddress(), member.electionPort()).close();
        }
        Eventually.holds("the certificates have expired", () -> Instant.now().isAfter(end));
        assertAPauseCausesNoElection(ensemble);
        assertThat(NamedPeers.warnings(leader, "could not connect to a new leader"))
                .hasSize(1);
    }

    @Test
    void withoutTheOcspResponderAShortPauseCausesNoElection() throws Exception {
        Ensemble ensemble =
                testbed.ensemble(3, QUORATE, Map.of("ssl.quorum.ocsp", "true")).asProcesses();
        var authority = new Authority("authority");
        try (var responder = new OcspResponder(authority)) {
            for (Member member : ensemble.members()) {
                NamedPeers.useTls(member, authority.issue("CN=server", responder::namedIn), authority);
            }
            Member leader = ensemble.start().leader();
            Eventually.stays(
                    "a working responder causes no warning",
                    Duration.ofSeconds(5),
                    () -> NamedPeers.warnings(leader, "could not connect to a new leader")
                            .isEmpty());
        }

        awaitWarnings(ensemble, "could not connect to a new leader");
        assertAPauseCausesNoElection(ensemble);
    }

    @Test
    void aRenewalThatIsOnlyForServersIsNotAdopted() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, Map.of());
        var authority = new Authority("authority");
        for (Member member : ensemble.members()) {
            NamedPeers.useTls(member, authority.issue("CN=server"), authority);
        }
        ensemble.asProcesses().start();

        for (Member member : ensemble.members()) {
            Authority.write(
                    authority.issue("CN=server", CertificateBuilder::addExtendedKeyUsageServerAuth),
                    NamedPeers.keyStore(member));
        }
        awaitWarnings(ensemble, "lacks the extended key usage clientAuth");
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
