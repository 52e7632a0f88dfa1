package io.quorate.installation;

import io.quorate.runtime.configuration.CheckedConfig;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/// The configuration of a server, read by another process. SASL settings are valid only with the server's JAAS
/// configuration, and Java has one for a whole process, so that of this process is replaced while the file is read.
///
/// @param jaasAssumed whether it is valid only with a JAAS configuration that could not be found
public record ForeignConfig(CheckedConfig checked, boolean jaasAssumed) {
    /// A finding for `jaasAssumed`, and its remedy.
    public static final String JAAS_UNCHECKED = "It needs a JAAS configuration, which was not checked.";

    public static final String JAAS_REMEDY = "To have it checked, name it in java.env beside this file:"
            + " SERVER_JVMFLAGS=-Djava.security.auth.login.config=FILE.";

    private static final String JAAS = "java.security.auth.login.config";

    public ServerConfig config() {
        return checked.config();
    }

    /// @param flags the system properties of the server
    public static synchronized ForeignConfig read(Path file, Properties flags) throws InvalidConfigException {
        String jaas = flags.getProperty(JAAS, "");
        if (!jaas.isEmpty() && Files.isReadable(Path.of(jaas))) {
            return new ForeignConfig(read(file, flags, jaas, null), false);
        }
        try {
            return new ForeignConfig(CheckedConfig.read(file, flags), false);
        } catch (InvalidConfigException ignored) {
            // If the configuration has another error, this call throws it.
            return new ForeignConfig(read(file, flags, jaas, new EverySection()), true);
        }
    }

    /// @param sections null for those of the file `jaas`
    private static CheckedConfig read(Path file, Properties flags, String jaas, @Nullable Configuration sections)
            throws InvalidConfigException {
        String own = System.setProperty(JAAS, jaas);
        Configuration.setConfiguration(sections);
        try {
            return CheckedConfig.read(file, flags);
        } finally {
            if (own == null) {
                System.clearProperty(JAAS);
            } else {
                System.setProperty(JAAS, own);
            }
            // Java reads it again when it is needed.
            Configuration.setConfiguration(null);
        }
    }

    /// A JAAS section with Kerberos, which is compatible with all other settings.
    private static final class EverySection extends Configuration {
        @Override
        public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
            return new AppConfigurationEntry[] {
                new AppConfigurationEntry(
                        "com.sun.security.auth.module.Krb5LoginModule", LoginModuleControlFlag.REQUIRED, Map.of())
            };
        }
    }
}
