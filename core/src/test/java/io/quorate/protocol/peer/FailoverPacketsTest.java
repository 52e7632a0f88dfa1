package io.quorate.protocol.peer;

import static io.quorate.protocol.Bytes.hex;
import static io.quorate.protocol.Bytes.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.ZooKeeperJute;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.server.quorum.LearnerInfo;
import org.apache.zookeeper.server.quorum.QuorumPacket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The bytes that handovers and heartbeats add to ZooKeeper's protocols. Servers of different releases exchange them.
class FailoverPacketsTest {
    private static final String EXTENSIONS = "51756f7261746531";
    private static final String TXN_LIMIT = "51756f7261746532 00100000";
    private static final String FLAG = "51756f7261746533";
    private static final String LEARNER = "0000000000000001 00010000 0000000000000000";
    private static final String EXPIRIES_BYTES = "000003f0 0000000200000000 00000021 0000000000000003 0000000000000004"
            + "0000000000000007 0000000000000005 01 ffffffff";
    private static final PeerMessage.Expiries EXPIRIES =
            new PeerMessage.Expiries(2, 3, 4, Map.of(new SessionId(7), new PeerMessage.Expiry(5, true)));
    private static final Vote VOTE = new Vote(new ServerId(3), new Zxid(0x200000005L), 1, 2);

    private static PeerMessage.LeaderInfo leaderInfo(boolean extensions, int timeoutMillis, boolean logsMoves) {
        return new PeerMessage.LeaderInfo(
                1, 0x10000, extensions, false, new PeerMessage.Failover(timeoutMillis, logsMoves));
    }

    private static PeerMessage.LearnerInfo learnerInfo(int maxTxnBytes, boolean supportsFailover) {
        return new PeerMessage.LearnerInfo(false, 0, new ServerId(1), 0x10000, 0, maxTxnBytes, supportsFailover);
    }

    static List<Arguments> fromLeader() {
        String leaderInfo = "00000011 0000000100000000 00000019 00010000";
        return List.of(
                Arguments.of(
                        leaderInfo + "0000000000000000" + FLAG + "00000320 01 ffffffff", leaderInfo(false, 800, true)),
                Arguments.of(leaderInfo + EXTENSIONS + FLAG + "00000000 00 ffffffff", leaderInfo(true, 0, false)),
                Arguments.of(
                        "000003e9 ffffffffffffffff 00000008 0000000000000002 ffffffff",
                        new PeerMessage.HandOver(new ServerId(2))),
                Arguments.of("000003eb ffffffffffffffff 00000002 6e6f ffffffff", new PeerMessage.HandOverRefused("no")),
                Arguments.of(
                        "000003ec ffffffffffffffff 00000010 0000000000000001 0000000000000003 ffffffff",
                        new PeerMessage.InSync(List.of(new ServerId(1), new ServerId(3)))),
                Arguments.of(
                        "00000011 0000000100000000 0000001d 00010000" + EXTENSIONS + FLAG
                                + "00000320 01 000003e8 ffffffff",
                        new PeerMessage.LeaderInfo(1, 0x10000, true, false, new PeerMessage.Failover(800, true, 1000))),
                Arguments.of("000003ef ffffffffffffffff ffffffff ffffffff", new PeerMessage.Renewed()),
                Arguments.of(EXPIRIES_BYTES, EXPIRIES),
                Arguments.of("000003ed 0000000100000005 ffffffff ffffffff", new PeerMessage.LastMove(Zxid.of(1, 5))),
                Arguments.of("000003ec ffffffffffffffff 00000000 ffffffff", new PeerMessage.InSync(List.of())));
    }

    static List<Arguments> fromLearner() {
        String followerInfo = "0000000b 0000000000000000";
        return List.of(
                Arguments.of(
                        followerInfo + "00000028" + LEARNER + TXN_LIMIT + FLAG + "ffffffff",
                        learnerInfo(1 << 20, true)),
                Arguments.of(followerInfo + "0000001c" + LEARNER + FLAG + "ffffffff", learnerInfo(0, true)),
                Arguments.of(followerInfo + "00000020" + LEARNER + TXN_LIMIT + "ffffffff", learnerInfo(1 << 20, false)),
                Arguments.of(
                        "000003ee ffffffffffffffff 0000000c 0000000000000007 00000fa0 ffffffff",
                        new PeerMessage.Renew(Map.of(new SessionId(7), 4000))),
                Arguments.of(EXPIRIES_BYTES, new PeerMessage.FormerExpiries(EXPIRIES)),
                Arguments.of(
                        "000003ea ffffffffffffffff 00000008 0000000000000002 ffffffff",
                        new PeerMessage.HandOverRequest(new ServerId(2))));
    }

    @ParameterizedTest
    @MethodSource("fromLeader")
    void leaderPacketsKeepTheirBytes(String bytes, PeerMessage.FromLeader message) {
        assertThat(written(out -> PeerCodec.write(message, out))).isEqualTo(hex(bytes));
        assertThat(PeerCodec.readFromLeader(new JuteReader(hex(bytes)))).isEqualTo(message);
    }

    @ParameterizedTest
    @MethodSource("fromLearner")
    void learnerPacketsKeepTheirBytes(String bytes, PeerMessage.FromLearner message) {
        assertThat(written(out -> PeerCodec.write(message, out))).isEqualTo(hex(bytes));
        assertThat(PeerCodec.readFromLearner(new JuteReader(hex(bytes)))).isEqualTo(message);
    }

    /// ZooKeeper and earlier releases stop reading after the last field that they know.
    @ParameterizedTest
    @ValueSource(ints = {0, 1 << 20})
    void suspicionIsTheOrdinaryNotificationWithAFlagAtItsEnd(int maxTxnBytes) {
        var ordinary = new ElectionNotification(ServerState.FOLLOWING, VOTE, 2, "version=0", maxTxnBytes);
        var suspicion = new ElectionNotification(ServerState.FOLLOWING, VOTE, 2, "version=0", maxTxnBytes, true);

        byte[] bytes = ElectionCodec.write(suspicion);

        assertThat(hex(bytes)).isEqualTo(hex(ElectionCodec.write(ordinary)) + FLAG);
        assertThat(ElectionCodec.read(bytes)).isEqualTo(suspicion);
        assertThat(ElectionCodec.read(ElectionCodec.write(ordinary))).isEqualTo(ordinary);
    }

    @Test
    void zooKeeperReadsTheFieldsBeforeTheAdditions() throws IOException {
        LearnerInfo read = new LearnerInfo();
        read.deserialize(
                BinaryInputArchive.getArchive(new ByteArrayInputStream(dataOf(learnerInfo(1 << 20, true)))), "");

        assertThat(read).isEqualTo(new LearnerInfo(1, 0x10000, 0));
        assertThat(ByteBuffer.wrap(dataOf(leaderInfo(true, 800, true))).getInt())
                .isEqualTo(0x10000);
    }

    private static byte[] dataOf(PeerMessage message) {
        return ZooKeeperJute.read(written(out -> PeerCodec.write(message, out)), new QuorumPacket())
                .getData();
    }

    @Test
    void otherTrailingBytesAreNoFlag() {
        byte[] fromLearner =
                hex("0000000b 0000000000000000 00000028" + LEARNER + TXN_LIMIT + "0000000000000007 ffffffff");
        byte[] fromLeader =
                hex("00000011 0000000100000000 00000014 00010000" + EXTENSIONS + "0000000000000007 ffffffff");

        assertThat(PeerCodec.readFromLearner(new JuteReader(fromLearner))).isEqualTo(learnerInfo(1 << 20, false));
        assertThat(PeerCodec.readFromLeader(new JuteReader(fromLeader)))
                .isEqualTo(new PeerMessage.LeaderInfo(1, 0x10000, true));
    }

    @Test
    void negativeTimeoutMeansNoHeartbeats() {
        byte[] packet = written(out -> PeerCodec.write(leaderInfo(false, -1, true), out));

        assertThat(PeerCodec.readFromLeader(new JuteReader(packet))).isEqualTo(leaderInfo(false, 0, true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00000011 0000000100000000 00000014 00010000 0000000000000000" + FLAG + "ffffffff",
                "000003e9 ffffffffffffffff ffffffff ffffffff",
                "000003e9 ffffffffffffffff 00000004 00000002 ffffffff",
                "000003eb ffffffffffffffff ffffffff ffffffff",
                "000003ec ffffffffffffffff 00000009 0000000000000001 00 ffffffff"
            })
    void incompletePacketsAreMalformed(String bytes) {
        assertThatThrownBy(() -> PeerCodec.readFromLeader(new JuteReader(hex(bytes))))
                .isInstanceOf(MalformedException.class);
    }
}
