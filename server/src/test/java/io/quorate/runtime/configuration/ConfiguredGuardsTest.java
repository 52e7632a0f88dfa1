package io.quorate.runtime.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ServerId;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

final class ConfiguredGuardsTest {
    private static ServerConfig config(int voters, Map<String, String> keys) throws InvalidConfigException {
        Map<String, String> entries = new HashMap<>(keys);
        entries.putAll(Map.of("dataDir", "/data", "clientPort", "2181", "initLimit", "5", "syncLimit", "5"));
        for (int id = 1; id <= voters; id++) {
            entries.put("server." + id, "127.0.0." + id + ":2888:3888");
        }
        return ConfigReader.of(new ServerId(1), entries, new Properties());
    }

    private static boolean needsAll(int voters, Map<String, String> keys) throws InvalidConfigException {
        return ConfiguredGuards.of(config(voters, keys)).needsAllVotersFirst();
    }

    @Test
    void onlyAnEnsembleThatAsksForItWaitsForAllVoters() throws InvalidConfigException {
        assertThat(needsAll(3, Map.of())).isFalse();
        assertThat(needsAll(3, Map.of("firstElection", "majority"))).isFalse();
        assertThat(needsAll(3, Map.of("firstElection", "All"))).isTrue();
        assertThat(needsAll(0, Map.of("firstElection", "all"))).isFalse();
        assertThat(needsAll(1, Map.of("firstElection", "all", "standaloneEnabled", "false")))
                .isFalse();
    }

    @Test
    void withoutHealingTheKeyHasNoEffect() throws InvalidConfigException {
        Map<String, String> keys = Map.of("firstElection", "all", "healFromPeers", "false");

        assertThat(needsAll(3, keys)).isFalse();
        assertThat(config(3, keys).warnings()).anyMatch(warning -> warning.contains("firstElection=all has no effect"));
    }

    @Test
    void aTypoDoesNotTurnTheGuardOff() {
        assertThatThrownBy(() -> config(3, Map.of("firstElection", "true")))
                .hasMessageContaining("expected majority or all");
    }
}
