package io.quorate.acceptance.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.load.PlainRequests.Content;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/// The checked writer. It sends rounds of pipelined requests, and is the only writer of its subtree.
///
/// Each round extends a chain of multis. A multi needs the version of the head that the previous one has left, adds an
/// entry and deletes the oldest. So a write that is lost, repeated or out of order breaks the chain. If the session
/// must not expire, a round also has {@link PlainRequests}.
public final class Ledger implements Activity {
    static final String ROOT = "/ledgers";

    private static final int IN_FLIGHT = 4;
    private static final int ENTRIES = 50;

    private final String path;
    private final Session session;
    private final LongConsumer latencyMicros;
    private final @Nullable PlainRequests plain;
    private final WriteHistory history = new WriteHistory();

    /// Writes up to this number may still arrive from a session that only the client has given up.
    private int abandoned;

    private record Reply(Code code, long zxid) {}

    private Ledger(String name, Session session, LongConsumer latencyMicros, @Nullable Content content)
            throws Exception {
        this.path = ROOT + "/" + name;
        this.session = session;
        this.latencyMicros = latencyMicros;
        for (String znode : List.of(ROOT, path, head(), entries())) {
            session.create(znode, "0");
        }
        plain = content == null ? null : new PlainRequests(path + "/plain", session, content);
    }

    /// Only the chain, for a session that may expire.
    static Ledger ofChain(String name, Session session, LongConsumer latencyMicros) throws Exception {
        return new Ledger(name, session, latencyMicros, null);
    }

    /// For a session that must not expire.
    static Ledger of(String name, Session session, Content content) throws Exception {
        return new Ledger(name, session, _ -> {}, content);
    }

    /// A writer that fails at the first error. It creates no ephemeral znode, so a local session stays local.
    ///
    /// @param acl of the znodes of the plain requests
    public static Ledger undisturbed(String name, StockClient client, List<ACL> acl, int valueBytes) throws Exception {
        return of(name, Session.undisturbed(name, client), new Content(acl, valueBytes, false));
    }

    /// Lets another session watch the plain requests. Call it before the first round.
    ///
    /// @return a check, for the time after the last round, that the witness has got each event once and in order
    public Runnable watchFrom(StockClient witness) throws Exception {
        return Objects.requireNonNull(plain).watchFrom(witness);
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

    /// Runs one round, and returns when the result of each write is known.
    public void write() throws Exception {
        long sentNanos = System.nanoTime();
        int first = history.applied() + 1;
        // The plain requests have four writes of their own.
        int end = first + (plain == null ? IN_FLIGHT : 1);
        PlainRequests.Round round = plain == null ? null : plain.send();
        var replies = new ArrayList<CompletableFuture<Reply>>();
        for (int number = first; number < end; number++) {
            replies.add(send(number));
        }
        boolean inDoubt = false;
        for (int number = first; number < end; number++) {
            Reply reply = replies.get(number - first).get();
            if (reply.code() == Code.OK) {
                history.onAcknowledged(number, reply.zxid());
                session.onWritten(sentNanos);
            } else if (session.allows(reply.code())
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
        if (round != null) {
            round.finish();
        }
        latencyMicros.accept(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - sentNanos));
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
        if (plain != null) {
            plain.verify(image);
        }
    }
}
