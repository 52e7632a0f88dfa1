package io.quorate.admin.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Holding;
import io.quorate.replica.Impasse;
import io.quorate.replica.Impasse.Cause;
import io.quorate.replica.Impasse.Side;
import io.quorate.replica.Rejoining;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ImpasseAdviceTest {
    private static final Holding KNOWN = new Holding(Zxid.of(2, 9), 86_400_500, 1200);

    private static List<ServerId> ids(long... ids) {
        return LongStream.of(ids).mapToObj(ServerId::new).toList();
    }

    private static Sentence besideLeader(Holding served, long... waiting) {
        List<Side> sides = List.of(new Side(ids(1, 2), served), new Side(ids(waiting), KNOWN));
        return ImpasseAdvice.of(new Impasse(Cause.OTHER_HISTORY, ids(waiting), new ServerId(1), Zxid.ZERO, sides));
    }

    @Test
    void withoutALeaderEachSideHasItsHoldingAndItsCommand() {
        List<Side> sides = List.of(
                new Side(ids(1, 2), KNOWN),
                new Side(ids(3), new Holding(Zxid.of(1, 4), 0, 7)),
                new Side(ids(5), Holding.upTo(Zxid.of(3, 1))));
        var impasse = new Impasse(Cause.DIFFERENT_HISTORIES, ids(1, 2, 3, 5), new ServerId(5), Zxid.ZERO, sides);

        assertThat(ImpasseAdvice.of(impasse).toString())
                .contains(
                        "on servers 1, 2: 1,200 znodes, last write at 1970-01-02T00:00:00Z (zxid 0x200000009).",
                        "on server 3: 7 znodes, last write at zxid 0x100000004.",
                        "on server 5: txns up to zxid 0x300000001.",
                        "To keep the data of 1, 2, run quorate rejoin 3 5.",
                        "To keep the data of 3, run quorate rejoin 1 2 5.",
                        "To keep the data of 5, run quorate rejoin 1 2 3.");
    }

    @Test
    void withAbsentVotersNoHistoryIsPreferredForItsEpoch() {
        List<Side> sides = List.of(new Side(ids(1), KNOWN), new Side(ids(2), new Holding(Zxid.of(1, 4), 0, 7)));
        var impasse = new Impasse(Cause.ABSENT_VOTERS, ids(3), new ServerId(2), Zxid.of(1000, 4), sides);

        assertThat(ImpasseAdvice.of(impasse).toString())
                .contains("on server 1: 1,200 znodes", "on server 2: 7 znodes", "the server whose data you need")
                .doesNotContain("stop server 2");
    }

    @Test
    void aServingZooKeeperDoesNotLookEmpty() {
        assertThat(besideLeader(Holding.upTo(Zxid.ZERO), 3).toString()).doesNotContain("0x0");
    }

    @Test
    void besideALeaderOnlyTheWaitingServersRejoin() {
        assertThat(besideLeader(KNOWN, 4, 5).toString())
                .startsWith("The served data, on servers 1, 2:")
                .contains("run quorate rejoin 4 5.", "quorate recover");
    }

    @Test
    void aWriteIsNoNewsButAnotherWaitingServerIs() {
        Sentence before = besideLeader(KNOWN, 4);
        Sentence after = besideLeader(new Holding(Zxid.of(2, 10), 90_000_000, 1201), 4);

        assertThat(after).isNotEqualTo(before);
        assertThat(ImpasseAdvice.gist(after))
                .isEqualTo(ImpasseAdvice.gist(before))
                .isNotEqualTo(ImpasseAdvice.gist(besideLeader(KNOWN, 4, 5)));
        assertThat(ImpasseAdvice.isChoice(after)).isTrue();
        assertThat(ImpasseAdvice.isChoice(Sentence.of("Wait for %s.", 4))).isFalse();
    }

    @Test
    void servingServersReportAVoterThatServesAlone() {
        var impasse = new Impasse(Cause.SERVES_ALONE, ids(3), new ServerId(3), Zxid.ZERO);

        assertThat(new RejoiningCheck(() -> Rejoining.NONE, () -> impasse).evaluate())
                .singleElement()
                .extracting(Condition::advice)
                .asString()
                .contains("Server 3 serves as the only voter", "server.N lines");
    }
}
