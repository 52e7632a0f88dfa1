package io.quorate.runtime.configuration;

import io.quorate.auth.Scheme;
import io.quorate.auth.Schemes;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Loads custom authentication schemes from the class path.
final class SchemeLoader {
    private static final String APACHE = "org.apache.zookeeper.server.auth.";
    private static final String EXPECTED = "a public class that implements " + Scheme.class.getName()
            + " and has a public constructor without arguments";

    private SchemeLoader() {}

    /// @param key the key that names the class, for error messages
    /// @param others the schemes whose names are taken
    static Scheme load(String key, String name, List<Scheme> others) throws InvalidConfigException {
        if (name.startsWith(APACHE)) {
            throw InvalidConfigException.badValue(
                    key, name, "one of ZooKeeper's schemes ip, digest, sasl, x509 and ensemble, or " + EXPECTED);
        }
        try {
            Object instance = Class.forName(name).getConstructor().newInstance();
            if (!(instance instanceof Scheme scheme)) {
                throw implementsZooKeeperProvider(instance.getClass())
                        ? zooKeeperProviderError(key, name)
                        : invalidSchemeError(key, name, "");
            }
            String word = scheme.word();
            boolean isTaken = others.stream().anyMatch(other -> other.word().equals(word));
            if (word.isBlank() || Schemes.RESERVED.contains(word) || isTaken) {
                throw InvalidConfigException.badValue(key, name, "a unique scheme name instead of \"" + word + "\"");
            }
            return scheme;
        } catch (ClassNotFoundException e) {
            throw InvalidConfigException.badValue(
                    key, name, "a class on the class path: put its jar into lib/, or name it in CLASSPATH");
        } catch (LinkageError e) {
            // Without ZooKeeper's jars on the class path, a class that implements its interface cannot be linked.
            String missing = String.valueOf(e.getMessage());
            throw missing.replace('/', '.').contains(APACHE)
                    ? zooKeeperProviderError(key, name)
                    : invalidSchemeError(key, name, "; it cannot be loaded: " + e);
        } catch (InvocationTargetException e) {
            throw invalidSchemeError(key, name, "; its constructor failed: " + e.getCause());
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw invalidSchemeError(key, name, "; it cannot be instantiated: " + e);
        }
    }

    private static boolean implementsZooKeeperProvider(Class<?> type) {
        for (@Nullable Class<?> at = type; at != null; at = at.getSuperclass()) {
            for (Class<?> implemented : at.getInterfaces()) {
                if (implemented.getName().startsWith(APACHE) || implementsZooKeeperProvider(implemented)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static InvalidConfigException zooKeeperProviderError(String key, String name) {
        return new InvalidConfigException(key + "=" + name + " implements Apache ZooKeeper's AuthenticationProvider,"
                + " which needs ZooKeeper's server classes: expected " + EXPECTED);
    }

    private static InvalidConfigException invalidSchemeError(String key, String name, String detail) {
        return InvalidConfigException.badValue(key, name, EXPECTED + detail);
    }
}
