package io.quorate.simulation.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionCodec;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.server.quorum.FastLeaderElection;
import org.apache.zookeeper.server.quorum.LearnerInfo;
import org.apache.zookeeper.server.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/// Seed inputs for the protocols between servers, as ZooKeeper writes them, and with what only Quorate adds.
final class PeerSeeds {
    private static final long NO_ZXID = -1;
    private static final long EPOCH_START = 0x500000000L;
    private static final String CONFIG = "server.1=one:2888:3888:participant;0.0.0.0:2181\n"
            + "server.2=two:2888:3888:participant;0.0.0.0:2181\nversion=100000000";

    private static final PeerCapabilities ALL =
            new PeerCapabilities(Set.of(PeerCapabilities.Feature.values()), 1 << 20, 800, 1000);
    private static final PeerReport REPORT = new PeerReport(true, 1, 3, 4, List.of(new ServerId(2)))
            .with(false, null, null, Lineage.begin(Lineage.Origin.RESTORE, 1000, 7));

    private PeerSeeds() {}

    static void fromLeader(Seeds seeds) {
        byte[] txn = FileSeeds.history(5).get(1).encoded();
        long zxid = EPOCH_START + 2;
        byte[] info = packet(17, EPOCH_START, ints(0x10000));
        byte[] newLeader = packet(10, EPOCH_START, CONFIG.getBytes(UTF_8));
        byte[] upToDate = packet(12, NO_ZXID, null);
        byte[] proposal = packet(2, zxid, txn);
        byte[] commit = packet(4, zxid, null);
        seeds.add("info", info);
        seeds.add("diff", ZooKeeperRecords.joined(packet(13, zxid, null), proposal, commit, newLeader, upToDate));
        seeds.add("trunc", ZooKeeperRecords.joined(packet(14, 0x400000007L, null), newLeader, upToDate));
        seeds.add("snap", packet(15, zxid, null));
        seeds.add("proposal", proposal);
        seeds.add("inform", packet(8, zxid, txn));
        seeds.add("commit-and-activate", packet(9, zxid, longs(3)));
        seeds.add("inform-and-activate", packet(19, zxid, ZooKeeperRecords.joined(longs(3), txn)));
        seeds.add("ping", packet(5, zxid, null));
        seeds.add("revalidate", packet(6, NO_ZXID, ZooKeeperRecords.joined(longs(0x1000012345600L), new byte[] {1})));
        seeds.add("sync", packet(7, 0, null));
        seeds.add("info-tagged", written(new PeerMessage.LeaderInfo(5, 0x10000, false, ALL)));
        seeds.add("hand-over", packet(1001, NO_ZXID, longs(2)));
        seeds.add("hand-over-refused", packet(1003, NO_ZXID, "server 2 is not in sync".getBytes(UTF_8)));
        seeds.add("last-move", packet(1005, zxid, null));
        seeds.add("in-sync", packet(1004, NO_ZXID, longs(1, 2, 3)));
    }

    static void fromLearner(Seeds seeds) {
        byte[] info = packet(11, EPOCH_START, ZooKeeperRecords.bytes(new LearnerInfo(2, 0x10000, 0x100000000L)));
        byte[] ackEpoch = packet(18, 0x400000007L, ints(4));
        byte[] ack = packet(3, EPOCH_START, null);
        seeds.add("joining", ZooKeeperRecords.joined(info, ackEpoch, ack));
        seeds.add("observer", packet(16, EPOCH_START, ZooKeeperRecords.bytes(new LearnerInfo(9, 0x10000, 0))));
        seeds.add("old-info", packet(11, EPOCH_START, longs(2)));
        seeds.add("ack-epoch-again", packet(18, 0x400000007L, ints(-1)));
        seeds.add("ack", packet(3, EPOCH_START + 1, null));
        seeds.add("ping", packet(5, EPOCH_START + 1, sessions()));
        seeds.add("revalidate", packet(6, NO_ZXID, ZooKeeperRecords.joined(longs(0x1000012345600L), ints(30_000))));
        byte[] create = ZooKeeperRecords.bytes(new CreateRequest("/app/a", new byte[9], ZooKeeperRecords.GUARDED, 1));
        seeds.add("create", request(OpCode.CREATE, create));
        seeds.add("multi", request(OpCode.MULTI, ZooKeeperRecords.bytes(ClientSeeds.multi())));
        seeds.add("create-session", request(OpCode.CREATE_SESSION, ints(30_000)));
        seeds.add("close-session", request(OpCode.CLOSE_SESSION, new byte[0]));
        seeds.add(
                "info-tagged",
                written(new PeerMessage.LearnerInfo(false, 5, new ServerId(2), 0x10000, 0, ALL, REPORT)));
        seeds.add("hand-over-request", packet(1002, NO_ZXID, longs(2)));
    }

    private static byte[] request(OpCode op, byte[] body) {
        byte[] data = ZooKeeperRecords.joined(longs(0x1000012345600L), ints(77, op.code()), body);
        List<Id> identities = List.of(new Id("ip", "127.0.0.1"), new Id("digest", "user:hash"));
        return ZooKeeperRecords.bytes(new QuorumPacket(1, NO_ZXID, data, identities));
    }

    private static byte[] packet(int type, long zxid, byte @Nullable [] data) {
        return ZooKeeperRecords.bytes(new QuorumPacket(type, zxid, data, null));
    }

    static byte[] written(PeerMessage message) {
        return ZooKeeperRecords.encoded(out -> PeerCodec.write(message, out));
    }

    private static byte[] sessions() {
        return ZooKeeperRecords.joined(longs(0x1000012345600L), ints(30_000), longs(0x2000012345600L), ints(4_000));
    }

    private static byte[] ints(int... values) {
        return ZooKeeperRecords.encoded(out -> Arrays.stream(values).forEach(out::writeInt));
    }

    private static byte[] longs(long... values) {
        return ZooKeeperRecords.encoded(out -> Arrays.stream(values).forEach(out::writeLong));
    }

    static void hellos(Seeds seeds) {
        seeds.add("old", longs(3));
        seeds.add("one", hello("one:3888"));
        seeds.add("several", hello("one:3888", "[fe80::1]:3888", "10.0.0.1:13888"));
        seeds.add("anywhere", ZooKeeperRecords.joined(longs(-65536, 3), jute("0.0.0.0:3888")));
    }

    private static byte[] hello(String... addresses) {
        return ElectionCodec.writeHello(new ElectionCodec.Hello(new ServerId(3), List.of(addresses)));
    }

    static byte[] jute(String text) {
        return ZooKeeperRecords.encoded(out -> out.writeString(text));
    }

    static void notifications(Seeds seeds) throws Exception {
        for (int state = 0; state < 4; state++) {
            seeds.add("state-" + state, body(state, CONFIG));
        }
        Vote vote = new Vote(new ServerId(3), Zxid.ZERO, 1, 5);
        var tagged = new ElectionNotification(ServerState.FOLLOWING, vote, 2, "", ALL, true, REPORT);
        seeds.add("tagged", ElectionCodec.write(tagged));
        byte[] withoutVersion = Arrays.copyOf(body(0, ""), 40);
        seeds.add("short", withoutVersion);
        seeds.add("old", Arrays.copyOf(withoutVersion, 28));
    }

    /// An election notification from ZooKeeper's own code, without its length prefix.
    private static byte[] body(int state, String config) throws Exception {
        Method build = FastLeaderElection.class.getDeclaredMethod(
                "buildMsg", int.class, long.class, long.class, long.class, long.class, byte[].class);
        build.setAccessible(true);
        ByteBuffer message = (ByteBuffer) build.invoke(null, state, 3, EPOCH_START + 2, 1, 5, config.getBytes(UTF_8));
        byte[] body = new byte[message.clear().remaining()];
        message.get(body);
        return body;
    }
}
