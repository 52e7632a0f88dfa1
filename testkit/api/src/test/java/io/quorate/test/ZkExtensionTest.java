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
    private static @Nullable Zk former;

    private @Nullable Zk own;

    @BeforeEach
    void takeIt(Zk zk) {
        own = zk;
    }

    @AfterEach
    void itStillRuns(Zk zk) {
        assertThat(zk).isSameAs(own);
        assertThat(zk.leader()).isPositive();
        former = zk;
    }

    @AfterAll
    static void itIsClosedAfterTheTest() {
        assertThatThrownBy(Objects.requireNonNull(former)::leader).hasMessage("the ensemble is closed");
    }

    @RepeatedTest(2)
    void eachTestHasAnEnsembleOfItsOwn(Zk zk) {
        assertThat(zk).isSameAs(own).isNotSameAs(former);
        assertThat(zk.connectString()).doesNotContain(",");
    }

    @ZkTest(servers = 3)
    void aMethodKnowsBetterThanItsClass(Zk zk) {
        assertThat(zk.connectString().split(",")).hasSize(3);
    }
}
