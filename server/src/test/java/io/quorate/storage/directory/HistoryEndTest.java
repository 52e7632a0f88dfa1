package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Zxid;
import io.quorate.storage.RealDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class HistoryEndTest {
    private Zxid durable = new Zxid(1);

    private HistoryEnd in(Path directory) {
        var end = new HistoryEnd(new RealDisk(), directory, () -> durable);
        end.enable(false);
        end.resume();
        return end;
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyTheServerReadsAFileThatABackupSharesByHardLink(@TempDir Path live, @TempDir Path backup)
            throws IOException {
        HistoryEnd end = in(live);
        end.advance(false);
        Files.createLink(backup.resolve(HistoryEnd.NAME), live.resolve(HistoryEnd.NAME));
        assertThat(in(live).read()).isEqualTo(new Zxid(1));
        assertThat(in(backup).read()).isEqualTo(Zxid.ZERO);

        durable = new Zxid(2);
        end.advance(false);

        assertThat(in(live).read()).isEqualTo(new Zxid(2));
        assertThat(in(backup).read()).isEqualTo(Zxid.ZERO);
    }
}
