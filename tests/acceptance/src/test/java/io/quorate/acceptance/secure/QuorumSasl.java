package io.quorate.acceptance.secure;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;

/// DIGEST-MD5 passwords for SASL between servers.
public final class QuorumSasl {
    /// Requires SASL for elections and from learners.
    public static final Map<String, String> REQUIRED = Map.of(
            "quorum.auth.enableSasl", "true",
            "quorum.auth.learnerRequireSasl", "true",
            "quorum.auth.serverRequireSasl", "true");

    private static final String JAAS = """
            QuorumServer {
              org.apache.zookeeper.server.auth.DigestLoginModule required user_peer="among peers";
            };
            QuorumLearner {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="peer" password="among peers";
            };
            Stranger {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="peer" password="a guess";
            };
            """;

    private QuorumSasl() {}

    /// Configures servers that have not started yet.
    public static Ensemble configure(Ensemble ensemble) throws IOException {
        for (Member member : ensemble.members()) {
            Jaas.use(Files.writeString(member.directory().resolve("jaas.conf"), JAAS), member);
        }
        return ensemble;
    }
}
