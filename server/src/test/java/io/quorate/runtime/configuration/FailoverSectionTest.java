package io.quorate.runtime.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ServerId;
import io.quorate.replica.FailoverSettings;
import io.quorate.runtime.ReplicaSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailoverSectionTest {
    private final Properties system = new Properties();

    @Test
    void keysReachTheReplica() throws Exception {
        assertThat(read(Map.of())).isEqualTo(FailoverSettings.DEFAULT);
        assertThat(read(Map.of("maxClientHoldMillis", "0", "leaderTimeoutMillis", "0")))
                .isEqualTo(FailoverSettings.OFF);
        system.setProperty("zookeeper.maxClientHoldMillis", "2500");
        assertThat(read(Map.of("leaderTimeoutMillis", "100"))).isEqualTo(new FailoverSettings(2500, 100));
    }

    @ParameterizedTest
    @CsvSource({
        "maxClientHoldMillis, -1, or 0 to disconnect",
        "maxClientHoldMillis, 5s, or 0 to disconnect",
        "leaderTimeoutMillis, 99, at least 100 milliseconds",
        "leaderTimeoutMillis, -1, at least 100 milliseconds",
        "leaderTimeoutMillis, 800 # default, comments on lines of their own"
    })
    void invalidValueIsRejected(String key, String value, String advice) {
        assertThatThrownBy(() -> read(Map.of(key, value)))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll(key, value, advice);
    }

    private FailoverSettings read(Map<String, String> keys) throws InvalidConfigException {
        Map<String, String> entries = new HashMap<>(keys);
        entries.putAll(Map.of("dataDir", "/data", "clientPort", "2181"));
        ServerConfig config = ConfigReader.of(new ServerId(1), entries, system);
        assertThat(config.warnings()).isEmpty();
        return ReplicaSettings.of(config, 0).failover();
    }
}
