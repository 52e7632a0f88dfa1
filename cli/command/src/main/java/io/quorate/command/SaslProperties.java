package io.quorate.command;

import io.quorate.client.Sasl;
import io.quorate.sasl.Login;
import io.quorate.sasl.LoginFailure;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// SASL settings from `zookeeper.sasl.*` and the client section of the JAAS configuration.
final class SaslProperties {
    private static final String SECTION = "zookeeper.sasl.clientconfig";
    private static final String DEFAULT_SECTION = "Client";

    private SaslProperties() {}

    /// Null if SASL is disabled, or there is no JAAS file for clients.
    static @Nullable Sasl read(Properties properties) throws LoginFailure {
        String section = text(properties, SECTION, DEFAULT_SECTION);
        if (!PropertyFlag.read(properties, "zookeeper.sasl.client", true)
                || !(properties.containsKey(SECTION)
                        || Login.mechanismOf(section) != null
                        || namesClientFile(properties))) {
            return null;
        }
        String principal = text(properties, "zookeeper.server.principal", "");
        return new Sasl(
                Login.of(section, Login.Renewal.USUAL, ignored -> {}),
                principal.isEmpty() ? null : principal,
                text(properties, "zookeeper.sasl.client.username", "zookeeper"),
                Boolean.parseBoolean(text(properties, "zookeeper.sasl.client.canonicalize.hostname", "true")));
    }

    /// Commands often get the server's file through `JVMFLAGS`. Any other file is meant for a login.
    private static boolean namesClientFile(Properties properties) throws LoginFailure {
        for (String section :
                List.of(text(properties, "zookeeper.sasl.serverconfig", "Server"), "QuorumServer", "QuorumLearner")) {
            if (Login.mechanismOf(section) != null) {
                return false;
            }
        }
        return !text(properties, "java.security.auth.login.config", "").isEmpty();
    }

    /// A properties file keeps the blanks at the end of a line.
    private static String text(Properties properties, String key, String defaultValue) {
        return properties.getProperty(key, defaultValue).strip();
    }
}
