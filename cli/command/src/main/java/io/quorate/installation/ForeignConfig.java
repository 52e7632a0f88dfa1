package io.quorate.installation;

import io.quorate.runtime.configuration.CheckedConfig;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    private static final String KRB5_FILE = "java.security.krb5.conf";

    public ServerConfig config() {
        return checked.config();
    }

    /// @param flags the system properties of the server
    public static synchronized ForeignConfig read(Path file, Properties flags) throws InvalidConfigException {
        adoptKerberosSettings(flags);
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

    /// Java reads them once for the whole process, so the first ones stay.
    private static void adoptKerberosSettings(Properties flags) {
        for (String key : List.of(KRB5_FILE, "java.security.krb5.realm", "java.security.krb5.kdc")) {
            String value = flags.getProperty(key);
            if (value != null
                    && System.getProperty(key) == null
                    && (!key.equals(KRB5_FILE) || Files.isReadable(Path.of(value)))) {
                System.setProperty(key, value);
            }
        }
    }

    /// Work that needs a JAAS configuration.
    public interface JaasAction<T, E extends Exception> {
        T run() throws E;
    }

    /// Runs `action` with the JAAS file that the server's `flags` name, or else with that of this process.
    public static synchronized <T, E extends Exception> T withJaasOf(Properties flags, JaasAction<T, E> action)
            throws E {
        String jaas = flags.getProperty(JAAS, "");
        return !jaas.isEmpty() && Files.isReadable(Path.of(jaas)) ? with(jaas, null, action) : action.run();
    }

    /// @param sections null for those of the file `jaas`
    private static CheckedConfig read(Path file, Properties flags, String jaas, @Nullable Configuration sections)
            throws InvalidConfigException {
        return with(jaas, sections, () -> CheckedConfig.read(file, flags));
    }

    private static <T, E extends Exception> T with(
            String jaas, @Nullable Configuration sections, JaasAction<T, E> action) throws E {
        String own = System.setProperty(JAAS, jaas);
        Configuration.setConfiguration(sections);
        try {
            return action.run();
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
