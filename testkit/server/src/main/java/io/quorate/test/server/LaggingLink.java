package io.quorate.test.server;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import java.util.ArrayDeque;

/// Holds back the leader's commits, so that a follower serves reads from an old state.
///
/// Proposals, pings and renewals pass, so the follower still counts for the quorum and never times out. It catches up
/// whenever one of its clients waits for the leader: for a sync, a write, or a new connection.
final class LaggingLink {
    /// The follower keeps its unapplied txns in memory, so it catches up when they exceed this size.
    private static final long MAX_BEHIND_BYTES = 64 << 20;

    /// About the memory that a txn takes besides its bytes.
    private static final int TXN_OVERHEAD_BYTES = 300;

    private final InProcessServer follower;
    private final LinkId link;

    /// The uncommitted proposals that no client of the follower waits for.
    private final ArrayDeque<Zxid> unawaited = new ArrayDeque<>();

    private final ArrayDeque<PeerMessage.Commit> held = new ArrayDeque<>();
    private long behindBytes;

    LaggingLink(InProcessServer follower, LinkId link) {
        this.follower = follower;
        this.link = link;
    }

    void deliver(PeerMessage.FromLeader message) {
        if (message instanceof PeerMessage.Flushed) {
            // The follower would commit by itself.
            return;
        }
        if (message instanceof PeerMessage.Commit commit && commit.zxid().equals(unawaited.peek())) {
            unawaited.remove();
            held.add(commit);
            return;
        }
        if (message instanceof PeerMessage.Proposal(LoggedTxn txn)) {
            onProposal(txn);
        } else if (message instanceof PeerMessage.CommitAndActivate activation) {
            unawaited.remove(activation.zxid());
            catchUp();
        } else if (!(message instanceof PeerMessage.LeaderPing
                || message instanceof PeerMessage.InSync
                || message instanceof PeerMessage.Expiries
                || message instanceof PeerMessage.Renewed)) {
            catchUp();
        }
        post(message);
    }

    private void onProposal(LoggedTxn txn) {
        behindBytes += txn.encoded().length + TXN_OVERHEAD_BYTES;
        if (behindBytes <= MAX_BEHIND_BYTES
                && !follower.clients().awaitsTxnOf(txn.header().session())) {
            unawaited.add(txn.zxid());
        }
    }

    void catchUp() {
        held.forEach(this::post);
        held.clear();
        behindBytes = 0;
    }

    private void post(PeerMessage.FromLeader message) {
        follower.post(new Event.FromLeader(link, message));
    }
}
