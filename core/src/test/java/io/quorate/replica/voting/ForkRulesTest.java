package io.quorate.replica.voting;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Fork;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.Progress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A fork beside release 0.5.0, which reports no fork, and which the simulation cannot run.
final class ForkRulesTest {
    private static final Zxid WRITE = Zxid.of(1, 5);
    private static final Progress.EpochStart FIRST = new Progress.EpochStart(1, Zxid.ZERO, 1000);

    private static RollCall.Answer answer(int id, @Nullable Fork fork, Zxid last, Progress.EpochStart... epochs) {
        HistorySummary history = Lineage.summaryOf(1000, last.epoch(), last);
        Progress progress = new Progress(Map.of(), List.of(epochs));
        return new RollCall.Answer(
                new ServerId(id),
                history,
                PeerReport.NONE.with(false, progress, history).withFork(fork));
    }

    @Test
    void aCopySupportsAnOriginalThatHasGoneOnWithAllItsWrites() {
        Fork fork = Fork.begin(Fork.Kind.ALONE, 1, 1000)
                .withBase(0, Zxid.ZERO)
                .withWritten(true)
                .withLastWrite(WRITE);
        ForkRules copy = new ForkRules(answer(2, fork, WRITE, FIRST));
        Zxid later = Zxid.of(2, 3);

        assertThat(copy.isContinuedOn(answer(1, null, later, FIRST, new Progress.EpochStart(2, WRITE, 2000))))
                .isTrue();
        assertThat(copy.isContinuedOn(answer(1, null, later, FIRST, new Progress.EpochStart(2, Zxid.of(1, 4), 2000))))
                .isFalse();
    }
}
