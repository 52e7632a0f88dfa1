package io.quorate.acceptance.secure;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Kerberos between servers, with one principal for each host.
public final class QuorumKerberos {
    private QuorumKerberos() {}

    /// Configures servers that have different host names, and have not started yet.
    public static void configure(Ensemble ensemble, Kdc kdc) throws IOException {
        for (Member member : ensemble.members()) {
            String section = kdc.section("QuorumServer", "zkquorum/" + member.host());
            Path jaas = Files.writeString(
                    member.directory().resolve("jaas.conf"),
                    section + section.replace("QuorumServer", "QuorumLearner"));
            member.setEnvironment("JDK_JAVA_OPTIONS", "-Djava.security.auth.login.config=" + jaas + " " + kdc.option());
            member.configure("quorum.auth.kerberos.servicePrincipal=zkquorum/_HOST");
            for (var setting : QuorumSasl.REQUIRED.entrySet()) {
                member.configure(setting.getKey() + "=" + setting.getValue());
            }
        }
    }
}
