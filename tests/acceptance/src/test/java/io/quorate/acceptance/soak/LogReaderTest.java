package io.quorate.acceptance.soak;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogReaderTest {
    @Test
    void findsAnErrorThatIsWrittenInTwoParts(@TempDir Path directory) throws IOException {
        Path log = directory.resolve("server.log");
        var reader = new LogReader(log);
        assertThat(reader.firstError()).isEmpty();

        Files.writeString(log, "[myid:1] - WARN  [main] - ERROR_COUNT\n[myid:1] - ER");
        assertThat(reader.firstError()).isEmpty();

        Files.writeString(log, "ROR [main] - Storage failure\n[myid:1] - INFO  [main] - Started\n", APPEND);
        assertThat(reader.firstError()).contains("[myid:1] - ERROR [main] - Storage failure");
        assertThat(reader.firstError()).isPresent();
    }
}
