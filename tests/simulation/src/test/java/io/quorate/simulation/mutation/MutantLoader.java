package io.quorate.simulation.mutation;

import io.quorate.simulation.report.Run;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/// Loads its own copy of project classes, some of them mutated. Libraries and the JDK are shared.
final class MutantLoader extends ClassLoader {
    /// Shared too, so that the search can read the results of runs.
    private static final String RESULTS = Run.class.getPackageName() + ".";

    private final Map<String, byte[]> mutated;

    MutantLoader(ClassLoader original, Map<String, byte[]> mutated) {
        super(original);
        this.mutated = mutated;
    }

    static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.quorate.") || name.startsWith(RESULTS)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : define(name);
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        try (InputStream original = getParent().getResourceAsStream(fileOf(name))) {
            byte[] bytes = mutated.containsKey(name) || original == null ? mutated.get(name) : original.readAllBytes();
            if (bytes == null) {
                throw new ClassNotFoundException(name);
            }
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
