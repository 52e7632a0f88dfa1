package io.quorate.replica.fairness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.auth.AuthSettings;
import io.quorate.model.Identity;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClientNamesTest {
    /// Half a character is written as `?`. Two such names would be two clients with one series in Prometheus.
    @Test
    void aLongNameIsNotCutWithinACharacter() {
        String user = "u".repeat(ClientNames.MAX_CHARS - "digest:".length() - 1) + Character.toString(0x20000);
        String name = ClientNames.of(List.of(new Identity("digest", user + ":hash")), AuthSettings.DEFAULT);
        assertThat(new String(name.getBytes(UTF_8), UTF_8)).isEqualTo(name).endsWith("u");
    }
}
