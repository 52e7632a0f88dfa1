package io.quorate.acceptance.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.X509Bundle;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// An ensemble whose servers and tools resolve names by a file, and never by DNS.
record NamedPeers(Testbed testbed, Ensemble ensemble, Path hosts) {
    static final String CANONICAL = "host.quorate.test";
    static final String ALIAS = "alias.quorate.test";

    static NamedPeers of(Testbed testbed, Map<String, String> settings, Flavor... flavors) throws IOException {
        String machine = Command.of("uname", "-n").run().succeeded();
        Path hosts = Files.writeString(
                testbed.directory().resolve("hosts"),
                String.join(" ", "127.0.0.1", CANONICAL, ALIAS, "localhost", machine));
        Ensemble ensemble = testbed.ensemble(List.of(flavors), settings).asProcesses();
        for (Member member : ensemble.members()) {
            member.setProperty("jdk.net.hosts.file", hosts.toString());
            member.setProperty("sun.net.inetaddr.ttl", "0");
        }
        return new NamedPeers(testbed, ensemble, hosts);
    }

    /// Must follow all other changes of the configurations.
    void setHost(String host) throws IOException {
        for (Member member : ensemble.members()) {
            Files.writeString(
                    member.config(),
                    Files.readString(member.config()).replaceAll("(?m)^(server\\.\\d+=)[^:]+", "$1" + host));
        }
    }

    /// The KDC knows only the canonical name.
    ///
    /// @return the JVM options for the login
    String useKerberos() throws IOException {
        return useKerberos(testbed.closing(Kdc.start(testbed.directory().resolve("kdc"))));
    }

    String useKerberos(Kdc kdc) throws IOException {
        String section = kdc.section("QuorumServer", "zkquorum/" + CANONICAL);
        Path jaas = Files.writeString(
                testbed.directory().resolve("jaas.conf"), section + section.replace("QuorumServer", "QuorumLearner"));
        String options = "-Djava.security.auth.login.config=" + jaas + " " + kdc.option();
        for (Member member : ensemble.members()) {
            member.configure("quorum.auth.kerberos.servicePrincipal=zkquorum/_HOST");
            member.setEnvironment("JDK_JAVA_OPTIONS", options);
            Files.writeString(
                    member.directory().resolve("java.env"), "SERVER_JVMFLAGS=\"$SERVER_JVMFLAGS " + options + "\"\n");
        }
        return options;
    }

    static void useTls(Member member, X509Bundle keys, Authority trusted) throws Exception {
        member.configure("sslQuorum=true");
        member.configure("ssl.quorum.keyStore.location=" + Authority.write(keys, keyStore(member)));
        member.configure("ssl.quorum.trustStore.location="
                + trusted.publish(member.directory().resolve("trusted.pem")));
    }

    static Path keyStore(Member member) {
        return member.directory().resolve("keys.pem");
    }

    Command command(Object... arguments) {
        return testbed.script("quorate", arguments)
                .in(testbed.directory())
                .with("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + hosts);
    }

    /// The output on one line. Fails if it has log lines.
    String run(Object... arguments) {
        Command.Outcome outcome = command(arguments).run();
        String text = outcome.out() + outcome.err();
        assertThat(text).doesNotContain("[myid:", "SLF4J", "\tat ");
        return text.replaceAll("\\s+", " ");
    }

    String doctor(Member member) {
        return run("doctor", member.config(), "--server", ensemble.connectString());
    }

    String checkMigration() {
        return run(
                "migrate",
                "--check",
                "--server",
                ensemble.connectString(),
                "--stop",
                "true",
                "--start",
                "true",
                ensemble.members().stream().map(Member::config).toList());
    }

    /// Without the lines that announce a condition, which quote its advice.
    static List<String> warnings(Member member, String text) throws IOException {
        return member.logLines().stream()
                .filter(line -> line.contains("WARN") && line.contains(text) && !line.contains(" - Condition "))
                .toList();
    }
}
