package io.quorate.test;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The ensembles of test classes with a Spring context, which needs its servers before JUnit asks for them. This class
/// loads without Spring.
final class SpringEnsembles {
    private static final Map<AnnotatedElement, Zk> RUNNING = new ConcurrentHashMap<>();

    /// The annotated class of the test that a thread runs: Spring Boot does not tell its listeners.
    private static final ThreadLocal<@Nullable Class<?>> CURRENT = new ThreadLocal<>();

    /// What ends the ensembles of classes that have replaced Spring's default listeners, and with them ours.
    private static final Map<Class<?>, Runnable> ENDINGS = new ConcurrentHashMap<>();

    private SpringEnsembles() {}

    /// The class itself or the one that it is nested in; null if neither has the annotation.
    static @Nullable Class<?> annotated(Class<?> test) {
        if (annotation(test) != null) {
            return test;
        }
        boolean inner = test.isMemberClass() && !Modifier.isStatic(test.getModifiers());
        return inner ? annotated(test.getEnclosingClass()) : null;
    }

    /// Also as a part of another annotation. Without JUnit, which tests of Spring need not use.
    private static @Nullable ZkTest annotation(Class<?> test) {
        ZkTest found = test.getAnnotation(ZkTest.class);
        for (Annotation other : test.getAnnotations()) {
            found = found == null ? other.annotationType().getAnnotation(ZkTest.class) : found;
        }
        return found;
    }

    /// Starts the ensemble if it does not run.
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

    static void endLater(Class<?> annotated, Runnable ending) {
        ENDINGS.put(annotated, ending);
    }

    static void end(Class<?> test) {
        Runnable ending = ENDINGS.remove(test);
        if (ending != null) {
            ending.run();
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
