package io.quorate.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChecklistTest {
    @TempDir
    private Path directory;

    private CommandRun doctor(String settings, String... options) throws IOException {
        Path config = Files.writeString(directory.resolve("zoo.cfg"), "clientPort=0\n" + settings);
        return CommandRun.of(
                new DoctorCommand(),
                Stream.concat(Stream.of(config), Stream.of(options)).toArray());
    }

    @Test
    void theDataDirectoryOfTheSampleIsAProblem() throws IOException {
        CommandRun run = doctor("dataDir=/tmp/zookeeper/" + directory.getFileName());

        assertThat(run.exitCode()).isOne();
        assertThat(run.out())
                .contains("dataDir is in /tmp")
                .containsPattern("open +keep the data out of /tmp")
                .doesNotContain("Nothing is wrong");
    }

    @Test
    void itemsFollowTheConfiguration() throws IOException {
        String data = "dataDir=" + directory + "\n";
        assertThat(doctor(data + "forceSync=no\n").out())
                .containsPattern("open +keep forceSync")
                .containsPattern("open +purge old")
                .containsPattern("open +run three");
        assertThat(doctor(data + "autopurge.purgeInterval=1\ndb.autocreate=false\n", "--json")
                        .out())
                .contains(
                        "{\"item\":\"purge old files automatically\",\"state\":\"done\"}",
                        "once the ensemble runs\",\"state\":\"done\"}",
                        "load the alerts\",\"state\":\"unknown\"}");
    }

    @Test
    void theManualHasAsManyItems() throws IOException {
        String section = Files.readString(Path.of("../../docs/installation.md"))
                .split("\n## Checklist for production", -1)[1]
                .split("\n## ", -1)[0];
        long rows =
                section.lines().filter(line -> line.startsWith("| ")).skip(2).count();

        assertThat(Checklist.of(List.of(), List.of())).hasSize((int) rows);
    }
}
