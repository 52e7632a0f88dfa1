package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Timeout(60)
@Isolated("a JVM has one JAAS configuration")
final class SaslLoginTest {
    @Test
    void clientsLogInBySasl(@TempDir Path folder) throws Exception {
        String property = "java.security.auth.login.config";
        Path jaas = Files.writeString(
                folder.resolve("jaas.conf"), """
                Server { %1$s required user_bob="secret"; };
                Client { %1$s required username="bob" password="secret"; };
                WrongPassword { %1$s required username="bob" password="wrong"; };
                """.formatted("org.apache.zookeeper.server.auth.DigestLoginModule"));
        System.setProperty(property, jaas.toString());
        Configuration.setConfiguration(null);
        try (Zk zk = Zk.start();
                var bob = StockClient.logIn(zk, "Client");
                var wrongPassword = StockClient.logIn(zk, "WrongPassword")) {
            assertThat(bob.identity()).isEqualTo(new Id("sasl", "bob"));
            wrongPassword.awaitState(KeeperState.AuthFailed);
        } finally {
            System.clearProperty(property);
            Configuration.setConfiguration(null);
        }
    }
}
