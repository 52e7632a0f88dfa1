package io.quorate.acceptance.clients;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.RawSession.Body;
import io.quorate.acceptance.harness.RawSession.Reply;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.junit.jupiter.api.Test;

/// ClickHouse Keeper's extra operations, byte by byte, through leaders and followers. Also in ensembles with
/// ZooKeeper servers, which do not support them.
final class ExtensionOperationsTest extends OnTestbed {
    private static final Map<String, String> ENABLED =
            Map.of("extensionOperations", "true", "snapCount", "100", "commitLogCount", "50");
    private static final int FILTERED_LIST = 500;
    private static final int CHECK_NOT_EXISTS = 501;
    private static final int CREATE_IF_NOT_EXISTS = 502;
    private static final int REMOVE_RECURSIVE = 503;
    private static final int CHECK_STAT = 504;
    private static final int TRY_REMOVE = 505;
    private static final int LIST_WITH_STATS_AND_DATA = 506;
    private static final int LIST_RECURSIVE = 507;
    private static final int OK = 0;
    private static final int SESSION_MILLIS = 30_000;

    // ---- the bytes of requests

    private static Body pathAnd(String path, int number) {
        return out -> {
            out.writeString(path, "");
            out.writeInt(number, "");
        };
    }

    private static Body creation(String path, int flags) {
        return out -> new CreateRequest(path, new byte[] {7}, Ids.OPEN_ACL_UNSAFE, flags).serialize(out, "");
    }

    private static Body watchable(String path) {
        return out -> {
            out.writeString(path, "");
            out.writeBool(false, "");
        };
    }

    private static Body list(String path, int filter, boolean... more) {
        return out -> {
            watchable(path).write(out);
            out.writeByte((byte) filter, "");
            for (boolean flag : more) {
                out.writeBool(flag, "");
            }
        };
    }

    private static Body stat(String path, int version, Stat stat) {
        return out -> {
            pathAnd(path, version).write(out);
            stat.serialize(out, "");
        };
    }

    private record Part(int type, Body body) {}

    private static Body multi(Part... parts) {
        return out -> {
            for (Part part : parts) {
                new MultiHeader(part.type, false, -1).serialize(out, "");
                part.body.write(out);
            }
            new MultiHeader(-1, true, -1).serialize(out, "");
        };
    }

    // ---- the bytes of answers

    private static BinaryInputArchive call(RawSession session, int type, Body body) throws IOException {
        Reply reply = session.ask(type, body);
        assertThat(reply.error()).isEqualTo(OK);
        return reply.body();
    }

    private static List<String> names(BinaryInputArchive in) throws IOException {
        List<String> names = new ArrayList<>();
        for (int left = in.readInt(""); left > 0; left--) {
            names.add(in.readString(""));
        }
        return names;
    }

    private static MultiHeader header(BinaryInputArchive in) throws IOException {
        var header = new MultiHeader();
        header.deserialize(in, "");
        return header;
    }

    private static Stat stat(BinaryInputArchive in) throws IOException {
        var stat = new Stat();
        stat.deserialize(in, "");
        return stat;
    }

    /// Type and error of each part, with the path of those that have one.
    private static List<String> results(BinaryInputArchive in) throws IOException {
        List<String> results = new ArrayList<>();
        while (true) {
            MultiHeader header = header(in);
            if (header.getDone()) {
                return results;
            }
            String path = header.getType() == CREATE_IF_NOT_EXISTS ? " " + in.readString("") : "";
            results.add(header.getType() + ":" + header.getErr() + path);
            if (header.getType() == -1) {
                assertThat(in.readInt("")).isEqualTo(header.getErr());
            }
        }
    }

    private static byte[] flags(RawSession session) throws IOException {
        return call(session, OpCode.getData, watchable("/keeper/feature_flags")).readBuffer("");
    }

    // ---- three servers of ours

    @Test
    void everyOperationDoesItsWorkThroughEveryServer() throws Exception {
        Ensemble ensemble =
                testbed.ensemble(List.of(QUORATE, QUORATE, QUORATE), ENABLED).start();
        for (Member member : ensemble.members()) {
            try (RawSession session = new RawSession(member, SESSION_MILLIS);
                    StockClient stock = StockClient.connect(member)) {
                everyOperation(session, stock, "/of-" + member.id());
            }
        }
        Agreement.stopAndAssertSameData(ensemble);
    }

    private static void everyOperation(RawSession session, StockClient stock, String top) throws Exception {
        assertThat(flags(session)).containsExactly(0b1111_1111, 0b1111_0110);
        for (String path : List.of(top, top + "/a", top + "/a/x", top + "/a")) {
            assertThat(call(session, CREATE_IF_NOT_EXISTS, creation(path, 0)).readString(""))
                    .isEqualTo(path);
        }
        call(session, CREATE_IF_NOT_EXISTS, creation(top + "/e", 1));
        Stat stat = stock.zk().exists(top, false);
        assertThat(stat.getNumChildren()).isEqualTo(2);

        BinaryInputArchive ephemerals = call(session, FILTERED_LIST, list(top, 2));
        assertThat(names(ephemerals)).containsExactly("e");
        assertThat(stat(ephemerals)).isEqualTo(stat);
        BinaryInputArchive full = call(session, LIST_WITH_STATS_AND_DATA, list(top, 1, true, true));
        assertThat(names(full)).containsExactly("a");
        assertThat(stat(full)).isEqualTo(stat);
        assertThat(full.readInt("")).isEqualTo(1);
        assertThat(stat(full)).isEqualTo(stock.zk().exists(top + "/a", false));
        assertThat(full.readInt("")).isEqualTo(1);
        assertThat(full.readBuffer("")).containsExactly(7);
        assertThat(names(call(session, LIST_RECURSIVE, pathAnd(top, 2)))).containsExactly(top + "/a", top + "/e");

        assertThat(session.ask(CHECK_NOT_EXISTS, pathAnd(top, -1)).error()).isEqualTo(Code.NODEEXISTS.intValue());
        call(session, CHECK_NOT_EXISTS, pathAnd(top + "/b", -1));
        call(session, CHECK_STAT, stat(top, 0, stat));
        assertThat(session.ask(CHECK_STAT, stat(top + "/a", 0, stat)).error()).isEqualTo(Code.BADVERSION.intValue());
        call(session, TRY_REMOVE, pathAnd(top, -1));
        call(session, TRY_REMOVE, pathAnd(top + "/e", 0));
        assertThat(session.ask(REMOVE_RECURSIVE, pathAnd(top, 2)).error()).isEqualTo(Code.NOTEMPTY.intValue());

        assertThat(results(call(
                        session,
                        OpCode.multi,
                        multi(
                                new Part(CREATE_IF_NOT_EXISTS, creation(top, 0)),
                                new Part(REMOVE_RECURSIVE, pathAnd(top, -1)),
                                new Part(CHECK_NOT_EXISTS, pathAnd(top, -1)),
                                new Part(CREATE_IF_NOT_EXISTS, creation(top, 0)),
                                new Part(TRY_REMOVE, pathAnd(top + "/a", 5))))))
                .containsExactly("502:0 " + top, "503:0", "501:0", "502:0 " + top, "505:0");
        assertThat(results(call(
                        session,
                        OpCode.multi,
                        multi(
                                new Part(REMOVE_RECURSIVE, pathAnd(top, -1)),
                                new Part(CHECK_NOT_EXISTS, pathAnd("/zookeeper", -1))))))
                .containsExactly("-1:0", "-1:" + Code.NODEEXISTS.intValue());
        assertThat(stock.zk().getChildren(top, false)).isEmpty();
        BinaryInputArchive reads = call(
                session,
                OpCode.multiRead,
                multi(
                        new Part(OpCode.exists, watchable(top + "/missing")),
                        new Part(FILTERED_LIST, list(top, 0)),
                        new Part(LIST_RECURSIVE, pathAnd("/zookeeper", 1)),
                        new Part(OpCode.getData, watchable(top + "/missing"))));
        assertThat(header(reads)).isEqualTo(new MultiHeader(OpCode.exists, false, Code.NONODE.intValue()));
        assertThat(header(reads)).isEqualTo(new MultiHeader(OpCode.getChildren2, false, OK));
        assertThat(names(reads)).isEmpty();
        assertThat(stat(reads)).isEqualTo(stock.zk().exists(top, false));
        assertThat(header(reads)).isEqualTo(new MultiHeader(LIST_RECURSIVE, false, OK));
        assertThat(names(reads)).containsExactly("/zookeeper/config");
        assertThat(header(reads)).isEqualTo(new MultiHeader(OpCode.getData, false, Code.NONODE.intValue()));
        assertThat(header(reads)).isEqualTo(new MultiHeader(-1, true, -1));
    }

    @Test
    void watchersAreNotifiedOfEachRemovedZnode() throws Exception {
        Ensemble ensemble = testbed.ensemble(List.of(QUORATE), ENABLED).start();
        try (RawSession session = new RawSession(ensemble.member(1), SESSION_MILLIS);
                StockClient stock = StockClient.connect(ensemble)) {
            for (String path : List.of("/t", "/t/a", "/t/b")) {
                call(session, CREATE_IF_NOT_EXISTS, creation(path, 0));
            }
            var events = new StockClient.Events();
            stock.zk().addWatch("/t", events, org.apache.zookeeper.AddWatchMode.PERSISTENT_RECURSIVE);
            call(session, REMOVE_RECURSIVE, pathAnd("/t", -1));
            Eventually.holds(
                    "each deletion is notified",
                    () -> events.ofZnodes().equals(List.of("NodeDeleted /t/a", "NodeDeleted /t/b", "NodeDeleted /t")));
        }
    }

    // ---- beside servers of Apache

    private Ensemble start(List<Flavor> flavors) {
        return testbed.ensemble(flavors, ENABLED).startLedBy(3);
    }

    @Test
    void zooKeeperFollowersApplyTheResultingTxns() throws Exception {
        Ensemble ensemble = start(List.of(APACHE, QUORATE, QUORATE));
        RandomGenerator random = new SplittableRandom(17);
        for (int id = 2; id <= 3; id++) {
            try (RawSession session = new RawSession(ensemble.member(id), SESSION_MILLIS)) {
                for (int i = 0; i < 150; i++) {
                    Part part = any(random);
                    Reply answer = random.nextInt(3) == 0
                            ? session.ask(OpCode.multi, multi(part, any(random), any(random)))
                            : session.ask(part.type, part.body);
                    assertThat(answer.error()).isNotEqualTo(Code.UNIMPLEMENTED.intValue());
                }
            }
        }
        Agreement.stopAndAssertSameData(ensemble);
    }

    private static Part any(RandomGenerator random) {
        StringBuilder path = new StringBuilder();
        for (int i = 0; i <= random.nextInt(3); i++) {
            path.append('/').append((char) ('a' + random.nextInt(2)));
        }
        return switch (random.nextInt(8)) {
            case 0 -> new Part(REMOVE_RECURSIVE, pathAnd(path.toString(), random.nextInt(9)));
            case 1 -> new Part(TRY_REMOVE, pathAnd(path.toString(), random.nextInt(2) - 1));
            case 2 -> new Part(CHECK_NOT_EXISTS, pathAnd(path + "/never", -1));
            case 3 ->
                new Part(CHECK_STAT, stat(path.toString(), -1, new Stat(-1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1)));
            default -> new Part(CREATE_IF_NOT_EXISTS, creation(path.toString(), 0));
        };
    }

    @Test
    void underALeaderOfApacheOnlyReadsAreOfferedAndNothingHangs() throws Exception {
        Ensemble ensemble = start(List.of(QUORATE, QUORATE, APACHE));
        Member follower = ensemble.member(1);
        try (RawSession session = new RawSession(follower, SESSION_MILLIS);
                StockClient stock = StockClient.connect(follower)) {
            assertThat(flags(session)).containsExactly(0b1100_0101, 0b1011_0110);
            stock.create("/p");
            stock.create("/p/e", CreateMode.EPHEMERAL);
            assertThat(names(call(session, FILTERED_LIST, list("/p", 2)))).containsExactly("e");
            assertThat(session.ask(OpCode.multi, multi(new Part(TRY_REMOVE, pathAnd("/p", -1))))
                            .error())
                    .isEqualTo(Code.MARSHALLINGERROR.intValue());
            assertThat(session.ask(TRY_REMOVE, pathAnd("/p/e", -1)).error()).isEqualTo(Code.UNIMPLEMENTED.intValue());
            assertThat(session.isClosed()).isTrue();
            assertThat(stock.zk().exists("/p/e", false)).isNotNull();
        }
    }
}
