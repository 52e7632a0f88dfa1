package io.quorate.simulation.world;

import io.quorate.runtime.disk.MissedTxns;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Streams a part of the txn log over a link, reading the next piece when the previous one has arrived. Later
/// messages are queued until the end. The log files may change during the transfer.
final class LogTransfer {
    private static final long MAX_PIECE_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// Sends one piece, and runs the callback when the piece has arrived.
    interface PieceSender {
        void send(byte[] piece, Runnable onArrival);
    }

    private final World world;
    private final ServerProcess sender;
    private final MissedTxns txns;
    private final PieceSender pieceSender;
    private final Runnable sent;
    private final Runnable failed;
    private final ArrayDeque<Runnable> queued = new ArrayDeque<>();
    private boolean stopped;

    /// @param failed closes the link
    LogTransfer(
            World world,
            ServerProcess sender,
            MissedTxns txns,
            PieceSender pieceSender,
            Runnable sent,
            Runnable failed) {
        this.world = world;
        this.sender = sender;
        this.txns = txns;
        this.pieceSender = pieceSender;
        this.sent = sent;
        this.failed = failed;
    }

    void start() {
        resumeLater();
    }

    /// Queues a message until the transfer is complete.
    void enqueue(Runnable message) {
        queued.add(message);
    }

    void stop() {
        stopped = true;
        queued.clear();
    }

    private void resumeLater() {
        long nanos = sender.machine().random().nextLong(MAX_PIECE_DELAY_NANOS);
        world.scheduler().after(nanos, this::resume);
    }

    private void resume() {
        if (!stopped && sender.canRunNow(this::resume)) {
            sender.useDisk(this::sendNext);
        }
    }

    private void sendNext() {
        byte @Nullable [] piece;
        try {
            piece = txns.next();
        } catch (IOException e) {
            stopped = true;
            world.count("log unreadable while it was sent");
            sender.post(txns.failed(String.valueOf(e.getMessage())));
            failed.run();
            return;
        }
        if (piece != null) {
            pieceSender.send(piece, this::resumeLater);
            return;
        }
        stopped = true;
        world.count("history sent from the log");
        sender.post(txns.sent());
        sent.run();
        queued.forEach(Runnable::run);
    }
}
