package io.quorate.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.login.Configuration;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs both sides of a DIGEST-MD5 exchange in one thread.
final class ExchangeTest {
    private static final PrincipalNames NAMES = PrincipalNames.parse("DEFAULT", true, true);

    @BeforeAll
    static void writeSections(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("jaas.conf"), """
                Server { any.DigestLoginModule required user_alice="wonder"; };
                Alice { any.DigestLoginModule required username="alice" password="wonder"; };
                Mallory { any.DigestLoginModule required username="alice" password="guess"; };
                Super { any.DigestLoginModule required username="super" password="secret"; };
                Nameless { any.DigestLoginModule required password="wonder"; };
                Broken { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true
                  keyTab="/nowhere" principal="a@B"; };
                PlainServer { org.apache.kafka.common.security.plain.PlainLoginModule required
                  username="admin" password="root" user_admin="root" user_alice="wonder"; };
                PlainClient { org.apache.kafka.common.security.plain.PlainLoginModule required
                  username="alice" password="wonder"; };
                ScramServer { org.apache.kafka.common.security.scram.ScramLoginModule required user_alice="wonder"; };
                ScramClient { org.apache.kafka.common.security.scram.ScramLoginModule required
                  username="alice" password="wonder"; };
                OwnServer { io.quorate.sasl.VaultModule required user_alice="wonder"; };
                OwnClient { io.quorate.sasl.VaultModule required entry="alice"; };
                TwoModules { any.DigestLoginModule required user_alice="former" user_bob="builder";
                  io.quorate.sasl.VaultModule required user_alice="wonder"; };
                Sufficient { any.DigestLoginModule sufficient user_alice="wonder"; no.SuchModule required; };
                Absent { no.SuchModule required user_alice="wonder"; };
                Unix { com.sun.security.auth.module.UnixLoginModule required; };
                """);
        System.setProperty("java.security.auth.login.config", file.toString());
        Configuration.setConfiguration(null);
    }

    private static Login login(String section) throws LoginFailure {
        return Login.of(section, Login.Renewal.USUAL, _ -> {});
    }

    /// @return the user name that the server authenticated
    private static String authenticate(String clientSection, Map<String, String> extraPasswords) throws Exception {
        return authenticate(login("Server"), login(clientSection), extraPasswords);
    }

    private static String authenticate(Login serverLogin, Login clientLogin, Map<String, String> extraPasswords)
            throws Exception {
        try (ServerExchange server = new ServerExchange(serverLogin, Service.CLIENTS, extraPasswords, NAMES);
                ClientExchange client = new ClientExchange(clientLogin, Service.CLIENTS, "")) {
            byte[] token = client.initialToken();
            while (token != null) {
                byte[] answer = server.evaluate(token);
                token = client.isComplete() || answer == null ? null : client.evaluate(answer);
            }
            assertThat(client.isComplete()).isTrue();
            assertThat(server.isComplete()).isTrue();
            return server.name();
        }
    }

    @Test
    void theRightPasswordAuthenticates() throws Exception {
        assertThat(authenticate("Alice", Map.of())).isEqualTo("alice");
        assertThat(authenticate("Super", Map.of("super", "secret"))).isEqualTo("super");
    }

    @ParameterizedTest
    @CsvSource({
        "PlainServer, PlainClient",
        "ScramServer, ScramClient",
        "OwnServer, OwnClient",
        "TwoModules, Alice",
        "Sufficient, Alice"
    })
    void anyModuleWithoutAPrincipalMeansPasswords(String server, String client) throws Exception {
        assertThat(Login.mechanismOf(server)).isEqualTo(Mechanism.DIGEST_MD5);
        assertThat(authenticate(login(server), login(client), Map.of())).isEqualTo("alice");
        assertThatThrownBy(() -> authenticate(login(server), login("Mallory"), Map.of()))
                .isInstanceOf(SaslException.class);
    }

    @Test
    void aPasswordNeedsNoSection() throws Exception {
        assertThat(authenticate(login("TwoModules"), Login.withPassword("bob", "builder"), Map.of()))
                .isEqualTo("bob");
    }

    @Test
    void wrongOrMissingCredentialsFail() {
        assertThatThrownBy(() -> authenticate("Mallory", Map.of()))
                .isInstanceOf(SaslException.class)
                .hasMessage("wrong password for the user alice");
        assertThatThrownBy(() -> authenticate("Super", Map.of()))
                .isInstanceOf(SaslException.class)
                .hasMessage("unknown user super");
        assertThatThrownBy(() -> authenticate("Nameless", Map.of()))
                .hasMessage("the section Nameless of the JAAS configuration has no username");
    }

    /// A client can request a different authorization id, which the server must ignore.
    @Test
    void aRequestedAuthorizationIdIsIgnored() throws Exception {
        Map<String, String> users = Map.of("super", "secret", "eve@OTHER.ORG", "guest");

        assertThat(authenticateAs("super", "alice", "wonder", users, token -> token))
                .isEqualTo("alice");
        // No rule matches this name, so ZooKeeper would grant the requested one.
        assertThat(authenticateAs("super", "eve@OTHER.ORG", "guest", users, token -> token))
                .isEqualTo("eve@OTHER.ORG");
    }

    /// Java's mechanism throws an unchecked exception for this malformed number.
    @Test
    void aMalformedTokenFailsAuthentication() {
        assertThatThrownBy(() -> authenticateAs(
                        "alice", "alice", "wonder", Map.of(), token -> token.replace("maxbuf=", "maxbuf=x")))
                .isInstanceOf(SaslException.class)
                .hasMessage("malformed SASL token");
    }

    private static String authenticateAs(
            String wanted, String name, String password, Map<String, String> users, UnaryOperator<String> change)
            throws Exception {
        var usual = new SaslCallbacks(ignored -> password, principal -> principal);
        CallbackHandler callbacks = requests -> {
            usual.handle(requests);
            for (Callback request : requests) {
                if (request instanceof NameCallback user) {
                    user.setName(name);
                }
            }
        };
        SaslClient client = Sasl.createSaslClient(
                new String[] {Mechanism.DIGEST_MD5.saslName()},
                wanted,
                Service.CLIENTS.protocol(),
                Service.CLIENTS.server(),
                null,
                callbacks);
        try (ServerExchange server = new ServerExchange(login("Server"), Service.CLIENTS, users, NAMES)) {
            String proof = new String(client.evaluateChallenge(server.evaluate(new byte[0])), UTF_8);
            byte[] _ = server.evaluate(change.apply(proof).getBytes(UTF_8));
            assertThat(server.isComplete()).isTrue();
            return server.name();
        } finally {
            client.dispose();
        }
    }

    @Test
    void theListenerReceivesLoginAttempts() throws Exception {
        List<String> attempts = new ArrayList<>();
        LoginListener listener = new LoginListener() {
            @Override
            public void said(String sentence) {}

            @Override
            public void attempted(Attempt attempt, @Nullable String user, boolean successful) {
                attempts.add(attempt + " " + user + " " + successful);
            }
        };
        for (String section : List.of("Alice", "Server")) {
            Login.of(section, Login.Renewal.USUAL, listener).close();
        }
        assertThatThrownBy(() -> Login.of("Broken", Login.Renewal.USUAL, listener));

        assertThat(attempts).containsExactly("LOGIN alice true", "LOGIN null true", "LOGIN a@B false");
    }

    @Test
    void theConsumerOverloadOfTheFirstReleaseStillWorks() throws Exception {
        Consumer<String> log = _ -> {};
        try (Login login = Login.of("Alice", Login.Renewal.USUAL, log)) {
            assertThat(login.user()).isEqualTo("alice");
        }
    }

    @Test
    void loginFailuresNameTheSection() throws Exception {
        assertThat(Login.mechanismOf("Server")).isEqualTo(Mechanism.DIGEST_MD5);
        assertThat(Login.mechanismOf("Broken")).isEqualTo(Mechanism.GSSAPI);
        assertThat(Login.mechanismOf("Missing")).isNull();
        assertThatThrownBy(() -> login("Missing")).hasMessageStartingWith("There is no section Missing");
        assertThatThrownBy(() -> login("Broken")).hasMessageStartingWith("The login of section Broken");
        assertThatThrownBy(() -> login("Absent")).hasMessageContainingAll("section Absent", "no.SuchModule");
        assertThatThrownBy(() -> login("Unix")).hasMessageContaining("gives no Kerberos principal");
    }
}
