package io.quorate.acceptance.secure;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.harness.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Quorate's or ZooKeeper's shell, logged in with one section of a JAAS file.
///
/// @param option a further option of the JVM
record SaslShell(Flavor shell, Path jaas, String section, String option) {

    Command.Outcome whoAmI(String server) {
        List<String> flags = List.of(
                "-Djava.security.auth.login.config=" + jaas,
                "-Dzookeeper.sasl.clientconfig=" + section,
                // ZooKeeper's client rejects DIGEST-MD5 in FIPS mode.
                "-Dzookeeper.fips-mode=false",
                "-Dzookeeper.sasl.client.canonicalize.hostname=false",
                option);
        List<String> all = new ArrayList<>();
        if (shell == Flavor.QUORATE) {
            all.add(Archive.unpackedOnce().resolve("bin/zkCli.sh").toString());
        } else {
            all.add(Archive.JAVA);
            all.addAll(Flavor.JVM_FLAGS);
            all.addAll(List.of(
                    "-Dlogback.configurationFile=logback-apache.xml",
                    "-cp",
                    System.getProperty("java.class.path"),
                    "org.apache.zookeeper.ZooKeeperMain"));
        }
        all.addAll(List.of("-server", server, "whoami"));
        return Flavor.withTestJvmFlags(Command.of(all))
                .with("JDK_JAVA_OPTIONS", String.join(" ", flags))
                .in(jaas.resolveSibling("."))
                .run();
    }
}
