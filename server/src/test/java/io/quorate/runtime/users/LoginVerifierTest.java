package io.quorate.runtime.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Identity;
import io.quorate.model.users.Policy;
import io.quorate.model.users.SessionPasswords;
import io.quorate.model.users.User;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.LoginOutcome;
import io.quorate.replica.SaslOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LoginVerifierTest {
    private static final User USER = new User(
            "pay",
            false,
            List.of(
                    Passwords.stored("pay:right", 1, ""),
                    Passwords.stored("pay:leaked", 1, "").revoked()),
            List.of());

    @TempDir
    Path directory;

    private static LoginOutcome check(LoginVerifier verifier, String address, String scheme, String id) {
        return verifier.check(new Effect.CheckLogin(new ConnectionId(1), address, new Identity(scheme, id), USER, true))
                .outcome();
    }

    @Test
    void aPasswordIsRightWrongOrRevoked() {
        var verifier = new LoginVerifier(() -> Policy.OFF, null);

        for (int client = 0; client < 1000; client++) {
            assertThat(check(verifier, "a", "digest", "pay:right"))
                    .isEqualTo(new LoginOutcome.Proven(
                            USER.identityOf(USER.credentials().getFirst())));
            assertThat(check(verifier, "a", "digest", "pay:wrong")).isEqualTo(new LoginOutcome.Wrong());
            assertThat(check(verifier, "a", "digest", "pay:leaked")).isEqualTo(new LoginOutcome.Revoked());
        }
        assertThat(verifier.failures().rows().rows())
                .extracting(row -> row.key().what() + " " + row.count())
                .containsExactly("wrong password 1000", "revoked password 1000");
    }

    @Test
    void guessesAreLimitedButLockOutNeitherANeighbourNorAnotherAddress() {
        var nanos = new AtomicLong();
        var limit = new LoginLimit(nanos::get);
        assertThat(limit.admits("a", "pay", "pay:right")).isTrue();

        assertThat(IntStream.range(0, 100).filter(i -> limit.admits("a", "pay", "pay:" + i)))
                .hasSize(9);

        assertThat(limit.admits("a", "pay", "pay:other")).isFalse();
        assertThat(limit.admits("a", "pay", "pay:right")).isTrue();
        assertThat(limit.admits("b", "pay", "pay:other")).isTrue();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        assertThat(limit.admits("a", "pay", "pay:other")).isTrue();
    }

    /// After a failed exchange, ZooKeeper's client stops without a further event, and Curator keeps its locks.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedSaslLoginsLockOutNoNeighbourAndARevokedPasswordCompletesTheExchange(boolean isRevoked) throws Exception {
        User.Password right = Passwords.stored("pay:right", 1, DigestMd5.hashOf("pay", "right"));
        User user = new User("pay", false, List.of(isRevoked ? right.revoked() : right), List.of());
        Policy policy = new Policy(new SessionPasswords("1", List.of()), List.of(user), List.of());
        var verifier = new LoginVerifier(() -> policy, null);

        for (int attempt = 0; attempt <= 30; attempt++) {
            String password = attempt < 30 ? "wrong" : "right";
            SaslClient client = Sasl.createSaslClient(
                    new String[] {"DIGEST-MD5"}, "pay", "zookeeper", "zk-sasl-md5", null, callbacks -> {
                        for (Callback callback : callbacks) {
                            switch (callback) {
                                case NameCallback name -> name.setName("pay");
                                case PasswordCallback asked -> asked.setPassword(password.toCharArray());
                                default -> ((RealmCallback) callback).setText("zk-sasl-md5");
                            }
                        }
                    });
            byte[] challenge = DigestMd5.newChallenge();
            SaslOutcome.Proven proven = verifier.checkSasl(
                    DigestMd5.parse(challenge), DigestMd5.parse(client.evaluateChallenge(challenge)), "a", false);
            if (proven != null) {
                client.evaluateChallenge(proven.token());
            }

            assertThat(client.isComplete()).isEqualTo(password.equals("right"));
            assertThat(check(verifier, "a", "digest", "pay:" + attempt / 10)).isEqualTo(new LoginOutcome.Wrong());
        }
    }

    @Test
    void aFileProvesOneLoginUnlessAnybodyCanWriteItsDirectory() throws IOException {
        var verifier = new LoginVerifier(() -> Policy.OFF, directory);
        Files.createFile(FileProof.fileOf(directory, "secret"));

        assertThat(check(verifier, "a", User.SCHEME, "secret")).isEqualTo(new LoginOutcome.Proven(User.FILES));
        assertThat(check(verifier, "a", User.SCHEME, "secret")).isEqualTo(new LoginOutcome.Wrong());

        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.createFile(FileProof.fileOf(directory, "secret"));
        assertThat(check(verifier, "a", User.SCHEME, "secret")).isEqualTo(new LoginOutcome.Wrong());
    }
}
