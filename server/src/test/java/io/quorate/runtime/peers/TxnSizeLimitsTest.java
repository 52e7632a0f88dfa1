package io.quorate.runtime.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.replica.TxnLimits;
import io.quorate.runtime.configuration.TestConfigs;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TxnSizeLimitsTest {
    private static final int USUAL = 2_097_150;

    @TempDir
    private Path directory;

    private TxnLimits read(String option, String... lines) throws Exception {
        Properties system = new Properties();
        if (!option.isEmpty()) {
            system.setProperty("jute.maxbuffer", option);
        }
        return TxnSizeLimits.of(
                TestConfigs.read(directory, "clientPort=0\n" + String.join("\n", lines), system), system);
    }

    @Test
    void aZooKeepersLimitComesFromItsJvmOptions() throws Exception {
        assertThat(read("")).isEqualTo(new TxnLimits(USUAL, USUAL, USUAL));
        assertThat(read("4194304")).isEqualTo(new TxnLimits(8 << 20, 8 << 20, 8 << 20));
        assertThat(read("", "jute.maxbuffer=4194304")).isEqualTo(new TxnLimits(8 << 20, 8 << 20, USUAL));
        assertThat(read("0x200000", "jute.maxbuffer=4194304")).isEqualTo(new TxnLimits(8 << 20, 8 << 20, 4 << 20));
    }

    @Test
    void itTakesTheExtraSizeFromTheFileAsWell() throws Exception {
        assertThat(read("", "jute.maxbuffer=4194304", "jute.maxbuffer.extrasize=1048576")
                        .assumedPeerBytes())
                .isEqualTo(1_048_575 + 1_048_576);
        assertThat(read("", "jute.maxbuffer.extrasize=0").assumedPeerBytes()).isEqualTo(1_048_575 + 1024);
    }
}
