package io.quorate.replica.roles.follower;

import io.quorate.model.Sentence;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Event;
import java.util.ArrayDeque;

/// Truncates the log. No txn may be appended until that is complete, so the leader's packets wait.
final class Truncating extends FollowerPhase {
    private final ReceivingHistory next;
    private final ArrayDeque<PeerMessage.FromLeader> waiting = new ArrayDeque<>();
    private long waitingBytes;

    Truncating(ReceivingHistory next) {
        super(next);
        this.next = next;
    }

    @Override
    public String name() {
        return "synchronization";
    }

    FollowerPhase enter(Zxid end) {
        if (context.standing().rollbacks().refusesTruncation(end)) {
            link.fail(Sentence.of("leader %s lacks committed txns; reconnects to keep them aside", role.master()));
        } else if (!history.needsFilesFor(end) || makeRoomForTree()) {
            history.truncate(end);
        }
        return this;
    }

    @Override
    public FollowerPhase onPacket(PeerMessage.FromLeader message) {
        waiting.add(message);
        if (message instanceof PeerMessage.Proposal(LoggedTxn txn)) {
            waitingBytes += txn.encoded().length;
        } else if (message instanceof PeerMessage.Inform(LoggedTxn txn)) {
            waitingBytes += txn.encoded().length;
        }
        // Allows for a DIFF from the leader's txn cache, and the same amount of new txns.
        if (waitingBytes > 2 * context.settings().txnCacheBytes()) {
            link.fail(Sentence.of("the leader sent more txns than fit in memory while the log was being truncated"));
        }
        return this;
    }

    @Override
    public FollowerPhase onEvent(Event event) {
        if (event instanceof Event.TruncationRefused(Zxid zxid)) {
            context.onTruncationRefused();
            failAndRequireSnapshot(Sentence.of("cannot truncate the log to zxid %s, which it does not contain", zxid));
        }
        return event instanceof Event.LogTruncated ? resume() : this;
    }

    private FollowerPhase resume() {
        next.proposals.startAt(history.lastLogged());
        FollowerPhase phase = next;
        while (!waiting.isEmpty() && !link.hasFailed()) {
            phase = phase.onPacket(waiting.removeFirst());
        }
        return phase;
    }
}
