package io.quorate.command;

import io.quorate.client.Sasl;
import io.quorate.sasl.Login;
import io.quorate.sasl.LoginFailure;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// SASL settings from `zookeeper.sasl.*` and the client section of the JAAS configuration.
final class SaslProperties {
    private static final String SECTION = "zookeeper.sasl.clientconfig";
    private static final String DEFAULT_SECTION = "Client";

    private SaslProperties() {}

    /// Null if there is no such section, or SASL is disabled.
    static @Nullable Sasl read(Properties properties) throws LoginFailure {
        String section = properties.getProperty(SECTION, DEFAULT_SECTION);
        boolean wanted = Boolean.parseBoolean(properties.getProperty("zookeeper.sasl.client", "true"));
        if (!wanted || !(properties.containsKey(SECTION) || Login.mechanismOf(section) != null)) {
            return null;
        }
        return new Sasl(
                Login.of(section, Login.Renewal.USUAL, ignored -> {}),
                properties.getProperty("zookeeper.server.principal"),
                properties.getProperty("zookeeper.sasl.client.username", "zookeeper"),
                Boolean.parseBoolean(properties.getProperty("zookeeper.sasl.client.canonicalize.hostname", "true")));
    }
}
