package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;

/// Uses the annotation on a class and on one of its methods.
@ZkTest
final class ZkExtensionTest {
    private static @Nullable Zk previous;

    private @Nullable Zk current;

    @BeforeEach
    void saveEnsemble(Zk zk) {
        current = zk;
    }

    @AfterEach
    void ensembleIsStillRunning(Zk zk) {
        assertThat(zk).isSameAs(current);
        assertThat(zk.leader()).isPositive();
        previous = zk;
    }

    @AfterAll
    static void ensembleIsClosedAfterTheTest() {
        assertThatThrownBy(Objects.requireNonNull(previous)::leader).hasMessage("the ensemble is closed");
    }

    @RepeatedTest(2)
    void eachTestHasAnEnsembleOfItsOwn(Zk zk) {
        assertThat(zk).isSameAs(current).isNotSameAs(previous);
        assertThat(zk.connectString()).doesNotContain(",");
    }

    @ZkTest(servers = 3)
    void aMethodAnnotationOverridesTheClassAnnotation(Zk zk) {
        assertThat(zk.connectString().split(",")).hasSize(3);
    }
}
