package io.quorate.runtime.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CapturedLog;
import io.quorate.Loopback;
import io.quorate.Opened;
import io.quorate.admin.FixedServerStats;
import io.quorate.harness.Ports;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Holding;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Impasse;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Rejoining;
import io.quorate.replica.Status;
import io.quorate.zab.quorum.ConfigLines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Server 1 is told to stop. Each voter is a letter: in `s`ync, `i`ntact but not in sync,
/// `r`ejoining, `e`mpty without knowing of a loss, `z`ooKeeper, `d`own, or with an `o`pen port but
/// without a notification yet.
final class RejoinWaitTest {
    private static final ServerId SELF = new ServerId(1);

    @AutoClose
    private final Opened opened = new Opened();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sss   | LEADING   | false
            ssd   | LEADING   | false
            ssi   | FOLLOWING | false
            izz   | FOLLOWING | false
            idd   | LOOKING   | false
            ssr   | FOLLOWING | true
            sse   | LEADING   | true
            izr   | FOLLOWING | true
            iir   | LOOKING   | true
            irr   | LOOKING   | true
            ird   | LOOKING   | false
            rri   | LOOKING   | false
            ssssr | FOLLOWING | false
            ssssr | LEADING   | true
            sssrd | FOLLOWING | true
            iirrd | LOOKING   | false
            """)
    void aStopWaitsOnlyIfThatHelpsAVoterToGetTheData(String voters, ServerState state, boolean waits) throws Exception {
        assertThat(timesOut(view(voters, state))).isEqualTo(waits);
    }

    @Test
    @Tag("long")
    void aVoterThatHasOnlyOpenedItsPortIsAwaited() throws Exception {
        assertThat(timesOut(view("sso", ServerState.FOLLOWING))).isTrue();
    }

    @Test
    void aSilentZooKeeperIsNotAwaited() throws Exception {
        RejoinWait.View view = view("izo", ServerState.FOLLOWING);
        Set<ServerId> zooKeepers = Set.of(new ServerId(2), new ServerId(3));

        assertThat(timesOut(new RejoinWait.View(view.status(), view.reports(), zooKeepers, null, false)))
                .isFalse();
    }

    @Test
    void aStalledDiskOrAWaitForTheOperatorEndsTheWait() throws Exception {
        RejoinWait.View view = view("irr", ServerState.LOOKING);
        var impasse = new Impasse(Impasse.Cause.DAMAGED_FILES, List.of(new ServerId(2)), SELF, Zxid.ZERO);
        assertThat(timesOut(new RejoinWait.View(view.status(), view.reports(), Set.of(), impasse, false)))
                .isFalse();
        assertThat(timesOut(new RejoinWait.View(view.status(), view.reports(), Set.of(), null, true)))
                .isFalse();
    }

    private static boolean timesOut(RejoinWait.View view) {
        List<String> lines = CapturedLog.of(RejoinWait.class, () -> {
            try {
                new RejoinWait(SELF, () -> view, Duration.ZERO).await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        return lines.stream().anyMatch(line -> line.contains("the data has not reached server"));
    }

    private RejoinWait.View view(String voters, ServerState state) throws Exception {
        StringBuilder lines = new StringBuilder();
        List<ServerId> inSync = new ArrayList<>();
        Map<ServerId, PeerReport> reports = new HashMap<>();
        for (int id = 1; id <= voters.length(); id++) {
            char kind = voters.charAt(id - 1);
            int port = kind == 'o' ? opened.add(Loopback.listen()).getLocalPort() : Ports.reserve();
            lines.append("server.%d=127.0.0.1:%d:%d\n".formatted(id, id, port));
            if (kind == 's') {
                inSync.add(new ServerId(id));
            }
            if (id > 1 && kind != 'd' && kind != 'o') {
                reports.put(new ServerId(id), kind == 'z' ? PeerReport.NONE : report(kind));
            }
        }
        Status any = FixedServerStats.LOOKING;
        var rejoining = new Rejoining(voters.startsWith("r") ? Rejoin.OUTDATED : Rejoin.NONE, List.of(), false);
        var status = new Status(
                state,
                any.phase(),
                false,
                false,
                false,
                null,
                null,
                1,
                any.zxid(),
                any.counts(),
                any.learners(),
                0,
                ConfigLines.parse(lines + "version=0"),
                any.pastDigests(),
                false,
                inSync,
                rejoining,
                any.memory(),
                false);
        return new RejoinWait.View(status, reports, Set.of(), null, false);
    }

    private static PeerReport report(char kind) {
        var history = new HistorySummary(
                kind == 'r' ? HistorySummary.Condition.INCOMPLETE : HistorySummary.Condition.INTACT,
                kind == 'e' ? 0 : 1,
                Zxid.ZERO,
                Zxid.ZERO,
                kind != 'r',
                true,
                0,
                Holding.upTo(Zxid.ZERO));
        return new PeerReport(kind == 'r', 0, 0, 0, List.of()).with(false, null, history, Lineage.shared(1));
    }
}
