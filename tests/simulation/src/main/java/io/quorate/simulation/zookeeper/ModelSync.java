package io.quorate.simulation.zookeeper;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How a model leader synchronizes a learner: from its cached txns, else from its log, else by a snapshot.
///
/// @param begin the first packet
/// @param txns the committed txns that follow
record ModelSync(PeerMessage.FromLeader begin, List<LoggedTxn> txns) {
    static ModelSync choose(Zxid peer, ModelHistory history, ModelDisk disk) {
        Zxid last = history.tree().zxid();
        List<LoggedTxn> recent = history.recent();
        Zxid oldest = recent.isEmpty() ? last : recent.getFirst().zxid();
        Zxid newest = recent.isEmpty() ? last : recent.getLast().zxid();
        boolean proposed = history.pending().stream().anyMatch(txn -> txn.zxid().equals(peer));
        if (peer.equals(last) || proposed) {
            return new ModelSync(new PeerMessage.Diff(peer), List.of());
        }
        if (peer.isAfter(newest) && !peer.isEpochStart()) {
            return new ModelSync(new PeerMessage.Trunc(newest), List.of());
        }
        if (oldest.isAtMost(peer) && peer.isAtMost(newest)) {
            return orSnapshot(walk(peer, recent, last), last);
        }
        if (oldest.isAfter(peer) && disk.logHas(peer)) {
            List<LoggedTxn> logged = new ArrayList<>(disk.logAfter(peer));
            logged.removeIf(txn -> txn.zxid().isAfter(last));
            // The model applies txns before they are in its log.
            Zxid end = logged.isEmpty() ? peer : logged.getLast().zxid();
            if (recent.isEmpty() || oldest.isAtMost(end)) {
                recent.stream().filter(txn -> txn.zxid().isAfter(end)).forEach(logged::add);
                return new ModelSync(new PeerMessage.Diff(last), logged);
            }
        }
        return orSnapshot(null, last);
    }

    private static ModelSync orSnapshot(@Nullable ModelSync sync, Zxid last) {
        return sync == null ? new ModelSync(new PeerMessage.Snap(last), List.of()) : sync;
    }

    private static @Nullable ModelSync walk(Zxid peer, List<LoggedTxn> recent, Zxid last) {
        Zxid before = Zxid.ZERO;
        List<LoggedTxn> missing = new ArrayList<>();
        for (LoggedTxn txn : recent) {
            if (txn.zxid().isAtMost(peer)) {
                before = txn.zxid();
            } else {
                missing.add(txn);
            }
        }
        if (before.equals(peer) || peer.isEpochStart()) {
            return new ModelSync(new PeerMessage.Diff(last), missing);
        }
        boolean sameEpoch = !missing.isEmpty() && missing.getFirst().zxid().epoch() == peer.epoch();
        return sameEpoch ? new ModelSync(new PeerMessage.Trunc(before), missing) : null;
    }
}
