package io.quorate.acceptance.baddays;

/// What the clients of one system have noticed during one schedule. A time is that of the worst lock or client; a
/// count is the sum of all clients.
///
/// @param deadLockSeconds from a holder's death until the next client has its lock, or else until the end
/// @param longestWaitSeconds from the first attempt of a write until its success, or else until the end
/// @param needlessDisconnects those of long sessions, from the start of a brief fault until the next fault
record Result(
        double twoOwnersSeconds,
        double deadLockSeconds,
        boolean deadLocksAreFree,
        int disconnects,
        int lostSessions,
        int failedRequests,
        double longestWaitSeconds,
        int elections,
        int needlessDisconnects) {}
