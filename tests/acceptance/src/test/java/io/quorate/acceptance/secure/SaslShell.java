package io.quorate.acceptance.secure;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.harness.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Quorate's or ZooKeeper's shell, logged in with one section of a JAAS file.
///
/// @param options further options of the JVM
record SaslShell(Flavor shell, Path jaas, String section, List<String> options) {
    static SaslShell of(Flavor shell, Path jaas, String section) {
        return new SaslShell(shell, jaas, section, List.of());
    }

    SaslShell with(String... more) {
        return new SaslShell(shell, jaas, section, List.of(more));
    }

    Command.Outcome run(String server, String... words) {
        List<String> flags = new ArrayList<>(List.of(
                "-Djava.security.auth.login.config=" + jaas,
                "-Dzookeeper.sasl.clientconfig=" + section,
                // ZooKeeper's client rejects DIGEST-MD5 in FIPS mode.
                "-Dzookeeper.fips-mode=false",
                "-Dzookeeper.sasl.client.canonicalize.hostname=false"));
        flags.addAll(options);
        List<String> all = new ArrayList<>();
        if (shell == Flavor.QUORATE) {
            all.add(Archive.unpackedOnce().resolve("bin/zkCli.sh").toString());
        } else {
            all.addAll(List.of(
                    Archive.JAVA,
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-Dlogback.configurationFile=logback-apache.xml",
                    "-cp",
                    System.getProperty("java.class.path"),
                    "org.apache.zookeeper.ZooKeeperMain"));
        }
        all.addAll(List.of("-server", server));
        all.addAll(List.of(words));
        return Flavor.withTestJvmFlags(Command.of(all))
                .with("JDK_JAVA_OPTIONS", String.join(" ", flags))
                .in(jaas.resolveSibling("."))
                .run();
    }

    @Override
    public String toString() {
        return section + " at " + shell.title() + "'s shell";
    }
}
