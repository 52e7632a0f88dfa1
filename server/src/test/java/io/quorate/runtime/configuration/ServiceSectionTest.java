package io.quorate.runtime.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.operation.ReadSettings;
import org.junit.jupiter.api.Test;

class ServiceSectionTest {
    private static ReadSettings reads(String... lines) throws InvalidConfigException {
        return new ServiceSection(TestConfigs.values(lines)).read(false).reads();
    }

    @Test
    void multiReadDefaultsToAQuarterOfTheHeap() throws Exception {
        ReadSettings usual = reads();
        assertThat(usual.multiReadOps()).isZero();
        assertThat(usual.answerBytes()).isEqualTo(Runtime.getRuntime().maxMemory() / 4);
        assertThat(usual.requestBytes()).isEqualTo(1_048_575);
    }

    @Test
    void anOperatorMayWantTheLimitsOfZooKeeperOrNone() throws Exception {
        ReadSettings reads =
                reads("multiRead.maxOps=1000", "multiRead.maxResponseBytes=67108864", "jute.maxbuffer=2000000");
        assertThat(reads.multiReadOps()).isEqualTo(1000);
        assertThat(reads.answerBytes()).isEqualTo(67_108_864);
        assertThat(reads.requestBytes()).isEqualTo(2_000_000);
        assertThat(reads("multiRead.maxResponseBytes=0").answerBytes()).isEqualTo(Long.MAX_VALUE);
    }
}
