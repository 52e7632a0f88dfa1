package io.quorate.protocol.peer;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;

/// A vote: the preferred leader, the last zxid of its history, the round in which the vote was cast
/// (`electionEpoch` on the wire), and the epoch of the preferred leader's history.
public record Vote(ServerId leader, Zxid zxid, long round, long peerEpoch) {
    /// Whether the zxid must have a 40-bit counter: read with a 32-bit counter, its epoch is far ahead of
    /// `peerEpoch`.
    public boolean hasLongCounter() {
        return peerEpoch > 0 && zxid.epoch() > peerEpoch + 1;
    }
}
