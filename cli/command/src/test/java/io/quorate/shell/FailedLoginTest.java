package io.quorate.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.AtApacheServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// ZooKeeper's client goes on without SASL if its JAAS login fails. No case here reaches a KDC.
@Timeout(60)
final class FailedLoginTest extends AtApacheServer {
    private static final String KERBEROS = "Client { com.sun.security.auth.module.Krb5LoginModule required ";

    @AfterEach
    void forgetJaas() {
        System.clearProperty("java.security.auth.login.config");
        Configuration.setConfiguration(null);
    }

    private String configuration(String jaas, String section) throws IOException {
        forgetJaas();
        Path file = directory.resolve("jaas.conf");
        if (!jaas.isEmpty()) {
            Files.writeString(file, jaas.replace("NONE", "\"" + directory.resolve("none") + "\""));
        }
        return Files.write(
                        directory.resolve("client.properties"),
                        List.of("java.security.auth.login.config=" + file, "zookeeper.sasl.clientconfig=" + section))
                .toString();
    }

    @ParameterizedTest
    @CsvSource({
        KERBEROS + "useTicketCache=true ticketCache=NONE; };, Client, no Kerberos ticket or key",
        KERBEROS + "useKeyTab=true keyTab=NONE principal=\"a@B.TEST\"; };, Client, check keyTab",
        KERBEROS + "; };, Other, There is no section Other",
        "Client { com.example.Missing required; };, Client, com.example.Missing",
        "Client {, Client, cannot be read",
        "'', Client, cannot be read"
    })
    void zkCliWarnsAndGoesOn(String jaas, String section, String cause) throws Exception {
        Outcome outcome =
                Outcome.at(server.address(), List.of("-client-configuration", configuration(jaas, section), "ls", "/"));

        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        assertThat(outcome.out()).contains("WatchedEvent state:AuthFailed ").endsWith("[zookeeper]\n");
        assertThat(outcome.err()).contains(cause).containsOnlyOnce("without a SASL login");
    }

    @Test
    void aJaasFileWithoutTheSectionIsNamedUnlessItIsAServers() throws Exception {
        Path jaas = Files.writeString(directory.resolve("jaas"), "client { any.DigestLoginModule required; };");
        Path file =
                Files.writeString(directory.resolve("saved"), "\uFEFFjava.security.auth.login.config=" + jaas + "\r\n");
        String[] list = {"--client-configuration", file.toString(), "ls", "/"};
        forgetJaas();
        assertThat(Outcome.ofQuorate(server.address(), list).err())
                .contains("There is no section Client", jaas.toString());

        Files.writeString(jaas, "Server { any.DigestLoginModule required; };");
        forgetJaas();
        assertThat(Outcome.ofQuorate(server.address(), list).out()).contains("zookeeper");
    }

    @Test
    void aMistypedSwitchDoesNotTurnTheCheckOfNamesOff() throws Exception {
        Path file = Files.writeString(
                directory.resolve("tls"), "zookeeper.client.secure=true\nzookeeper.ssl.hostnameVerification=yes\n");

        assertThat(Outcome.ofQuorate(server.address(), "--client-configuration", file.toString(), "ls", "/")
                        .err())
                .contains("zookeeper.ssl.hostnameVerification is 'yes'");
    }

    @Test
    void quorateShellStopsAndSaysHowToGoOn() throws Exception {
        String file = configuration(KERBEROS + "useTicketCache=true ticketCache=NONE; };", "Client");
        Outcome outcome = Outcome.ofQuorate(server.address(), "--client-configuration", file, "ls", "/");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("The login of section Client", "zookeeper.sasl.client=false");
    }
}
