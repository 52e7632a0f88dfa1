package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.test.context.event.EventPublishingTestExecutionListener;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;

/// After a Spring test class, the context is closed first, then the ensemble.
final class SpringTestListenerTest {
    /// The ensembles that were still running when their context was closed.
    private static final List<Zk> RUNNING_AT_CONTEXT_CLOSE = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(classes = {WithDefaultListeners.class, WithOwnListeners.class, WithSpringFirst.class})
    void theContextClosesBeforeTheEnsemble(Class<?> tests) {
        RUNNING_AT_CONTEXT_CLOSE.clear();
        var results = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests))
                .configurationParameter("junit.jupiter.conditions.deactivate", "*");
        LauncherFactory.create().execute(request.build(), results);

        assertThat(results.getSummary().getFailures())
                .extracting(failure -> failure.getException().toString())
                .isEmpty();
        assertThat(RUNNING_AT_CONTEXT_CLOSE).hasSize(1);
        assertThatThrownBy(RUNNING_AT_CONTEXT_CLOSE.getFirst()::leader).hasMessage("the ensemble is closed");
    }

    static final class NoBeans {}

    abstract static class Application {
        @Test
        void theContextHasTheConnectString(Zk zk, ApplicationContext context) {
            assertThat(context.getEnvironment().getProperty("quorate.test.connect-string"))
                    .isEqualTo(zk.connectString());
            ((ConfigurableApplicationContext) context)
                    .addApplicationListener((ApplicationListener<ContextClosedEvent>) _ -> {
                        assertThat(zk.leader()).isPositive();
                        RUNNING_AT_CONTEXT_CLOSE.add(zk);
                    });
        }
    }

    /// These classes run only in the nested launch above, which deactivates conditions.
    @EnabledIfSystemProperty(named = "never", matches = "set")
    @ZkTest
    @SpringJUnitConfig(NoBeans.class)
    static final class WithDefaultListeners extends Application {
        @Test
        void springBootGetsTheConnectStringToo(Zk zk) {
            try (var boot = SpringApplication.run(NoBeans.class)) {
                assertThat(boot.getEnvironment().getProperty("spring.cloud.zookeeper.connect-string"))
                        .isEqualTo(zk.connectString());
            }
        }
    }

    @EnabledIfSystemProperty(named = "never", matches = "set")
    @ZkTest
    @SpringJUnitConfig(NoBeans.class)
    @TestExecutionListeners(DependencyInjectionTestExecutionListener.class)
    static final class WithOwnListeners extends Application {}

    /// Spring's `afterAll` runs after that of {@link ZkExtension}, with a listener that needs a context.
    @EnabledIfSystemProperty(named = "never", matches = "set")
    @SpringJUnitConfig(NoBeans.class)
    @ZkTest
    @TestExecutionListeners({DependencyInjectionTestExecutionListener.class, EventPublishingTestExecutionListener.class
    })
    static final class WithSpringFirst extends Application {}
}
