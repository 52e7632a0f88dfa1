package io.quorate.protocol.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.peer.HistorySummary.Condition;
import io.quorate.protocol.peer.Lineage.Origin;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The lineage that this release derives from the bytes of a server of release 0.6.0.
final class LastReleaseLineageTest {
    private static final long ID = 1_790_000_000_000L;
    private static final long NAME = -77;
    private static final long RECOVERED = 100_100;
    private static final Zxid BASE = Zxid.of(3, 9);
    private static final Lineage LOST = Lineage.shared(ID);
    private static final String NO_FORK = "";

    // The flags of a fork are hasBase, written and open.
    private static final String OF_OWNER = "010101";
    private static final String OF_LEARNER = "000001";
    private static final String ENDED = "000000";

    // The flags of a history are votes, damaged, written and provisional.
    private static final String VOTES = "01000100";
    private static final String ABSTAINS = "00000100";

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    private static String sized(String hex) {
        return "%08x%s".formatted(hex.length() / 2, hex);
    }

    private static String field(int tag, String value) {
        return "%08x%s".formatted(tag, sized(value));
    }

    private static String block(String fields) {
        return "%s%08x51756f7261746554".formatted(fields, fields.length() / 2);
    }

    private static String fork(String kind, long epoch, String flags) {
        String text = sized(HexFormat.of().formatHex(kind.getBytes(StandardCharsets.US_ASCII)));
        return "%016x%s%016x%016x%016x%016x%s%016x"
                .formatted(NAME, text, epoch, epoch, BASE.epoch(), BASE.value(), flags, 0);
    }

    private static String reportField(long recoveredEpoch, long id) {
        return field(6, "00%016x%016x%016x%016x00000000".formatted(recoveredEpoch, id, 0, 0));
    }

    /// The end of a notification, or of FOLLOWERINFO.
    private static PeerReport report(long recoveredEpoch, long epoch, String flags, String fork) {
        long last = Zxid.of(epoch, 2).value();
        String history = "%016x%016x%016x%016x%016x%s%016x".formatted(ID, ID + 5, epoch, last, 0, flags, epoch);
        String fields = field(1, "0000000000000082")
                + field(2, "00100000")
                + reportField(recoveredEpoch, ID)
                + field(7, "000000000000000000")
                + field(9, history)
                + field(11, fork);
        String trailers = "51756f72617465320010000051756f7261746533";
        return TaggedFields.read(new JuteReader(bytes(trailers + block(fields))))
                .report();
    }

    private static Lineage reported(long recoveredEpoch, long epoch, String fork) {
        return Objects.requireNonNull(report(recoveredEpoch, epoch, VOTES, fork).lineage());
    }

    /// LEADERINFO never has the recovered epoch, and shows the fork as ended if a quorum begins the epoch.
    private static Lineage ofLeaderInfo(long epoch, String fork) {
        String data = "00010000" + block(field(1, "000000000000003a") + reportField(0, ID) + field(11, fork));
        String packet = "00000011%016x%sffffffff".formatted(Zxid.startOf(epoch).value(), sized(data));
        var info = (PeerMessage.LeaderInfo) PeerCodec.readFromLeader(new JuteReader(bytes(packet)));
        assertThat(info.newEpoch()).isEqualTo(epoch);
        return Objects.requireNonNull(info.lineage());
    }

    @Test
    void withoutAnOpenForkTheIdStays() {
        assertThat(reported(0, 5, NO_FORK))
                .isEqualTo(Lineage.shared(ID).withZooKeeper())
                .isEqualTo(reported(0, 5, fork("ALONE", 4, ENDED)))
                .isEqualTo(reported(0, 5, fork("RESTORE", 4, ENDED)))
                .isEqualTo(ofLeaderInfo(6, NO_FORK))
                .isEqualTo(ofLeaderInfo(6, fork("ALONE", 4, ENDED)));
    }

    @ParameterizedTest
    @CsvSource({"ALONE, 0, ONLY_VOTER", "RECOVERY, 100100, RECOVERY"})
    void anOpenForkAndItsLearnerShareAnotherId(String kind, long recoveredEpoch, Origin origin) {
        Lineage owner = reported(recoveredEpoch, RECOVERED, fork(kind, RECOVERED, OF_OWNER));
        Lineage learner = reported(recoveredEpoch, RECOVERED, fork(kind, RECOVERED, OF_LEARNER));

        assertThat(owner).isEqualTo(ofLeaderInfo(RECOVERED, fork(kind, RECOVERED, OF_OWNER)));
        assertThat(owner.origin()).isEqualTo(origin);
        assertThat(owner.id()).isNotEqualTo(ID).isEqualTo(learner.id());
        assertThat(owner.continues(LOST, BASE)).isTrue();
        assertThat(owner.replaces(LOST, 3)).isEqualTo(recoveredEpoch > 0).isEqualTo(learner.replaces(LOST, 3));
        assertThat(learner.isNew()).isFalse();
    }

    @Test
    void aRestoreHasTheIdThatThisReleaseGivesTheSameBackup() {
        assertThat(reported(0, 1000, fork("RESTORE", 1000, OF_LEARNER)))
                .isEqualTo(Lineage.begin(Origin.RESTORE, 1000, NAME));
    }

    /// Otherwise a lost server would take the leader's history without keeping its files.
    @Test
    void aRecoveryThatAQuorumContinuesReplacesTheLostServers() {
        String ended = fork("RECOVERY", RECOVERED, ENDED);
        Lineage leader = ofLeaderInfo(RECOVERED + 1, ended);

        assertThat(leader.replaces(LOST, 3)).isTrue();
        assertThat(leader.replaces(leader, RECOVERED + 1)).isFalse();
        assertThat(leader.continues(LOST, BASE)).isTrue();
        assertThat(leader.continues(LOST, BASE.next())).isFalse();
        assertThat(leader).isEqualTo(reported(RECOVERED, RECOVERED + 1, ended));
    }

    @Test
    void aServerThatHasOnlyHeardOfARecoveryHasGivenUp() {
        PeerReport report = report(RECOVERED, 3, ABSTAINS, NO_FORK);

        assertThat(report.lineage()).isEqualTo(Lineage.shared(ID).withZooKeeper());
        assertThat(report.history()).extracting(HistorySummary::condition).isEqualTo(Condition.GIVEN_UP);
    }

    @ParameterizedTest
    @CsvSource({VOTES + ", INTACT", ABSTAINS + ", INCOMPLETE", "00010100, DAMAGED"})
    void theFlagsGiveTheCondition(String flags, Condition condition) {
        Zxid last = Zxid.of(5, 2);
        boolean votes = condition == Condition.INTACT;

        assertThat(report(0, 5, flags, NO_FORK).history())
                .isEqualTo(new HistorySummary(condition, 5, last, Zxid.ZERO, votes, true, 5, Holding.upTo(last)));
    }
}
