package io.quorate.protocol.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PeerReportTest {
    private static final PeerReport OF_0_3_0 = new PeerReport(true, 1, 2, 3, 4, List.of(new ServerId(5)));
    private static final PeerReport WITH_PROGRESS = OF_0_3_0.with(
            true,
            new Progress(
                    Map.of(new ServerId(5), new Progress.Mark(Zxid.of(6, 7), 8)),
                    List.of(new Progress.EpochStart(6, Zxid.of(4, 9), 10))));

    private static byte[] bytesOf(PeerReport report) {
        JuteWriter out = new JuteWriter();
        report.write(out);
        return out.toByteArray();
    }

    @Test
    void theProgressFollowsWhatAnEarlierReleaseReads() {
        assertThat(bytesOf(WITH_PROGRESS)).startsWith(bytesOf(OF_0_3_0));
        for (PeerReport report : List.of(OF_0_3_0, WITH_PROGRESS)) {
            assertThat(PeerReport.read(new JuteReader(bytesOf(report)))).isEqualTo(report);
        }
    }

    @Test
    void aCutProgressIsMalformed() {
        byte[] bytes = bytesOf(WITH_PROGRESS);

        assertThatThrownBy(() -> PeerReport.read(new JuteReader(Arrays.copyOf(bytes, bytes.length - 1))))
                .isInstanceOf(MalformedException.class);
    }
}
