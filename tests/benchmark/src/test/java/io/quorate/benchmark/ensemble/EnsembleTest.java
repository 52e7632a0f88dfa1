package io.quorate.benchmark.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.Script;
import io.quorate.benchmark.load.Znodes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EnsembleTest {
    @Test
    void startsServersAndRemovesTheirFiles(@TempDir Path directory) throws Exception {
        try (var processes = new ServerProcesses(directory.resolve("run"), 20_000, 29_999)) {
            var floor = new ServerUnderTest.Floor(System.getProperty("java.class.path"));
            Ensemble ensemble = Ensemble.start(floor, EnsembleSpec.ENSEMBLE, processes);
            assertThat(ensemble.leader()).isEqualTo(ensemble.addresses().getFirst());
            for (Endpoint server : ensemble.followersFirst()) {
                Generator.complete("writing", server, 1, 1, _ -> Script.of(Znodes.create("/a")));
                assertThat(server.serves(60_000)).isTrue();
            }
            ensemble.discard();
            assertThat(directory.resolve("run")).isEmptyDirectory();
        }
    }

    @Test
    void reportsTheLogOfAServerThatExits(@TempDir Path directory) throws Exception {
        try (var processes = new ServerProcesses(directory.resolve("run"), 20_000, 29_999)) {
            assertThatThrownBy(() ->
                            Ensemble.start(new ServerUnderTest.Floor("nowhere"), EnsembleSpec.STANDALONE, processes))
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("server 1 has exited", "FloorMain");
        }
    }
}
