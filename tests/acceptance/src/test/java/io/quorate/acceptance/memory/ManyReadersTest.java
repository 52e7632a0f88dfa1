package io.quorate.acceptance.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.RawSession.Body;
import io.quorate.acceptance.load.Parallel;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.WatcherEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Together, the clients wait for many times the server's heap of 192 MB. None that reads is disconnected.
@Tag("long")
final class ManyReadersTest extends OnTestbed {
    private static final int SESSION_MILLIS = 120_000;
    private static final int EVENT_XID = -1;
    private static final int RECURSIVE = 1;
    private static final int VALUE_BYTES = 60_000;
    private static final int VALUES = 600;

    private final List<RawSession> sessions = new ArrayList<>();
    private Member member;

    @BeforeEach
    void startAServer() throws Exception {
        Map<String, String> settings = Map.of("maxClientCnxns", "0", "maxSessionTimeout", "120000", "forceSync", "no");
        member = testbed.ensemble(1, settings).asProcesses().start().member(1);
    }

    @AfterEach
    void closeTheSessions() throws IOException {
        for (RawSession session : sessions) {
            session.close();
        }
    }

    @Test
    void allWatchersGetTheEventsOfOneTxn() throws Exception {
        int ephemerals = 20_000;
        RawSession owner = connect(1).getFirst();
        createEphemerals(owner, ephemerals);
        List<RawSession> watchers = connect(300);
        for (RawSession watcher : watchers) {
            watcher.ask(OpCode.addWatch, out -> new AddWatchRequest("/", RECURSIVE).serialize(out, ""));
        }
        owner.send(OpCode.closeSession, _ -> {});
        Parallel.forEach(watchers, watcher -> {
            WatcherEvent event = new WatcherEvent();
            for (int i = 0; i < ephemerals; i++) {
                event.deserialize(watcher.replyTo(EVENT_XID).body(), "");
                assertThat(event.getPath()).isEqualTo(ephemeral(i));
            }
            watcher.ping();
        });
    }

    @Test
    void allClientsGetTheSameLongList() throws Exception {
        createEphemerals(connect(1).getFirst(), 20_000);
        List<RawSession> readers = connect(100);
        List<Integer> xids = new ArrayList<>();
        for (RawSession reader : readers) {
            xids.clear();
            for (int i = 0; i < 20; i++) {
                xids.add(reader.send(OpCode.getChildren, out -> new GetChildrenRequest("/", false).serialize(out, "")));
            }
        }
        Parallel.forEach(readers, reader -> {
            for (int xid : xids) {
                assertThat(reader.replyTo(xid).body().readInt("")).isEqualTo(20_001);
            }
        });
    }

    @Test
    void allClientsGetTheValuesThatTheyAskForAtOnce() throws Exception {
        writeValues(connect(1).getFirst(), true);
        List<RawSession> readers = connect(20);
        List<List<Integer>> xids = Parallel.map(readers, ManyReadersTest::askForAllValues);
        for (int i = 0; i < readers.size(); i++) {
            for (int xid : xids.get(i)) {
                assertThat(readers.get(i).replyTo(xid).body().readBuffer("")).hasSize(VALUE_BYTES);
            }
        }
    }

    @Test
    void clientsThatDoNotReadCannotKeepOldValuesUntilTheHeapIsFull() throws Exception {
        RawSession writer = connect(1).getFirst();
        writeValues(writer, true);
        for (RawSession stopped : connect(8)) {
            askForAllValues(stopped);
            writeValues(writer, false);
        }
        Eventually.holds("clients are disconnected", () -> member.logAfter(0).contains("too much unread output"));
        writer.ping();
    }

    private List<RawSession> connect(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            sessions.add(new RawSession(member, SESSION_MILLIS));
        }
        return List.copyOf(sessions.subList(sessions.size() - count, sessions.size()));
    }

    private static String ephemeral(int number) {
        return "/member-%06d".formatted(number);
    }

    private static void createEphemerals(RawSession owner, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            owner.createEphemeral(ephemeral(i));
        }
    }

    private static void writeValues(RawSession writer, boolean areNew) throws IOException {
        byte[] value = new byte[VALUE_BYTES];
        for (int i = 0; i < VALUES; i++) {
            String path = "/" + i;
            Body create = out -> new CreateRequest(path, value, Ids.OPEN_ACL_UNSAFE, 0).serialize(out, "");
            Body set = out -> new SetDataRequest(path, value, -1).serialize(out, "");
            assertThat(writer.ask(areNew ? OpCode.create : OpCode.setData, areNew ? create : set)
                            .error())
                    .isZero();
        }
    }

    /// After short replies, the server takes many requests at once.
    private static List<Integer> askForAllValues(RawSession reader) throws IOException {
        for (int i = 0; i < 100; i++) {
            reader.ping();
        }
        List<Integer> xids = new ArrayList<>();
        for (int i = 0; i < VALUES; i++) {
            String path = "/" + i;
            xids.add(reader.send(OpCode.getData, out -> new GetDataRequest(path, false).serialize(out, "")));
        }
        return xids;
    }
}
