package io.quorate.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The events and effects of one server, as {@link ScenarioFile}s in `src/test/resources/transcripts`.
///
/// `-Dtranscripts.write=true` rewrites the expected output. Read the diff afterwards: the comments must still be true.
final class TranscriptsTest {
    static List<Path> files() throws IOException {
        return ScenarioFile.in("transcripts");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void eventsHaveTheExpectedEffects(Path file) throws IOException {
        ScenarioFile.check(file, "transcripts.write");
    }
}
