package io.quorate.benchmark.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.benchmark.load.FirstAnswer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EnsembleTest {
    @Test
    void startsServersAndRemovesTheirFiles(@TempDir Path directory) throws Exception {
        try (var children = new Children(directory.resolve("run"), 20_000, 29_999)) {
            var floor = new Candidate.Floor(System.getProperty("java.class.path"));
            Ensemble ensemble = Ensemble.start(floor, Stage.ENSEMBLE, children);
            assertThat(ensemble.leader()).isEqualTo(ensemble.addresses().getFirst());
            FirstAnswer.toWrite(List.of(ensemble.leader()));
            ensemble.discard();
            assertThat(directory.resolve("run")).isEmptyDirectory();
        }
    }

    @Test
    void reportsTheLogOfAServerThatExits(@TempDir Path directory) throws Exception {
        try (var children = new Children(directory.resolve("run"), 20_000, 29_999)) {
            assertThatThrownBy(() -> Ensemble.start(new Candidate.Floor("nowhere"), Stage.ALONE, children))
                    .isInstanceOf(EnsembleFailure.class)
                    .hasMessageContainingAll("server 1 has exited", "FloorMain");
        }
    }
}
