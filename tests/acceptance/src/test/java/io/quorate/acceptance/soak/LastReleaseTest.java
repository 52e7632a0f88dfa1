package io.quorate.acceptance.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LastReleaseTest {
    @Test
    void eachRecordedReleaseHasItsCommit() throws IOException {
        List<String> versions;
        try (Stream<Path> folders = Files.list(LastRelease.RELEASED)) {
            versions = folders.map(folder -> folder.getFileName().toString())
                    .filter(name -> name.matches("[0-9.]+"))
                    .toList();
        }

        assertThat(Files.readAllLines(LastRelease.RELEASED.resolve("commits")))
                .as("the lines `VERSION COMMIT` in src/released/commits, the newest last")
                .allMatch(line -> line.matches("[0-9.]+ \\p{XDigit}{40}"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .containsExactlyInAnyOrderElementsOf(versions);
    }
}
