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
    private static final Namespace OWN = Namespace.create(ZkExtension.class);

    static Zk start(ZkTest wanted) {
        ZkBuilder builder = Zk.builder().servers(wanted.servers());
        for (String line : wanted.settings()) {
            builder.add("--set", line);
        }
        return (wanted.seed() == 0 ? builder : builder.seed(wanted.seed())).start();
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
                test.getStore(OWN).put(annotated, zk);
            }
            return zk;
        }
    }

    /// A JUnit store lookup also searches the stores of the enclosing classes.
    private static @Nullable Zk running(ExtensionContext test) {
        AnnotatedElement annotated = annotated(test);
        Zk ofSpring = SpringEnsembles.running(annotated);
        return ofSpring == null ? test.getStore(OWN).get(annotated, Zk.class) : ofSpring;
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
        SpringEnsembles.end(test.getRequiredTestClass());
    }

    private static void closeOwn(ExtensionContext test) {
        Zk zk = test.getStore(OWN).remove(annotated(test), Zk.class);
        if (zk != null) {
            zk.close();
        }
    }

    private static void addSeed(Zk zk, Throwable failure) {
        try {
            long seed = zk.seed();
            if (seed != 0) {
                failure.addSuppressed(new Seed(seed));
            }
        } catch (IllegalStateException e) {
            failure.addSuppressed(e);
        }
    }

    /// Attached to a test failure as a suppressed exception, so that every report shows the seed.
    private static final class Seed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Seed(long seed) {
            super(
                    "this test ran with random faults; to repeat them, use @ZkTest(seed = " + seed + "L)",
                    null,
                    false,
                    false);
        }
    }
}
