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
    }

    private static Login login(String section) throws LoginFailure {
        return Login.of(section, Login.Renewal.USUAL, _ -> {});
    }

    /// @return the user name that the server authenticated
    private static String talk(String clientSection, Map<String, String> more) throws Exception {
        return talk(login("Server"), login(clientSection), more);
    }

    private static String talk(Login ofServer, Login ofClient, Map<String, String> more) throws Exception {
        try (ServerExchange server = ServerExchange.begin(ofServer, Service.CLIENTS, more, NAMES);
                ClientExchange client = ClientExchange.begin(ofClient, Service.CLIENTS, "")) {
            byte[] said = client.opening();
            while (said != null) {
                byte[] answer = server.answer(said);
                said = client.isComplete() || answer == null ? null : client.answer(answer);
            }
            assertThat(client.isComplete()).isTrue();
            assertThat(server.isComplete()).isTrue();
            return server.name();
        }
    }

    @Test
    void whoKnowsThePasswordIsKnown() throws Exception {
        assertThat(talk("Alice", Map.of())).isEqualTo("alice");
        assertThat(talk("Super", Map.of("super", "secret"))).isEqualTo("super");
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
        assertThat(talk(login(server), login(client), Map.of())).isEqualTo("alice");
        assertThatThrownBy(() -> talk(login(server), login("Mallory"), Map.of()))
                .isInstanceOf(SaslException.class);
    }

    @Test
    void aPasswordNeedsNoSection() throws Exception {
        assertThat(talk(login("TwoModules"), Login.withPassword("bob", "builder"), Map.of()))
                .isEqualTo("bob");
    }

    @Test
    void whoDoesNotIsNot() {
        assertThatThrownBy(() -> talk("Mallory", Map.of())).isInstanceOf(SaslException.class);
        assertThatThrownBy(() -> talk("Super", Map.of())).isInstanceOf(SaslException.class);
        assertThatThrownBy(() -> talk("Nameless", Map.of()))
                .hasMessage("the section Nameless of the JAAS configuration has no username");
    }

    /// A client can request a different authorization id, which the server must ignore.
    @Test
    void nobodyIsKnownByAnotherNameThanTheOneHeHasProved() throws Exception {
        Map<String, String> users = Map.of("super", "secret", "eve@OTHER.ORG", "guest");

        assertThat(askToBe("super", "alice", "wonder", users, token -> token)).isEqualTo("alice");
        assertThatThrownBy(() -> askToBe("super", "eve@OTHER.ORG", "guest", users, token -> token))
                .hasMessage("no auth_to_local rule matches eve@OTHER.ORG");
    }

    /// Java's mechanism throws an unchecked exception for this malformed number.
    @Test
    void aTokenThatCannotBeReadIsAFailedLogin() {
        assertThatThrownBy(() ->
                        askToBe("alice", "alice", "wonder", Map.of(), token -> token.replace("maxbuf=", "maxbuf=x")))
                .isInstanceOf(SaslException.class)
                .hasMessage("malformed SASL token");
    }

    private static String askToBe(
            String wanted, String name, String password, Map<String, String> users, UnaryOperator<String> change)
            throws Exception {
        Answers answers = new Answers() {
            @Override
            String name(@Nullable String proposed) {
                return name;
            }

            @Override
            String password(@Nullable String ignored) {
                return password;
            }

            @Override
            String authorized(String principal) {
                return principal;
            }
        };
        SaslClient client = Sasl.createSaslClient(
                new String[] {Mechanism.DIGEST_MD5.word()},
                wanted,
                Service.CLIENTS.protocol(),
                Service.CLIENTS.server(),
                null,
                answers);
        try (ServerExchange server = ServerExchange.begin(login("Server"), Service.CLIENTS, users, NAMES)) {
            String proof = new String(client.evaluateChallenge(server.answer(new byte[0])), UTF_8);
            byte[] _ = server.answer(change.apply(proof).getBytes(UTF_8));
            assertThat(server.isComplete()).isTrue();
            return server.name();
        } finally {
            client.dispose();
        }
    }

    @Test
    void theListenerHearsWhoLogsIn() throws Exception {
        List<String> heard = new ArrayList<>();
        LoginListener listener = new LoginListener() {
            @Override
            public void said(String sentence) {}

            @Override
            public void attempted(Attempt attempt, @Nullable String user, boolean successful) {
                heard.add(attempt + " " + user + " " + successful);
            }
        };
        for (String section : List.of("Alice", "Server")) {
            Login.of(section, Login.Renewal.USUAL, listener).close();
        }
        assertThatThrownBy(() -> Login.of("Broken", Login.Renewal.USUAL, listener));

        assertThat(heard).containsExactly("LOGIN alice true", "LOGIN null true", "LOGIN a@B false");
    }

    @Test
    void aProgramForTheFirstReleaseLogsIn() throws Exception {
        Consumer<String> news = _ -> {};
        try (Login login = Login.of("Alice", Login.Renewal.USUAL, news)) {
            assertThat(login.user()).isEqualTo("alice");
        }
    }

    @Test
    void aSectionThatLeadsNowhereIsNamed() throws Exception {
        assertThat(Login.mechanismOf("Server")).isEqualTo(Mechanism.DIGEST_MD5);
        assertThat(Login.mechanismOf("Broken")).isEqualTo(Mechanism.GSSAPI);
        assertThat(Login.mechanismOf("Missing")).isNull();
        assertThatThrownBy(() -> login("Missing")).hasMessageStartingWith("There is no section Missing");
        assertThatThrownBy(() -> login("Broken")).hasMessageStartingWith("The login of section Broken");
        assertThatThrownBy(() -> login("Absent")).hasMessageContainingAll("section Absent", "no.SuchModule");
        assertThatThrownBy(() -> login("Unix")).hasMessageContaining("gives no Kerberos principal");
    }
}
