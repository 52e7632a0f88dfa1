package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommitTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0123456789ab       | $Format:%H$                              | 0123456789ab
            0123456789ab-dirty | $Format:%H$                              | 0123456789ab-dirty
            ''                 | fedcba9876543210fedcba9876543210fedcba98 | fedcba987654
            ''                 | $Format:%H$                              | unknown
            ${git.commit}      | $Format:%H$                              | unknown
            """)
    void comesFromTheCheckoutOrTheArchive(String checkout, String archive, String name) {
        Properties properties = new Properties();
        properties.setProperty("checkout", checkout);
        properties.setProperty("archive", archive);

        assertThat(Commit.of(properties)).isEqualTo(name);
    }

    /// Scripts read the words before it by their position.
    @Test
    void endsTheLineOfQuorateVersion() {
        assertThat(new QuorateMain.VersionText().getVersion()[0])
                .matches("Quorate [\\d.]+, compatible with ZooKeeper [\\d.]+, on Java \\S+ \\(commit \\S+\\)");
    }
}
