package io.quorate.acceptance.secure;

import io.quorate.acceptance.harness.Member;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/// Gives each server its own JAAS file. The JDK reads the file once for the whole JVM. This configuration reads it at
/// each lookup, so that an embedded server gets the file of its own system properties.
public final class Jaas extends Configuration {
    public static final Map<String, String> PROVIDER =
            Map.of("authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");

    /// A file with the users of a server, and a section for each client.
    public static final String USERS = """
            Server {
              org.apache.zookeeper.server.auth.DigestLoginModule required
              user_alice="wonder" user_bob="builder" user_root="tree";
            };
            Alice {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="alice" password="wonder";
            };
            Bob {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="bob" password="builder";
            };
            Root {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="root" password="tree";
            };
            Mallory {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="alice" password="guess";
            };
            """;

    private static final String FILE = "java.security.auth.login.config";

    static {
        setConfiguration(new Jaas());
    }

    private Jaas() {}

    /// Takes effect at the next start of `member`.
    public static void use(Path file, Member member) {
        member.setProperty(FILE, file.toString());
        // ZooKeeper rejects DIGEST-MD5 in FIPS mode, which is its default.
        member.setProperty("zookeeper.fips-mode", "false");
    }

    /// Applies to the clients in the test's JVM, until the result is closed.
    public static AutoCloseable useForClients(Path file) {
        System.setProperty(FILE, file.toString());
        return () -> System.clearProperty(FILE);
    }

    /// Lets ZooKeeper's client log in with a section.
    public static ZKClientConfig login(String section, ZKClientConfig config) {
        config.setProperty("zookeeper.sasl.clientconfig", section);
        config.setProperty("zookeeper.fips-mode", "false");
        return config;
    }

    @Override
    public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String section) {
        String file = System.getProperty(FILE);
        try {
            return file == null
                    ? null
                    : getInstance(
                                    "JavaLoginConfig",
                                    new URIParameter(Path.of(file).toUri()))
                            .getAppConfigurationEntry(section);
        } catch (NoSuchAlgorithmException e) {
            throw new SecurityException("cannot read " + file, e);
        }
    }
}
