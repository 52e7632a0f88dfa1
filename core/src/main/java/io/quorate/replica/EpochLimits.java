package io.quorate.replica;

import io.quorate.model.Zxid;

/// How many txns a leader proposes before it steps down so that a new epoch starts. It may be elected again.
///
/// @param handOver after this zxid counter, the leader steps down as soon as no proposal is outstanding
/// @param last the last usable zxid counter; after it, the leader steps down immediately
public record EpochLimits(long handOver, long last) {
    /// Leaves 268 million txns in which to find a moment without outstanding proposals.
    public static final EpochLimits DEFAULT = new EpochLimits(0xF000_0000L, Zxid.LAST_COUNTER);
}
