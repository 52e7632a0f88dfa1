package io.quorate.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Marks a JUnit test that gets its own ensemble as a parameter of type {@link Zk}. `@BeforeEach` and
/// `@AfterEach` methods get the same ensemble.
///
/// On a class, the annotation applies to all of its tests, including parameterized and repeated ones. The tests
/// share one ensemble if a `@BeforeAll` method or the constructor has a {@link Zk} parameter. The tests of a
/// Spring test class also share one, and `spring.cloud.zookeeper.connect-string` is set to its address.
@Test
@Inherited
@ExtendWith(ZkExtension.class)
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface ZkTest {
    /// The number of servers, from 1 to 7.
    int servers() default 1;

    /// The seed of the random faults. A test that fails with random faults reports its seed. 0, the default,
    /// selects a new seed for each run.
    long seed() default 0;

    /// Settings in `zoo.cfg` syntax, such as `"tickTime=500"`.
    String[] settings() default {};

    /// Whether clients stay connected when the leader changes, as with Quorate's servers in production. By default,
    /// every election disconnects all clients, as in ZooKeeper.
    boolean keepConnections() default false;
}
