package io.quorate.test;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestExecutionListener;

/// Gives the application context of a class with {@link ZkTest} its connect string, and closes the context before the
/// ensemble. Spring finds it by `spring.factories`.
final class SpringTestListener implements TestExecutionListener, ContextCustomizerFactory, Ordered {
    /// Before any listener that loads the context.
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeTestClass(TestContext test) {
        SpringEnsembles.enter(test.getTestClass());
    }

    @Override
    public void prepareTestInstance(TestContext test) {
        SpringEnsembles.enter(test.getTestClass());
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        SpringEnsembles.enter(test.getTestClass());
    }

    @Override
    public void afterTestClass(TestContext test) {
        SpringEnsembles.leave();
        close(test);
    }

    private static void close(TestContext test) {
        try (Zk zk = SpringEnsembles.remove(test.getTestClass())) {
            if (zk != null) {
                // Beans unregister themselves when they are closed, and would wait for their timeouts.
                zk.heal();
                test.markApplicationContextDirty(null);
            }
        }
    }

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> test, List<ContextConfigurationAttributes> attributes) {
        Class<?> annotated = SpringEnsembles.annotated(test);
        return annotated == null ? null : new Customizer(annotated);
    }

    /// Part of the key by which Spring caches contexts: no other class gets one with these servers.
    private static final class Customizer implements ContextCustomizer {
        private final Class<?> annotated;

        Customizer(Class<?> annotated) {
            this.annotated = annotated;
        }

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            // The listener would have started it.
            if (SpringEnsembles.running(annotated) == null) {
                SpringEnsembles.endLater(annotated, () -> close(new TestContextManager(annotated).getTestContext()));
            }
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("quorate-test", SpringEnsembles.properties(annotated)));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Customizer && ((Customizer) other).annotated.equals(annotated);
        }

        @Override
        public int hashCode() {
            return annotated.hashCode();
        }
    }
}
