package io.quorate.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A test of JUnit with an ensemble of its own, which its parameter of type {@link Zk} gets. Methods with `@BeforeEach`
/// and `@AfterEach` get the same one.
///
/// On a class, it is for all tests in it, also for those that are no plain `@Test`. They share one ensemble if
/// a method with `@BeforeAll` or the constructor has such a parameter, and in tests of Spring, where it sets
/// `spring.cloud.zookeeper.connect-string`.
@Test
@Inherited
@ExtendWith(ZkExtension.class)
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface ZkTest {
    /// How many servers, from 1 to 7.
    int servers() default 1;

    /// What random faults are made from. A test that fails with such faults says which it had. 0 for another one each
    /// time.
    long seed() default 0;

    /// Lines of `zoo.cfg`, such as `"tickTime=500"`.
    String[] settings() default {};
}
