package io.quorate.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/// The compiler of the test's JDK.
public final class Javac {
    private Javac() {}

    /// Fails if the sources do not compile.
    public static void compile(Object... arguments) {
        String[] words = Stream.concat(Stream.of("-proc:none", "-nowarn"), Stream.of(arguments))
                .map(Object::toString)
                .toArray(String[]::new);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, words))
                .as("exit code of javac %s", List.of(words))
                .isZero();
    }
}
