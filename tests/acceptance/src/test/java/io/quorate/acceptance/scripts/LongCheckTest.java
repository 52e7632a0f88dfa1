package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Which results of `./check long` an edit outdates, in a small repository.
final class LongCheckTest extends OnTestbed {
    private static final String FINGERPRINTS = """
            root=$PWD && . "$0" && cd repository && git init -q &&
            for part in manual other; do echo "$part $(fingerprint $part code)"; done
            """;

    private void write(String name, String text) throws IOException {
        Path file = testbed.directory().resolve("repository").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private List<String> fingerprints() {
        return Command.of("bash", "-c", FINGERPRINTS, Archive.CHECKOUT + "/tests/check/long.sh")
                .in(testbed.directory())
                .run()
                .succeeded()
                .lines()
                .toList();
    }

    private List<String> outdatedBy(String file) throws IOException {
        List<String> before = fingerprints();
        write(file, "edited");
        return fingerprints().stream()
                .filter(line -> !before.contains(line))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    @Test
    void aPartDependsOnTheCodeAndOnThePagesThatItReads() throws IOException {
        write("tests/check/parts.txt", "manual 1 code /ManualTest\nother 1 code .\n");
        write("m/src/test/java/a/ManualTest.java", "read(\"docs/first.md\");");
        write("m/src/test/java/a/Helper.java", "read(\"docs/second.md\");");
        write("m/src/test/java/b/OtherTest.java", "// See docs/first.md");

        assertThat(outdatedBy("NEWS.md")).isEmpty();
        assertThat(outdatedBy("docs/third.md")).isEmpty();
        assertThat(outdatedBy("docs/first.md")).containsExactly("manual");
        assertThat(outdatedBy("docs/second.md")).containsExactly("manual");
        assertThat(outdatedBy("m/pom.xml")).containsExactly("manual", "other");
        assertThat(outdatedBy("m/src/main/java/Server.java")).containsExactly("manual", "other");
    }
}
