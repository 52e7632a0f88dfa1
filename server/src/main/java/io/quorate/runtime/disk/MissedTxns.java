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

    private final TxnLog log;
    private final Effect.SendLog command;
    private final int chunkBytes;
    private final JuteWriter out = new JuteWriter();
    private @Nullable HistoryReader txns;

    /// @param chunkBytes a chunk ends with the txn that reaches this size
    public MissedTxns(TxnLog log, Effect.SendLog command, int chunkBytes) {
        this.log = log;
        this.command = command;
        this.chunkBytes = chunkBytes;
    }

    /// Checks that the log files hold all txns that a learner has missed, by reading those txns.
    ///
    /// @param isWanted whether the learner is still connected
    public static Event scan(TxnLog log, Effect.SearchLog command, BooleanSupplier isWanted) {
        try (HistoryReader txns = log.history(command.learnerZxid(), command.upTo())) {
            Zxid next = Zxid.UNKNOWN;
            long bytes = 0;
            for (Entry txn = txns.next(); txn != null; txn = txns.next()) {
                next = next.equals(Zxid.UNKNOWN) ? txn.zxid() : next;
                bytes += txn.bytes().length + PeerCodec.COMMITTED_OVERHEAD_BYTES;
                if (bytes > command.maxBytes()) {
                    return new Event.LogUnavailable(command.link(), "the missed txns are too large for a DIFF");
                }
                if (!isWanted.getAsBoolean()) {
                    return new Event.LogUnavailable(command.link(), "the learner has disconnected");
                }
            }
            return new Event.LogPositionFound(command.link(), txns.before(), next);
        } catch (IOException e) {
            return new Event.LogUnavailable(command.link(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public byte @Nullable [] next() throws IOException {
        if (txns == null) {
            txns = log.history(command.from(), command.upTo());
        }
        out.reset();
        Entry txn = txns.next();
        if (txn != null && !txns.before().equals(command.from())) {
            throw new IOException("the log files do not hold the txn " + command.from());
        }
        while (txn != null) {
            PeerCodec.writeCommitted(txn.zxid(), txn.bytes(), out);
            txn = out.size() < chunkBytes ? txns.next() : null;
        }
        return out.size() == 0 ? null : out.toByteArray();
    }

    @Override
    public Event sent() {
        return new Event.LogSent(command.link());
    }

    @Override
    public Event failed(String why) {
        return new Event.LogUnavailable(command.link(), why);
    }

    @Override
    public void close() throws IOException {
        if (txns != null) {
            txns.close();
        }
    }
}
