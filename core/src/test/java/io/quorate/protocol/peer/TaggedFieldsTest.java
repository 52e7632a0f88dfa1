package io.quorate.protocol.peer;

import static io.quorate.protocol.Bytes.hex;
import static io.quorate.protocol.Bytes.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.ZooKeeperJute;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.zookeeper.server.quorum.LearnerInfo;
import org.apache.zookeeper.server.quorum.QuorumPacket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The bytes that Quorate appends to ZooKeeper's messages. Servers of different releases exchange them.
final class TaggedFieldsTest {
    private static final String TXN_LIMIT = "51756f7261746532 00100000";
    private static final String FLAG = "51756f7261746533";
    private static final String MARKER = "51756f7261746554";
    private static final String REPORT_BYTES =
            "01 0000000000000001 0000000000000000 0000000000000003 0000000000000004 00000001 0000000000000005";
    private static final String PART_BYTES = "0000000100000002 0000000000000003 00000004";

    private static final PeerReport REPORT = new PeerReport(true, 1, 3, 4, List.of(new ServerId(5)));
    private static final Progress PROGRESS = new Progress(
            Map.of(new ServerId(5), new Progress.Mark(Zxid.of(6, 7), 8)),
            List.of(new Progress.EpochStart(6, Zxid.of(4, 9), 10)));
    private static final SnapshotPart PART = new SnapshotPart(Zxid.of(1, 2), 3, 4);
    private static final PeerCapabilities SERVER = PeerCapabilities.ofServer(1 << 20);
    private static final PeerCapabilities LEADER =
            new PeerCapabilities(Set.of(Feature.FAILOVER, Feature.LOGGED_SESSION_MOVES), 0, 800, 0);

    private static TaggedFields read(String bytes) {
        return TaggedFields.read(new JuteReader(hex(bytes)));
    }

    private static String block(String fields) {
        return fields + "%08x".formatted(hex(fields).length) + MARKER;
    }

    /// As 0.6.0 ends a notification, and FOLLOWERINFO.
    @ParameterizedTest
    @ValueSource(strings = {"82", "3a"})
    void theLastReleaseIsRead(String bits) {
        String fields = "00000001 00000008 00000000000000" + bits + "00000002 00000004 00100000";

        assertThat(read(TXN_LIMIT + FLAG + block(fields))).isEqualTo(TaggedFields.of(SERVER));
    }

    /// Of 0.3.0; a notification of 0.4.0 and 0.5.0; FOLLOWERINFO of 0.4.0.
    static List<String> ofOlderServers() {
        return List.of(
                TXN_LIMIT + FLAG,
                TXN_LIMIT + block("00000001 00000008 0000000000000002  00000002 00000004 00100000"),
                TXN_LIMIT + FLAG + block("00000001 00000008 000000000000000a  00000002 00000004 00100000"));
    }

    @ParameterizedTest
    @MethodSource("ofOlderServers")
    void olderServersAreRefused(String bytes) {
        assertThatThrownBy(() -> read(bytes))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("Upgrade all servers to 0.6.0 first");
    }

    @Test
    void theBlockKeepsItsBytes() {
        var capabilities = new PeerCapabilities(Set.of(Feature.values()), 1 << 20, 800, 1000);
        var fields = new TaggedFields(capabilities, true, REPORT.with(true, Progress.NONE, null, null), PART, "");
        String block = block("00000001 00000008 00000000000001ff"
                + "00000002 00000004 00100000"
                + "00000003 00000004 00000320"
                + "00000004 00000004 000003e8"
                + "00000005 00000000"
                + "00000006 0000002d" + REPORT_BYTES
                + "00000007 00000009 01 00000000 00000000"
                + "00000008 00000014" + PART_BYTES);

        assertThat(written(out -> fields.write(out))).isEqualTo(hex(block));
        assertThat(read(block)).isEqualTo(fields);
    }

    @Test
    void unknownTagsFeaturesAndEndsOfValuesAreSkipped() {
        String fields = "00000063 00000003 010203  00000002 00000005 00100000 ff  00000001 00000008 80000000000000ba";

        assertThat(read(block(fields))).isEqualTo(TaggedFields.of(SERVER));
    }

    @Test
    void negativeTimeoutMeansNoHeartbeats() {
        assertThat(read(block("00000003 00000004 ffffffff"))).isEqualTo(TaggedFields.NONE);
    }

    static List<String> malformed() {
        return List.of(
                "00000001" + MARKER,
                "ffffffff" + MARKER,
                block("00000002 00000005 00100000"),
                block("00000002 00000002 0010  00000005 00000000"),
                block("00000007 00000008 01 00000000 000000"));
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void wrongLengthsAreMalformed(String bytes) {
        assertThatThrownBy(() -> read(bytes)).isInstanceOf(MalformedException.class);
    }

    @Test
    void notificationsCarryTheirFields() {
        var vote = new Vote(new ServerId(3), Zxid.of(2, 5), 1, 2);
        var plain = new ElectionNotification(ServerState.FOLLOWING, vote, 2, "version=0");
        var history = new HistorySummary(
                HistorySummary.Condition.OUTDATED,
                2,
                Zxid.of(2, 5),
                Zxid.of(2, 8),
                false,
                true,
                9,
                new Holding(Zxid.of(2, 4), 10, 11));
        var lineage = new Lineage(
                6, Lineage.Origin.RECOVERY, 4, true, new Lineage.Ancestry(List.of(7L, 0L), Zxid.of(1, 5), 2, 1));
        var full = new ElectionNotification(
                ServerState.FOLLOWING,
                vote,
                2,
                "version=0",
                SERVER,
                true,
                REPORT.with(true, PROGRESS, history, lineage),
                "version=1");

        assertThat(ElectionCodec.write(full)).startsWith(ElectionCodec.write(plain));
        assertThat(ElectionCodec.read(ElectionCodec.write(full))).isEqualTo(full);
    }

    @Test
    void packetsCarryTheirFieldsAfterThoseOfZooKeeper() {
        var learner = new PeerMessage.LearnerInfo(false, 0, new ServerId(1), 0x10000, 0, SERVER, REPORT);

        assertThat(ZooKeeperJute.read(Arrays.copyOf(dataOf(learner), 20), new LearnerInfo()))
                .isEqualTo(new LearnerInfo(1, 0x10000, 0));
        assertThat(dataOf(learner)).startsWith(hex("0000000000000001 00010000 0000000000000000 00000001"));
        assertThat(dataOf(new PeerMessage.LeaderInfo(1, 0x10000, false, LEADER, Lineage.shared(5_000))))
                .startsWith(hex("00010000 00000001"));
        assertThat(dataOf(new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.of(3), PART, true)))
                .startsWith(hex("00000003 00000001"));
        assertThat(dataOf(new PeerMessage.Snap(Zxid.ZERO, PART)))
                .isEqualTo(hex(block("00000008 00000014" + PART_BYTES)));
    }

    /// The packet's data as ZooKeeper reads it. Also checks that Quorate reads the same message.
    private static byte[] dataOf(PeerMessage message) {
        byte[] packet = written(out -> PeerCodec.write(message, out));
        JuteReader in = new JuteReader(packet);
        assertThat(
                        message instanceof PeerMessage.FromLeader
                                ? PeerCodec.readFromLeader(in)
                                : PeerCodec.readFromLearner(in))
                .isEqualTo(message);
        return ZooKeeperJute.read(packet, new QuorumPacket()).getData();
    }
}
