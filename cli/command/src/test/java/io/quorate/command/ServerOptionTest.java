package io.quorate.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ServerAddress;
import org.junit.jupiter.api.Test;

final class ServerOptionTest {
    @Test
    void readsConnectStrings() {
        assertThat(ServerOption.parse("a:2182, b ,[::1]:2183,[::2],::3/app"))
                .containsExactly(
                        new ServerAddress("a", 2182),
                        new ServerAddress("b", 2181),
                        new ServerAddress("::1", 2183),
                        new ServerAddress("::2", 2181),
                        new ServerAddress("::3", 2181));
    }

    @Test
    void namesWhatItCannotRead() {
        assertThatThrownBy(() -> ServerOption.parse("a:b"))
                .hasMessageStartingWith("--server: server address 'a:b' has port 'b'");
        assertThatThrownBy(() -> ServerOption.parse("a:70000"))
                .hasMessageContaining("expected a number from 1 to 65535");
        assertThatThrownBy(() -> ServerOption.parse(" , ")).hasMessageContaining("names no server");
    }
}
