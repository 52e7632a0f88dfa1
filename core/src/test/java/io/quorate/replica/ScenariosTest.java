package io.quorate.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The messages of a whole ensemble, as {@link ScenarioFile}s in `src/test/resources/scenarios`.
///
/// `-Dscenarios.write=true` rewrites the expected output. Read the diff afterwards: the comments must still be true.
final class ScenariosTest {
    static List<Path> files() throws IOException {
        return ScenarioFile.in("scenarios");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void serversSendTheExpectedMessages(Path file) throws IOException {
        ScenarioFile.check(file, "scenarios.write");
    }
}
