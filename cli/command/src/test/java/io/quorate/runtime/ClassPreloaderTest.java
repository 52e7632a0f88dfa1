package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClassPreloaderTest {

    private static boolean wasInitialized;

    static final class Unused {
        static {
            wasInitialized = true;
        }

        private Unused() {}
    }

    @Test
    void nearlyAllListedClassesExist() {
        List<String> names = ClassPreloader.classNames();

        assertThat(names).contains(Server.class.getName());
        assertThat(names.stream().filter(name -> !ClassPreloader.load(name)))
                .as("classes that are gone: run dist/list-start-classes")
                .hasSizeLessThan(names.size() / 20);
    }

    @Test
    void runsNoInitializer() {
        assertThat(ClassPreloader.load(Unused.class.getName())).isTrue();
        assertThat(wasInitialized).isFalse();
    }

    @Test
    void skipsAMissingClass() {
        assertThat(ClassPreloader.load("io.quorate.Gone")).isFalse();
    }
}
