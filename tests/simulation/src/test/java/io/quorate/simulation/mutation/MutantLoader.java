package io.quorate.simulation.mutation;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;

/// Loads its own copy of project classes, some of them mutated. Libraries and the JDK are shared.
final class MutantLoader extends ClassLoader {
    static final List<String> PROJECT = List.of("io.quorate.");

    /// The servers are shared too, and so stay compiled from one mutant to the next.
    static final List<String> RECIPES =
            List.of("io.quorate.recipe.", "io.quorate.simulation.recipe.", SeedRun.class.getName());

    private final List<String> prefixes;
    private final Map<String, byte[]> mutated;

    /// @param prefixes of the names of the classes to copy
    MutantLoader(ClassLoader original, List<String> prefixes, Map<String, byte[]> mutated) {
        super(original);
        this.prefixes = prefixes;
        this.mutated = mutated;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (prefixes.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : define(name);
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        try (InputStream original = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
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
