package io.quorate.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostHeaderTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            zk1:8080,                true
            ZK1.example.org.:8080,   true
            ip6-loopback,            true
            configured:8080,         true
            zk2:8080,                false
            former,                  false
            zk1.other.example,       false
            localhost.other.example, false
            127.0.0.1.other.example, false
            '',                      false
            """)
    void loopbackNamesInTheHostsFileAreAccepted(String asked, boolean isOwn, @TempDir Path directory)
            throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), """
                127.0.0.1\tlocalhost zk1.example.org  zk1 # former

                ::1 ip6-loopback
                192.0.2.2 zk2
                """);
        assertThat(HostHeader.isOwn(asked, "configured", hosts)).isEqualTo(isOwn);
    }
}
