package io.quorate.acceptance.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.TreeImage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Recorder;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.Ids;

/// A chain of pipelined writes. Each is a multi that needs the version of the head that the previous one has left, adds
/// an entry and deletes the oldest. So a write that is lost, repeated or out of order breaks the chain.
final class Ledger implements Activity {
    static final String ROOT = "/ledgers";

    private static final int IN_FLIGHT = 4;
    private static final int ENTRIES = 50;

    private final String path;
    private final Session session;
    private final Recorder latencyMicros;
    private final WriteHistory history = new WriteHistory();

    /// Writes up to this number may still arrive from a session that only the client has given up.
    private int abandoned;

    private record Reply(Code code, long zxid) {}

    Ledger(int number, Session session, Recorder latencyMicros) throws Exception {
        this.path = ROOT + "/" + number;
        this.session = session;
        this.latencyMicros = latencyMicros;
        for (String znode : List.of(ROOT, path, head(), entries())) {
            session.create(znode, "0");
        }
    }

    /// Its version is the number of writes.
    String head() {
        return path + "/head";
    }

    String entries() {
        return path + "/entries";
    }

    int applied() {
        return history.applied();
    }

    private String entry(int number) {
        return String.format(Locale.ROOT, "%s/%010d", entries(), number);
    }

    @Override
    public List<Task> tasks() {
        return List.of(new Task("writer of " + path, Duration.ofMillis(120), this::write));
    }

    private void write() throws Exception {
        long sentNanos = System.nanoTime();
        int first = history.applied() + 1;
        var replies = new ArrayList<CompletableFuture<Reply>>();
        for (int number = first; number < first + IN_FLIGHT; number++) {
            replies.add(send(number));
        }
        boolean inDoubt = false;
        for (int number = first; number < first + IN_FLIGHT; number++) {
            Reply reply = replies.get(number - first).get();
            if (reply.code() == Code.OK) {
                history.onAcknowledged(number, reply.zxid());
                session.onWritten(sentNanos);
            } else if (Session.isTransient(reply.code())
                    || (reply.code() == Code.BADVERSION && (inDoubt || number <= abandoned))) {
                inDoubt = true;
            } else {
                // A loss explains the error best.
                readHead();
                throw new AssertionError("the write %d to %s has failed with %s; the head shows %d writes"
                        .formatted(number, path, reply.code(), history.applied()));
            }
        }
        if (inDoubt) {
            readHead();
        }
        latencyMicros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - sentNanos));
    }

    private CompletableFuture<Reply> send(int number) {
        byte[] data = Integer.toString(number).getBytes(UTF_8);
        var operations = new ArrayList<Op>();
        operations.add(Op.setData(head(), data, number - 1));
        operations.add(Op.create(entry(number), data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        if (number > ENTRIES) {
            operations.add(Op.delete(entry(number - ENTRIES), 0));
        }
        var reply = new CompletableFuture<Reply>();
        history.onSent(number);
        session.zk()
                .multi(
                        operations,
                        (code, _, _, results) -> reply.complete(new Reply(
                                Code.get(code),
                                code == Code.OK.intValue()
                                        ? ((OpResult.SetDataResult) results.getFirst())
                                                .getStat()
                                                .getMzxid()
                                        : 0)),
                        null);
        return reply;
    }

    /// The first read must show the session's own writes. The one after `sync` decides those without a reply.
    private void readHead() throws Exception {
        int expiries = session.expiries();
        history.onRead(session.retry(zk -> zk.exists(head(), false).getVersion()));
        history.onRead(session.retry(zk -> {
            zk.sync(head());
            return zk.exists(head(), false).getVersion();
        }));
        if (session.expiries() != expiries) {
            abandoned = history.sent();
        }
    }

    @Override
    public void verify(TreeImage image) {
        TreeImage.Znode head = image.at(head());
        int count = head.stat().getVersion();
        int known = history.applied();
        history.onRead(count);
        assertThat(count)
                .as("writes to %s, some of which had not happened", path)
                .isLessThanOrEqualTo(Math.max(known, abandoned));
        assertThat(head.data()).as(head()).isEqualTo(Integer.toString(count));
        var expected = new TreeMap<String, String>();
        for (int number = Math.max(1, count - ENTRIES + 1); number <= count; number++) {
            expected.put(entry(number), Integer.toString(number));
        }
        var found = new TreeMap<String, String>();
        image.below(entries()).forEach((name, znode) -> found.put(name, znode.data()));
        assertThat(found).as(entries()).isEqualTo(expected);
    }
}
