package io.quorate.test.server;

import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/// The system properties, JAAS file and Kerberos configuration of one ensemble in the {@link SharedProcess}.
///
/// Java has only one of each per process. Servers read them when they start, which happens only during a command. So
/// each command installs the settings of its ensemble, and commands that need different settings take turns.
/// Kerberos also reads its configuration when a client logs in, and then finds the one that was installed last.
final class JvmSettings {
    private static final String JAAS_FILE = "java.security.auth.login.config";

    /// A command holds the read lock, or the write lock if it has to install its settings.
    private static final ReentrantReadWriteLock LOCK = new ReentrantReadWriteLock(true);

    /// Guarded by `LOCK`.
    private static JvmSettings installed = new JvmSettings(Map.of());

    private final Map<String, String> properties;

    /// The JAAS file as it was when the ensemble started. Guarded by `LOCK`.
    private @Nullable Configuration jaas;

    JvmSettings(Map<String, String> properties) {
        this.properties = Map.copyOf(properties);
    }

    /// Runs a command with these settings installed.
    <T> T call(Supplier<T> command) {
        LOCK.readLock().lock();
        try {
            if (isInstalled()) {
                return command.get();
            }
        } finally {
            LOCK.readLock().unlock();
        }
        LOCK.writeLock().lock();
        try {
            install(this);
            return command.get();
        } finally {
            LOCK.writeLock().unlock();
        }
    }

    /// Equal properties are not enough with a JAAS file, as a test may have rewritten it.
    private boolean isInstalled() {
        return equals(installed) || (!properties.containsKey(JAAS_FILE) && properties.equals(installed.properties));
    }

    private static void install(JvmSettings next) {
        installed.properties.keySet().forEach(System::clearProperty);
        next.properties.forEach(System::setProperty);
        installed = next;
        if (next.properties.containsKey(JAAS_FILE)) {
            next.installJaas();
            reloadKerberosConfiguration();
        }
    }

    private void installJaas() {
        // Null makes Java read the file.
        Configuration.setConfiguration(jaas);
        try {
            jaas = Configuration.getConfiguration();
        } catch (SecurityException ignored) {
            // The server reads the file again, and reports the error.
        }
    }

    /// Java caches `krb5.conf`, and only a login can reload it through a public API.
    private static void reloadKerberosConfiguration() {
        try {
            Class.forName("sun.security.krb5.Config").getMethod("refresh").invoke(null);
        } catch (InvocationTargetException e) {
            ServerConfigs.warn("The Kerberos configuration cannot be read: " + e.getCause());
        } catch (ReflectiveOperationException e) {
            ServerConfigs.warn("This Java cannot reload krb5.conf, so all ensembles use the first one: " + e);
        }
    }
}
