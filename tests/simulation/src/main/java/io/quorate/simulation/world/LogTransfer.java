package io.quorate.simulation.world;

import io.quorate.runtime.disk.MissedTxns;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Streams a part of the txn log over a link, reading the next piece when the previous one has arrived. Later
/// messages are queued until the end. The log files may change during the transfer.
final class LogTransfer {
    private static final long BETWEEN_PIECES_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// Sends one piece, and runs the callback when the piece has arrived.
    interface Way {
        void send(byte[] piece, Runnable taken);
    }

    private final World world;
    private final ServerProcess sender;
    private final MissedTxns txns;
    private final Way way;
    private final Runnable sent;
    private final Runnable failed;
    private final ArrayDeque<Runnable> behind = new ArrayDeque<>();
    private boolean over;

    /// @param failed closes the link
    LogTransfer(World world, ServerProcess sender, MissedTxns txns, Way way, Runnable sent, Runnable failed) {
        this.world = world;
        this.sender = sender;
        this.txns = txns;
        this.way = way;
        this.sent = sent;
        this.failed = failed;
    }

    void start() {
        goOnLater();
    }

    /// Queues a message until the transfer is complete.
    void behind(Runnable message) {
        behind.add(message);
    }

    void stop() {
        over = true;
        behind.clear();
    }

    private void goOnLater() {
        long nanos = sender.machine().random().nextLong(BETWEEN_PIECES_NANOS);
        world.timeline().after(nanos, this::goOn);
    }

    private void goOn() {
        if (over || sender.isGone()) {
            return;
        }
        if (sender.isFrozen()) {
            world.timeline().at(sender.thawsAtNanos(), this::goOn);
            return;
        }
        sender.touchDisk(this::sendNext);
    }

    private void sendNext() {
        byte @Nullable [] piece;
        try {
            piece = txns.next();
        } catch (IOException e) {
            over = true;
            world.count("log unreadable while it was sent");
            sender.post(txns.failed(String.valueOf(e.getMessage())));
            failed.run();
            return;
        }
        if (piece != null) {
            way.send(piece, this::goOnLater);
            return;
        }
        over = true;
        world.count("history sent from the log");
        sender.post(txns.sent());
        sent.run();
        behind.forEach(Runnable::run);
    }
}
