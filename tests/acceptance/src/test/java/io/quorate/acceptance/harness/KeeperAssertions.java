package io.quorate.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// Assertions about calls of ZooKeeper's client.
public final class KeeperAssertions {
    private KeeperAssertions() {}

    public static void assertFails(Code code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        KeeperException.class,
                        failure -> assertThat(failure.code()).isEqualTo(code));
    }
}
