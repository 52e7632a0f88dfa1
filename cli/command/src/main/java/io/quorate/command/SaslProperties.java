package io.quorate.command;

import io.quorate.client.Sasl;
import io.quorate.sasl.Login;
import io.quorate.sasl.LoginFailure;
import java.io.IOException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// SASL settings from `zookeeper.sasl.*` and the client section of the JAAS configuration.
final class SaslProperties {
    private static final String SECTION = "zookeeper.sasl.clientconfig";
    private static final String DEFAULT_SECTION = "Client";

    private SaslProperties() {}

    /// Null if there is no such section, or SASL is disabled.
    ///
    /// @throws IOException if the login fails
    static @Nullable Sasl read(Properties properties) throws IOException {
        String section = properties.getProperty(SECTION, DEFAULT_SECTION);
        try {
            boolean wanted = Boolean.parseBoolean(properties.getProperty("zookeeper.sasl.client", "true"));
            if (!wanted || !(properties.containsKey(SECTION) || Login.mechanismOf(section) != null)) {
                return null;
            }
            String principal = properties.getProperty("zookeeper.server.principal");
            return new Sasl(
                    Login.of(section, Login.Renewal.USUAL, ignored -> {}),
                    principal,
                    properties.getProperty("zookeeper.sasl.client.username", "zookeeper"),
                    Boolean.parseBoolean(
                            properties.getProperty("zookeeper.sasl.client.canonicalize.hostname", "true")));
        } catch (LoginFailure e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
