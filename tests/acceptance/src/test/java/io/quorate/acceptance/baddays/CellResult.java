package io.quorate.acceptance.baddays;

/// What the clients of one system have noticed in one {@link Cell}. Long sessions have a timeout of 30 s.
///
/// @param waitSeconds the longest wait of a write of a long session
/// @param recovered whether all long sessions were served again before the trial ended
/// @param disconnectedLong counts a session once, however often it was disconnected
/// @param lostSessions long and short ones
/// @param elections the new epochs, including those of handovers
record CellResult(
        double waitSeconds,
        boolean recovered,
        int disconnectedLong,
        int disconnectedShort,
        int lostSessions,
        long elections) {}
