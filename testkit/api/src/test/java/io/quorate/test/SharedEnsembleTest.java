package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/// If a `@BeforeAll` method has a `Zk` parameter, all tests of the class share that ensemble.
@ZkTest(servers = 3)
final class SharedEnsembleTest {
    private static @Nullable Zk shared;

    @BeforeAll
    static void saveEnsemble(Zk zk) {
        shared = zk;
    }

    @RepeatedTest(2)
    void testsShareTheEnsemble(Zk zk) {
        assertThat(zk).isSameAs(shared);
        assertThat(zk.leader()).isPositive();
    }

    @ZkTest
    void anAnnotatedMethodGetsItsOwnEnsemble(Zk zk) {
        assertThat(zk.connectString()).doesNotContain(",");
    }

    @Nested
    final class Inner {
        @Test
        void nestedTestsShareTheEnsemble(Zk zk) {
            assertThat(zk).isSameAs(shared);
        }
    }

    @Test
    void aFailureNamesItsSeed() {
        var results = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(Failing.class))
                .configurationParameter("junit.jupiter.conditions.deactivate", "*");
        LauncherFactory.create().execute(request.build(), results);

        assertThat(results.getSummary().getFailures().getFirst().getException())
                .hasStackTraceContaining("@ZkTest(seed = 42L)");
    }

    /// Runs only in the nested launch above, which deactivates conditions.
    @EnabledIfSystemProperty(named = "never", matches = "set")
    static final class Failing {
        @ZkTest(seed = 42)
        void fails(Zk zk) {
            zk.lose(0.5);
            throw new AssertionError("on purpose");
        }
    }
}
