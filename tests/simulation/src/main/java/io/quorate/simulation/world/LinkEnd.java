package io.quorate.simulation.world;

import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.peer.PacketReader;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.runtime.disk.MissedTxns;
import io.quorate.transport.quorum.ControlCopies;
import io.quorate.transport.quorum.IncomingSnapshots;
import io.quorate.transport.quorum.SharedSnapshotEncodings;
import io.quorate.transport.quorum.SnapshotMessage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One end of a connection between a learner and a leader. Messages travel in their real wire format.
final class LinkEnd {
    /// Where the link breaks during a snapshot transfer.
    enum SnapshotBreak {
        NONE,
        HALFWAY,
        AT_END
    }

    private final ServerProcess owner;
    private final PacketReader packets = new PacketReader(JuteReader.MAX_BUFFER_BYTES);
    private final LinkId id;
    private final boolean atLearner;
    private final Scheduler scheduler;
    private final Channel out;
    private final Channel control;
    private final ControlCopies copies;
    private boolean offersControl;
    private boolean hasControl;
    private @Nullable LinkEnd far;
    private boolean closed;
    private @Nullable LogTransfer transfer;
    private IncomingSnapshots.@Nullable Transfer incoming;
    private byte[] snapshotInFlight = {};

    LinkEnd(ServerProcess owner, LinkId id, boolean atLearner, Scheduler scheduler, NetworkPath path) {
        this.owner = owner;
        this.id = id;
        this.atLearner = atLearner;
        this.scheduler = scheduler;
        out = new Channel(scheduler, path);
        control = new Channel(scheduler, path);
        copies = new ControlCopies(atLearner, JuteReader.MAX_BUFFER_BYTES, scheduler.nowNanos());
    }

    static void connect(LinkEnd one, LinkEnd other) {
        one.far = other;
        other.far = one;
        one.out.setEndpoints(one.new TransferProgress());
        other.out.setEndpoints(other.new TransferProgress());
    }

    /// Reports the progress of a long transfer from this end to both ends.
    private final class TransferProgress implements Channel.Endpoints {
        @Override
        public boolean receiverExists() {
            return !far().owner.isStopped();
        }

        @Override
        public boolean receiverIsReading() {
            return !far().owner.isFrozen();
        }

        @Override
        public void onBytesSent() {
            reportProgress();
        }

        @Override
        public void onPartReceived() {
            far().reportProgress();
            far().onRead(0);
        }
    }

    private void reportProgress() {
        if (!closed) {
            owner.post(new Event.TransferProgress(id));
        }
    }

    LinkId id() {
        return id;
    }

    ServerProcess owner() {
        return owner;
    }

    LinkEnd far() {
        return Objects.requireNonNull(far);
    }

    void send(PeerMessage message) {
        sendInOrder(() -> sendNow(message));
    }

    private void sendInOrder(Runnable message) {
        if (transfer == null) {
            message.run();
        } else {
            transfer.queued.add(message);
        }
    }

    private void sendNow(PeerMessage message) {
        JuteWriter writer = new JuteWriter();
        PeerCodec.write(message, writer);
        byte[] bytes = writer.toByteArray();
        out.send(bytes.length, () -> far().arrived(bytes));
        copies.onBytesSent(bytes.length, scheduler.nowNanos());
        if (message instanceof PeerMessage.UpToDate && offersControl) {
            copies.onOffered();
        } else if (ControlCopies.isControl(message)) {
            copies.onSent(message, scheduler.nowNanos());
            if (copies.hasUnsent()) {
                scheduler.after(ControlCopies.DELAY_NANOS, this::sendCopies);
            }
        }
    }

    private void sendCopies() {
        if (hasControl && !closed && copies.hasUnsent() && owner.canRunNow(this::sendCopies)) {
            byte[] bytes = copies.takeUnsent();
            control.send(bytes.length, () -> {
                int _ = far().copies.read(bytes, 0, bytes.length);
                far().deliverCopies();
            });
        }
    }

    private void onRead(int bytes) {
        copies.onBytesRead(bytes, scheduler.nowNanos());
        deliverCopies();
    }

    private void deliverCopies() {
        if (!closed) {
            copies.deliver(id, false, scheduler.nowNanos(), owner::postCopy);
        }
    }

    private void arrived(byte[] bytes) {
        for (int at = 0; at < bytes.length && !closed; at += packets.consumedBytes()) {
            if (atLearner) {
                var message = Objects.requireNonNull(packets.readFromLeader(bytes, at, bytes.length - at));
                incoming = owner.connections().snapshots().onLeaderMessage(message);
                if (message instanceof PeerMessage.UpToDate && far().offersControl) {
                    copies.onOffered();
                    hasControl = true;
                    far().hasControl = true;
                }
                if (copies.takeOriginal(message)) {
                    owner.post(new Event.FromLeader(id, message));
                }
            } else {
                var message = Objects.requireNonNull(packets.readFromLearner(bytes, at, bytes.length - at));
                offersControl |=
                        ControlCopies.isSupportedBy(message) && !owner.machine().isForeign();
                if (copies.takeOriginal(message)) {
                    owner.post(new Event.FromLearner(id, message));
                }
            }
        }
        onRead(bytes.length);
    }

    /// Streams txns from the log, as fast as the receiver reads them.
    void sendLog(World world, MissedTxns txns) {
        sendInOrder(() -> {
            transfer = new LogTransfer(world, txns);
            transfer.resumeLater();
        });
    }

    void sendSnapshot(Effect.SendSnapshot order, SnapshotBreak fault) {
        sendInOrder(() -> sendSnapshotNow(order, fault));
    }

    private void sendSnapshotNow(Effect.SendSnapshot order, SnapshotBreak fault) {
        JuteWriter stream = new JuteWriter();
        try (var message = new SnapshotMessage(new SharedSnapshotEncodings(), order.tree(), order.alreadyReceived())) {
            for (byte[] piece = message.next(); piece != null; piece = message.next()) {
                stream.writeBytes(piece);
            }
        } catch (IOException e) {
            fail();
            return;
        }
        far().snapshotInFlight = stream.toByteArray();
        out.send(fault == SnapshotBreak.HALFWAY ? stream.size() / 2 : stream.size(), () -> {
            if (fault != SnapshotBreak.HALFWAY) {
                far().snapshotArrived();
            }
            if (fault != SnapshotBreak.NONE) {
                far().lost();
                lost();
            }
        });
    }

    private void snapshotArrived() {
        if (!closed) {
            IncomingSnapshots.Transfer complete = Objects.requireNonNull(incoming);
            complete.feed(snapshotInFlight, 0, snapshotInFlight.length);
            incoming = null;
            owner.post(complete.complete(id));
        }
    }

    private void fail() {
        close();
        owner.post(new Event.LinkLost(id));
    }

    // ---- closing

    /// Closes this end. The other end notices after it has received all earlier messages.
    void close() {
        end();
        out.finish(() -> far().lost());
    }

    /// Notifies the owner that the connection is lost.
    void lost() {
        if (!closed) {
            end();
            breakOff();
            owner.post(new Event.LinkLost(id));
        }
    }

    /// Drops the owner's messages in flight, without notifying the other end.
    void breakOff() {
        out.breakOff();
        control.breakOff();
    }

    private void end() {
        closed = true;
        owner.connections().forget(id);
        if (incoming != null) {
            // A snapshot is simulated as one message. If the link breaks, half of it has arrived.
            incoming.feed(snapshotInFlight, 0, snapshotInFlight.length / 2);
            incoming.interrupt();
            incoming = null;
        }
        if (transfer != null) {
            transfer.stop();
        }
    }

    /// Streams a part of the txn log, reading the next piece when the previous one has arrived. Later messages are
    /// queued until the end. The log files may change during the transfer.
    private final class LogTransfer {
        private static final long MAX_PIECE_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

        private final World world;
        private final MissedTxns txns;
        private final ArrayDeque<Runnable> queued = new ArrayDeque<>();
        private boolean stopped;

        LogTransfer(World world, MissedTxns txns) {
            this.world = world;
            this.txns = txns;
        }

        void stop() {
            stopped = true;
            queued.clear();
        }

        void resumeLater() {
            world.scheduler().after(owner.machine().random().nextLong(MAX_PIECE_DELAY_NANOS), this::resume);
        }

        private void resume() {
            if (!stopped && owner.canRunNow(this::resume)) {
                owner.useDisk(this::sendNext);
            }
        }

        private void sendNext() {
            byte @Nullable [] piece;
            try {
                piece = txns.next();
            } catch (IOException e) {
                stopped = true;
                world.count("log unreadable while it was sent");
                owner.post(txns.failed(String.valueOf(e.getMessage())));
                fail();
                return;
            }
            if (piece != null) {
                out.send(piece.length, () -> {
                    far().arrived(piece);
                    reportProgress();
                    resumeLater();
                });
                return;
            }
            stopped = true;
            world.count("history sent from the log");
            owner.post(txns.sent());
            transfer = null;
            queued.forEach(Runnable::run);
        }
    }
}
