package io.quorate.test;

import java.lang.reflect.AnnotatedElement;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/// Starts an ensemble when a {@link Zk} parameter is first resolved. Closes it after the test, or after the
/// class if the parameter was resolved at class level.
final class ZkExtension implements ParameterResolver, AfterEachCallback, AfterAllCallback {
    private static final Namespace NAMESPACE = Namespace.create(ZkExtension.class);

    static Zk start(ZkTest annotation) {
        ZkBuilder builder = Zk.builder().servers(annotation.servers());
        for (String line : annotation.settings()) {
            builder.add("--set", line);
        }
        if (annotation.keepConnections()) {
            builder.keepConnections();
        }
        return (annotation.seed() == 0 ? builder : builder.seed(annotation.seed())).start();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
        return parameter.getParameter().getType() == Zk.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
        // Constructors of parallel tests are resolved with the same context.
        synchronized (test) {
            Zk zk = running(test);
            if (zk == null) {
                AnnotatedElement annotated = annotated(test);
                zk = start(AnnotationSupport.findAnnotation(annotated, ZkTest.class)
                        .orElseThrow());
                test.getStore(NAMESPACE).put(annotated, zk);
            }
            return zk;
        }
    }

    /// A JUnit store lookup also searches the stores of the enclosing classes.
    private static @Nullable Zk running(ExtensionContext test) {
        AnnotatedElement annotated = annotated(test);
        Zk springEnsemble = SpringEnsembles.running(annotated);
        return springEnsemble == null ? test.getStore(NAMESPACE).get(annotated, Zk.class) : springEnsemble;
    }

    /// Returns the innermost method or class that has {@link ZkTest}.
    private static AnnotatedElement annotated(ExtensionContext test) {
        return test.getElement()
                .or(test::getTestMethod)
                .filter(element -> AnnotationSupport.isAnnotated(element, ZkTest.class))
                .orElseGet(() -> annotated(test.getParent().orElseThrow()));
    }

    @Override
    public void afterEach(ExtensionContext test) {
        Zk zk = running(test);
        if (zk != null) {
            test.getExecutionException().ifPresent(failure -> addSeed(zk, failure));
        }
        closeOwn(test);
    }

    @Override
    public void afterAll(ExtensionContext test) {
        closeOwn(test);
        SpringEnsembles.runCleanup(test.getRequiredTestClass());
    }

    private static void closeOwn(ExtensionContext test) {
        Zk zk = test.getStore(NAMESPACE).remove(annotated(test), Zk.class);
        if (zk != null) {
            zk.close();
        }
    }

    private static void addSeed(Zk zk, Throwable failure) {
        try {
            long seed = zk.seed();
            if (seed != 0) {
                failure.addSuppressed(new SeedNote(seed));
            }
        } catch (IllegalStateException e) {
            failure.addSuppressed(e);
        }
    }

    /// Attached to a test failure as a suppressed exception, so that every report shows the seed.
    private static final class SeedNote extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SeedNote(long seed) {
            super(
                    "this test ran with random faults; to repeat them, use @ZkTest(seed = " + seed + "L)",
                    null,
                    false,
                    false);
        }
    }
}
