package io.quorate.acceptance.secure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.netty.pkitesting.CertificateBuilder;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command.Outcome;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Commands and console on secured ensembles: one client configuration serves all commands, and a command without it
/// says what to give.
final class SecuredToolsTest extends OnTestbed {
    private SecuredEnsemble start(Protection protection) throws Exception {
        return testbed.closing(new SecuredEnsemble(testbed.directory(), protection))
                .start();
    }

    @Test
    @Tag("long")
    void toolsWorkWithEveryProtectionAtOnce() throws Exception {
        SecuredEnsemble ensemble = start(Protection.EVERYTHING);
        SecuredCommands commands = new SecuredCommands(ensemble);
        List<Executable> steps = new ArrayList<>(commands.thatWork());
        steps.add(commands::statusIsRefused);
        steps.addAll(new SecuredConsole(ensemble).requests());
        assertAll(steps);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "MUTUAL_TLS_AND_TOKEN")
    void everyCommandAndPageWorksOrSaysWhatToGive(Protection protection) throws Exception {
        SecuredEnsemble ensemble = start(protection);
        SecuredCommands commands = new SecuredCommands(ensemble);
        SecuredConsole console = new SecuredConsole(ensemble);
        List<Executable> steps = new ArrayList<>(commands.thatWork());
        steps.addAll(commands.furtherThatWork());
        steps.addAll(commands.thatAreRefused());
        steps.addAll(console.requests());
        steps.add(console::pages);
        assertAll(steps);
    }

    @Test
    @Tag("long")
    void inTheConsoleTheTokenStandsInForACertificate() throws Exception {
        SecuredEnsemble ensemble = start(Protection.MUTUAL_TLS_AND_TOKEN);
        new SecuredCommands(ensemble).shell();
        assertAll(new SecuredConsole(ensemble).requests());
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void statusNamesEachMismatchOfTls(Flavor flavor) throws Exception {
        // Not started: it has the authority, and runs the commands.
        SecuredEnsemble tools = new SecuredEnsemble(testbed.directory(), Protection.MUTUAL_TLS);
        Authority other = new Authority("other");
        String trust = "trustStore.location=" + tools.authority().publish(tools.file("authority.pem"));
        String key = key(tools.authority(), tools.file("operator.pem"));
        int port = Ports.reserve();
        Member server = startAlone(flavor, tools, port);
        String secure = "127.0.0.1:" + port;

        // ZooKeeper loads its stores in the first handshake, which can take longer than `status` waits.
        Eventually.holds(
                "status reaches the server",
                () -> status(tools, secure, trust, key).out().contains("STANDALONE"));
        assertRefused(tools.script("quorate", "status", "--server", secure).run(), "requires TLS");
        assertRefused(status(tools, secure, trust), "requires a client certificate");
        assertRefused(
                status(tools, secure, trust, key(other, tools.file("other.pem"))), "requires a client certificate");
        assertRefused(
                status(tools, secure, key, "trustStore.location=" + other.publish(tools.file("others.pem"))),
                "is not trusted");
        assertRefused(status(tools, "localhost:" + port, trust, key), "for another host name");
        assertRefused(status(tools, server.address(), trust, key), "does not use TLS");
        assertThat(status(tools, "127.0.0.1:" + Ports.reserve(), trust, key).out())
                .contains("DOWN");

        // Flags for all clients of a machine do not keep a monitor from the plain port.
        assertThat(tools.script("quorate", "status", "--server", server.address() + "," + secure, "--all")
                        .with(
                                "JVMFLAGS",
                                "-Dzookeeper.client.secure=true -Dzookeeper.ssl." + trust + " -Dzookeeper.ssl." + key)
                        .run()
                        .succeeded())
                .doesNotContain("REFUSED");
    }

    /// With both kinds of ports, and a certificate for its address but not for its name.
    private Member startAlone(Flavor flavor, SecuredEnsemble tools, int securePort) throws Exception {
        Path own = Authority.write(
                new CertificateBuilder()
                        .subject("CN=server")
                        .ecp256()
                        .addSanIpAddress("127.0.0.1")
                        .buildIssuedBy(tools.authority().root()),
                tools.file("server.pem"));
        Ensemble alone = testbed.ensemble(
                List.of(flavor),
                Map.of(
                        "serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory",
                        "secureClientPort", Integer.toString(securePort),
                        "secureClientPortAddress", "127.0.0.1",
                        "ssl.keyStore.location", own.toString(),
                        "ssl.trustStore.location", tools.file("authority.pem").toString()));
        return alone.start().member(1);
    }

    private static String key(Authority authority, Path file) throws Exception {
        return "keyStore.location=" + Authority.write(authority.issue("CN=operator"), file);
    }

    /// @param properties without `zookeeper.ssl.`
    private static Outcome status(SecuredEnsemble tools, String server, String... properties) throws Exception {
        Path file = Files.writeString(
                tools.clientConfiguration(),
                "zookeeper.client.secure=true\nzookeeper.ssl." + String.join("\nzookeeper.ssl.", properties));
        return tools.script("quorate", "status", "--server", server, "--client-configuration", file.toString())
                .run();
    }

    private static void assertRefused(Outcome outcome, String reason) {
        assertThat(outcome.out()).contains("REFUSED", reason);
        assertThat(outcome.err()).contains(reason, "zookeeper.");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }
}
