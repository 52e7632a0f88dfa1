package io.quorate.acceptance.secure;

import io.quorate.acceptance.harness.Member;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/// Gives each server its own JAAS file. The JDK reads the file once for the whole JVM. This configuration reads it at
/// each lookup, so that an embedded server gets the file of its own system properties.
public final class Jaas extends Configuration {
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
