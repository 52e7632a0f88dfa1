package io.quorate.runtime.configuration;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;

/// Reports how Apache ZooKeeper reads a zoo.cfg. ZooKeeper keeps many settings in static fields, so each query
/// loads its classes anew after parsing the file, as a real start does.
final class ApacheConfig {
    static final String REFUSED = "refused";

    /// The query and the result when a test only checks that the file is accepted.
    static final String STARTS = "starts";

    private ApacheConfig() {}

    /// @param where a getter of `QuorumPeerConfig`, or `Class#member` for a static method or field
    static String ask(Path file, String where) throws ReflectiveOperationException {
        Properties before = (Properties) System.getProperties().clone();
        try {
            ClassLoader apache = new ReloadingClassLoader();
            Class<?> type = apache.loadClass(QuorumPeerConfig.class.getName());
            Object config = type.getConstructor().newInstance();
            try {
                type.getMethod("parse", String.class).invoke(config, file.toString());
            } catch (InvocationTargetException e) {
                return REFUSED;
            }
            if (where.equals(STARTS)) {
                return STARTS;
            }
            int hash = where.indexOf('#');
            return hash < 0
                    ? String.valueOf(type.getMethod(where).invoke(config))
                    : value(
                            apache.loadClass("org.apache.zookeeper." + where.substring(0, hash)),
                            where.substring(hash + 1));
        } finally {
            System.setProperties(before);
        }
    }

    private static String value(Class<?> type, String name) throws ReflectiveOperationException {
        for (Method method : type.getDeclaredMethods()) {
            if (method.getName().equals(name) && method.getParameterCount() == 0) {
                method.setAccessible(true);
                return String.valueOf(method.invoke(null));
            }
        }
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return String.valueOf(field.get(null));
    }

    /// Reloads ZooKeeper's classes, and delegates all others.
    private static final class ReloadingClassLoader extends ClassLoader {
        ReloadingClassLoader() {
            super(ApacheConfig.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.apache.zookeeper.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? define(name) : loaded;
            }
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] code = in.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
