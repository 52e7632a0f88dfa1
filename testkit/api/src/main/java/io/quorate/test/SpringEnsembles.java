package io.quorate.test;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Holds the ensembles of Spring test classes. A Spring context needs its servers before JUnit resolves any
/// parameter. This class does not depend on Spring.
final class SpringEnsembles {
    private static final Map<AnnotatedElement, Zk> RUNNING = new ConcurrentHashMap<>();

    /// The annotated class of the test that this thread runs. Spring Boot does not pass it to its listeners.
    private static final ThreadLocal<@Nullable Class<?>> CURRENT = new ThreadLocal<>();

    /// Cleanup actions for test classes that replace Spring's default listeners, and so lack
    /// {@link SpringTestListener}.
    private static final Map<Class<?>, Runnable> CLEANUPS = new ConcurrentHashMap<>();

    private SpringEnsembles() {}

    /// Returns the class that has {@link ZkTest}: the test class or an enclosing class. Null if there is none.
    static @Nullable Class<?> annotated(Class<?> test) {
        if (annotation(test) != null) {
            return test;
        }
        boolean inner = test.isMemberClass() && !Modifier.isStatic(test.getModifiers());
        return inner ? annotated(test.getEnclosingClass()) : null;
    }

    /// Also finds {@link ZkTest} as a meta-annotation. Does not use JUnit, as Spring tests may run without it.
    private static @Nullable ZkTest annotation(Class<?> test) {
        ZkTest found = test.getAnnotation(ZkTest.class);
        for (Annotation other : test.getAnnotations()) {
            found = found == null ? other.annotationType().getAnnotation(ZkTest.class) : found;
        }
        return found;
    }

    /// Returns the Spring properties with the connect string. Starts the ensemble if necessary.
    static Map<String, Object> properties(Class<?> annotated) {
        Zk zk = RUNNING.computeIfAbsent(
                annotated, ignored -> ZkExtension.start(Objects.requireNonNull(annotation(annotated))));
        return Map.of(
                "spring.cloud.zookeeper.connect-string",
                zk.connectString(),
                "quorate.test.connect-string",
                zk.connectString());
    }

    static @Nullable Zk running(AnnotatedElement annotated) {
        return RUNNING.get(annotated);
    }

    static @Nullable Zk remove(Class<?> annotated) {
        return RUNNING.remove(annotated);
    }

    static void registerCleanup(Class<?> annotated, Runnable cleanup) {
        CLEANUPS.put(annotated, cleanup);
    }

    static void runCleanup(Class<?> test) {
        Runnable cleanup = CLEANUPS.remove(test);
        if (cleanup != null) {
            cleanup.run();
        }
    }

    static void enter(Class<?> test) {
        Class<?> annotated = annotated(test);
        CURRENT.set(annotated);
        if (annotated != null) {
            properties(annotated);
        }
    }

    static void leave() {
        CURRENT.remove();
    }

    static @Nullable Class<?> current() {
        return CURRENT.get();
    }
}
