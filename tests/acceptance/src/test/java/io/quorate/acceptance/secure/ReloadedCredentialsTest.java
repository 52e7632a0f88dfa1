package io.quorate.acceptance.secure;

import static io.quorate.acceptance.failover.Patience.awaitWarning;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Http;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.ConnectionState;
import io.quorate.client.Sasl;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import io.quorate.sasl.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// After `quorate reload`, a changed credential is in effect, or the command fails.
final class ReloadedCredentialsTest extends OnTestbed {
    private static final String USERS = "Server { any.DigestLoginModule required %s; };";

    private Command.Outcome reload(Member member) {
        return testbed.quorate("reload", "--config", member.config());
    }

    private String failedReload(Member member) {
        Command.Outcome outcome = reload(member);
        assertThat(outcome.exitCode()).describedAs(outcome.toString()).isOne();
        return outcome.err();
    }

    private static boolean logsIn(Member member, String user, String password) {
        ClientSettings settings = ClientSettings.of(ConnectString.parse(member.address()))
                .withSasl(new Sasl(Login.withPassword(user, password), null, "zookeeper", false));
        try (Client client = Client.open(settings, _ -> {})) {
            Eventually.holds("the server has answered", () -> client.state() != ConnectionState.CONNECTING);
            return client.state() == ConnectionState.CONNECTED;
        }
    }

    private static int statusWith(Member member, String token) throws IOException {
        return Http.send(Http.request(member.adminPort(), "/commands/ruok").header("Authorization", "Bearer " + token))
                .statusCode();
    }

    @Test
    @Tag("long")
    void aChangedPasswordIsInEffectOrTheReloadFails() throws IOException {
        Path jaas = Files.writeString(testbed.directory().resolve("jaas"), USERS.formatted("user_a=one user_b=two"));
        Path token = Files.writeString(testbed.directory().resolve("token"), "former");
        Ensemble alone = testbed.ensemble(
                        1, QUORATE, Map.of("admin.enableServer", "true", "admin.tokenPath", token.toString()))
                .asProcesses();
        Member server = alone.member(1);
        Jaas.use(jaas, server);
        alone.start();

        Files.writeString(jaas, USERS.formatted("user_a=three"));
        Files.writeString(token, "renewed");
        assertThat(reload(server).succeeded())
                .contains("In effect: the users and passwords of the JAAS section Server");
        assertThat(logsIn(server, "a", "one")).isFalse();
        assertThat(logsIn(server, "b", "two")).isFalse();
        assertThat(statusWith(server, "former")).isEqualTo(401);

        Files.writeString(jaas, "Server { any.DigestLoginModule required user_a=\"${sesame}\"");
        server.configure("DigestAuthenticationProvider.superDigest=super:sesame");
        Files.writeString(token, "");
        assertThat(failedReload(server))
                .contains("NOT in effect: The JAAS configuration", "superDigest needs a restart", "former token")
                .doesNotContain("sesame");
        assertThat(logsIn(server, "a", "three")).isTrue();
        assertThat(statusWith(server, "renewed")).isEqualTo(200);
        assertThat(server.logLines()).noneMatch(line -> line.contains("sesame"));
    }

    @Test
    @Tag("long")
    void aServerWithTheFormerPasswordCannotJoin() throws IOException {
        Ensemble ensemble = QuorumSasl.configure(
                testbed.ensemble(3, QUORATE, QuorumSasl.REQUIRED).asProcesses());
        Member leader = ensemble.start().leader();
        Member stranger = ensemble.followers().getFirst();
        stranger.kill();
        for (Member member : ensemble.running()) {
            Path jaas = member.directory().resolve("jaas.conf");
            Files.writeString(jaas, Files.readString(jaas).replace("among peers", "renewed"));
            assertThat(reload(member).succeeded()).contains("section QuorumServer", "section QuorumLearner");
        }

        stranger.start();
        awaitWarning(leader, "wrong password");
        assertThat(stranger.is(Mode.FOLLOWER)).isFalse();

        stranger.kill();
        leader.kill();
        leader.start();
        ensemble.awaitServing();
    }

    @Test
    @Tag("long")
    void aHalfWrittenSecretOfTheServersFailsTheReload() throws IOException {
        Path secret = Files.writeString(testbed.directory().resolve("secret"), "the first secret of all servers");
        Member leader = testbed.ensemble(2, QUORATE, Map.of("quorum.auth.secretPath", secret.toString()))
                .start()
                .leader();

        Files.writeString(secret, "the");
        assertThat(failedReload(leader)).contains("The former secret still applies");
        Files.writeString(secret, "the second secret of all servers");
        assertThat(reload(leader).succeeded()).contains("In effect: the servers' secret");
    }

    @Test
    @Tag("long")
    void anotherAuthorityWaitsForAReloadAndTheFormerOneThenStaysOut() throws Exception {
        var former = new Authority("former");
        var next = new Authority("next");
        Ensemble ensemble = testbed.ensemble(3, QUORATE, Map.of()).asProcesses();
        for (Member member : ensemble.members()) {
            NamedPeers.useTls(member, former.issue("CN=server"), former);
        }
        Member leader = ensemble.start().leader();
        Member stranger = ensemble.followers().getFirst();
        stranger.kill();
        Files.writeString(leader.directory().resolve("trusted.pem"), "-----BEGIN CERTIFICATE-----\n");
        assertThat(failedReload(leader)).contains("is incomplete", "former TLS stores of the quorum port still apply");

        for (Member member : ensemble.running()) {
            NamedPeers.useTls(member, next.issue("CN=server"), next);
            awaitWarning(member, "run `quorate reload` on each");
            assertThat(reload(member).succeeded()).contains("In effect: the TLS stores of the quorum port");
        }
        stranger.start();
        awaitWarning(leader, "The TLS handshake with");

        // Without a leader, each failed handshake could be blamed on the new files.
        leader.kill();
        leader.start();
        ensemble.allExcept(stranger).forEach(Member::awaitServing);
        assertThat(stranger.is(Mode.FOLLOWER)).isFalse();
    }
}
