package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.failover.Patience;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.admin.conditions.ConditionJson;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A failure between two servers names its cause: once in the log, in `not_serving`, and in the doctor's output.
@Tag("long")
final class PeerFailureCausesTest extends OnTestbed {
    /// Longer than the longest pause between two attempts.
    private static final Duration RETRIES = Duration.ofSeconds(7);

    private static void assertNamed(NamedPeers peers, Member member, String... causes) throws IOException {
        for (String cause : causes) {
            Eventually.holds(
                    "the log has: " + cause,
                    () -> !NamedPeers.warnings(member, cause).isEmpty());
        }
        Eventually.passes(
                "the condition has the cause",
                () -> assertThat(member.ask(ConditionJson.WORD))
                        .contains("not_serving")
                        .contains(causes));
        Eventually.stays(
                "the condition keeps the cause",
                RETRIES,
                () -> member.ask(ConditionJson.WORD).contains(causes[0]));
        assertThat(peers.run("doctor", "--server", member.address())).contains(causes);
        for (String cause : causes) {
            assertThat(NamedPeers.warnings(member, cause)).hasSize(1);
        }
        assertThat(NamedPeers.warnings(member, "").stream().map(line -> line.substring(line.lastIndexOf("] - ") + 1)))
                .doesNotHaveDuplicates();
    }

    @Test
    void anUnknownPrincipalIsNamed() throws IOException {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, QUORATE);
        peers.useKerberos();
        peers.setHost(NamedPeers.ALIAS);
        peers.ensemble().members().forEach(Member::start);
        Member member = peers.ensemble().member(1);

        assertNamed(
                peers,
                member,
                "The SASL login with server 2 fails (no ticket for zkquorum/" + NamedPeers.ALIAS,
                "not found in Kerberos database");
        assertThat(peers.doctor(member))
                .contains("Quorate: The SASL login with server 2 fails", "set kerberos.canonicalizeHostNames=true");
    }

    /// The server with the smaller id needs its password only to follow.
    @ParameterizedTest
    @ValueSource(ints = {0, 800})
    void aServerThatCannotLogInToTheWinnerLeadsInstead(int leaderTimeoutMillis) throws IOException {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, QUORATE);
        Member member = QuorumSasl.configure(peers.ensemble()).member(1);
        for (Member each : peers.ensemble().members()) {
            each.configure("leaderTimeoutMillis=" + leaderTimeoutMillis);
        }
        member.configure("quorum.auth.learner.saslLoginContext=Stranger");
        peers.ensemble().members().forEach(Member::start);

        Eventually.holds("server 1 leads", () -> member.is(Mode.LEADER));
        assertThat(NamedPeers.warnings(member, "The SASL login with the quorum port of server 2 fails"))
                .hasSize(1);
    }

    /// Server 2 is a quorum alone, so it stays the leader, and opens the election connection itself.
    @Test
    void aWrongPasswordForTheQuorumPortIsNamed() throws IOException {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, QUORATE);
        Member member = QuorumSasl.configure(peers.ensemble()).member(1);
        Member leader = peers.ensemble().member(2);
        member.configure("quorum.auth.learner.saslLoginContext=Stranger");
        for (Member each : peers.ensemble().members()) {
            for (String line : List.of("group.1=1:2", "weight.1=1", "weight.2=2")) {
                each.configure(line);
            }
            each.start();
        }

        assertNamed(peers, member, "The SASL login with the quorum port of server 2 fails");
        assertThat(NamedPeers.warnings(leader, "wrong password"))
                .as("one warning for each port")
                .hasSizeBetween(1, 2);
    }

    @Test
    void aWrongPasswordForTheElectionPortIsNamedOnBothServers() throws IOException {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, QUORATE);
        Member member = QuorumSasl.configure(peers.ensemble()).member(2);
        Member rejecting = peers.ensemble().member(1);
        member.configure("quorum.auth.learner.saslLoginContext=Stranger");
        peers.ensemble().members().forEach(Member::start);

        assertNamed(peers, member, "The SASL login with server 1 fails");
        assertThat(NamedPeers.warnings(rejecting, "wrong password"))
                .as("one warning for each port")
                .hasSizeBetween(1, 2);
        Eventually.passes(
                "the rejecting server names the cause too",
                () -> assertThat(rejecting.ask(ConditionJson.WORD)).contains("not_serving", "wrong password"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anUntrustedCertificateIsNamedOnBothServers(int id) throws Exception {
        var peers = NamedPeers.of(testbed, Map.of(), QUORATE, QUORATE);
        var trusted = new Authority("authority");
        for (Member member : peers.ensemble().members()) {
            Authority issuer = member.id() == id ? new Authority("stranger") : trusted;
            NamedPeers.useTls(member, issuer.issue("CN=server"), trusted);
            member.start();
        }

        assertNamed(peers, peers.ensemble().member(1), "The TLS handshake with server 2 fails");
        assertNamed(peers, peers.ensemble().member(2), "The TLS handshake with server 1 fails");
    }

    @Test
    void aServerWithoutTlsIsToldThatThePeerHasIt() throws Exception {
        var peers = NamedPeers.of(testbed, Map.of(), QUORATE, QUORATE);
        var authority = new Authority("authority");
        NamedPeers.useTls(peers.ensemble().member(2), authority.issue("CN=server"), authority);
        peers.ensemble().members().forEach(Member::start);

        Patience.awaitWarning(peers.ensemble().member(1), "the peer uses TLS, but sslQuorum is off on this server");
        Patience.awaitWarning(peers.ensemble().member(2), "the peer does not use TLS");
    }

    @Test
    void anUnknownNameAndAClosedPortAreNamed() throws IOException {
        var peers = NamedPeers.of(testbed, Map.of(), QUORATE, QUORATE, QUORATE);
        Member member = peers.ensemble().member(2);
        Files.writeString(
                member.config(),
                Files.readString(member.config()).replaceAll("server\\.1=[^:]+", "server.1=unknown.quorate.test"));
        member.start();

        assertNamed(peers, member, "The name of server 1 does not resolve", "The connection with server 3 fails");
    }

    @Test
    void aMalformedHelloIsLoggedWithSaslToo() throws IOException {
        var peers = NamedPeers.of(testbed, QuorumSasl.REQUIRED, QUORATE, QUORATE);
        Member member = QuorumSasl.configure(peers.ensemble()).start().member(1);
        long unknownVersion = -7;

        try (var socket = new Socket(InetAddress.getLoopbackAddress(), member.electionPort())) {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(64).putLong(unknownVersion).array());
            Eventually.holds(
                    "the log has the reason",
                    () -> !NamedPeers.warnings(member, "MalformedException").isEmpty());
        }
    }
}
