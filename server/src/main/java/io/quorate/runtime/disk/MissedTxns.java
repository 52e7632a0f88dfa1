package io.quorate.runtime.disk;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.storage.log.HistoryReader;
import io.quorate.storage.log.LogReader.Entry;
import io.quorate.storage.log.TxnLog;
import io.quorate.transport.quorum.LongMessage;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Streams the txns that a learner has missed from the log files, each as a proposal and a commit.
public final class MissedTxns implements LongMessage {
    private static final int PIECE_BYTES = 64 << 10;

    private final TxnLog log;
    private final Effect.SendLog order;
    private final int pieceBytes;
    private final JuteWriter out = new JuteWriter();
    private @Nullable HistoryReader txns;

    MissedTxns(TxnLog log, Effect.SendLog order) {
        this(log, order, PIECE_BYTES);
    }

    /// @param pieceBytes a chunk ends with the txn that reaches this size
    public MissedTxns(TxnLog log, Effect.SendLog order, int pieceBytes) {
        this.log = log;
        this.order = order;
        this.pieceBytes = pieceBytes;
    }

    /// Checks that the log files hold all txns that a learner has missed, by reading those txns.
    ///
    /// @param isWanted whether the learner is still connected
    public static Event survey(TxnLog log, Effect.SurveyLog order, BooleanSupplier isWanted) {
        try (HistoryReader txns = log.history(order.learners(), order.upTo())) {
            Zxid next = Zxid.UNKNOWN;
            long bytes = 0;
            for (Entry txn = txns.next(); txn != null; txn = txns.next()) {
                next = next.equals(Zxid.UNKNOWN) ? txn.zxid() : next;
                bytes += txn.bytes().length + PeerCodec.COMMITTED_HEAD_BYTES;
                if (bytes > order.mostBytes()) {
                    return new Event.LogUnproven(order.link(), "the missed txns are too large for a DIFF");
                }
                if (!isWanted.getAsBoolean()) {
                    return new Event.LogUnproven(order.link(), "the learner has disconnected");
                }
            }
            return new Event.LogSurveyed(order.link(), txns.before(), next);
        } catch (IOException e) {
            return new Event.LogUnproven(order.link(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public byte @Nullable [] next() throws IOException {
        HistoryReader source = txns;
        if (source == null) {
            source = log.history(order.from(), order.upTo());
            txns = source;
        }
        out.reset();
        Entry txn = source.next();
        if (txn != null && !source.before().equals(order.from())) {
            throw new IOException("the log files do not hold the txn " + order.from());
        }
        while (txn != null) {
            PeerCodec.writeCommitted(txn.zxid(), txn.bytes(), out);
            txn = out.size() < pieceBytes ? source.next() : null;
        }
        return out.size() == 0 ? null : out.toByteArray();
    }

    @Override
    public Event sent() {
        return new Event.LogSent(order.link());
    }

    @Override
    public Event failed(String why) {
        return new Event.LogUnproven(order.link(), why);
    }

    @Override
    public void close() throws IOException {
        if (txns != null) {
            txns.close();
        }
    }
}
