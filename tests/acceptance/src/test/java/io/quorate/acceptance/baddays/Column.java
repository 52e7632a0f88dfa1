package io.quorate.acceptance.baddays;

import java.util.Locale;

/// A figure that is compared, and its tolerance. Less is better.
enum Column {
    TWO_OWNERS("two owners, s"),
    DEAD_LOCK("dead holder's lock free, s"),
    DISCONNECTS("disconnects"),
    NEEDLESS_DISCONNECTS("disconnects of 30 s sessions by faults up to 5 s"),
    LOST_SESSIONS("lost sessions"),
    FAILED_REQUESTS("failed requests"),
    ELECTIONS("elections"),
    LONGEST_WAIT("longest wait, s");

    private static final double TICK_SECONDS = 2;

    /// The Java client waits for up to this time, at random, before it reconnects.
    static final double RECONNECT_SECONDS = 1;

    final String title;

    Column(String title) {
        this.title = title;
    }

    private double figure(Result result) {
        return switch (this) {
            case TWO_OWNERS -> result.twoOwnersSeconds();
            case DEAD_LOCK -> result.deadLockSeconds();
            case DISCONNECTS -> result.disconnects();
            case NEEDLESS_DISCONNECTS -> result.needlessDisconnects();
            case LOST_SESSIONS -> result.lostSessions();
            case FAILED_REQUESTS -> result.failedRequests();
            case ELECTIONS -> result.elections();
            case LONGEST_WAIT -> result.longestWaitSeconds();
        };
    }

    boolean isWorse(Result quorate, Result zooKeeper, Schedule schedule) {
        if (schedule.overload() != null && this != TWO_OWNERS) {
            return isWorseUnderLoad(figure(quorate), figure(zooKeeper));
        }
        return figure(quorate) > (this == TWO_OWNERS ? 0 : figure(zooKeeper)) + tolerance(schedule);
    }

    /// Load may make an ensemble slow. Clients that it disconnects try again at random times, so those counts vary.
    private boolean isWorseUnderLoad(double quorate, double zooKeeper) {
        return this != LONGEST_WAIT && quorate > (this == ELECTIONS ? zooKeeper : 1.25 * zooKeeper + 1);
    }

    /// By how much chance can make two runs of one system differ. A fault hits one server, so a count can differ by
    /// those clients of one server for which chance decides. `docs/bad-days.md` has the resulting numbers.
    double tolerance(Schedule schedule) {
        int writers = Client.countAtOneServer(client -> client.writes() && schedule.canDisconnect(client));
        return switch (this) {
            case TWO_OWNERS, NEEDLESS_DISCONNECTS, ELECTIONS -> 0;
            // Sessions expire at ticks, and followers report their sessions twice per tick.
            case DEAD_LOCK -> 1.5 * TICK_SECONDS;
            // The two ensembles elect different leaders, so a later fault can hit a moved client in only one of them.
            case DISCONNECTS ->
                Client.countAtOneServer(client -> schedule.isBorderline(client) || schedule.canHitTwice(client));
            // A client that gives up has a third of its timeout left. For the Java client with the shortest session,
            // the wait before it reconnects can take most of that.
            case LOST_SESSIONS -> Client.of(Client.CURATOR).stream().anyMatch(schedule::canDisconnect) ? 1 : 0;
            // A disconnect fails a request only if one is in flight at that moment.
            case FAILED_REQUESTS -> writers;
            // A write begins up to one pause after the fault. Servers notice a long fault at a tick.
            case LONGEST_WAIT -> Client.WRITE_PAUSE_MILLIS / 1e3 + RECONNECT_SECONDS + (writers > 0 ? TICK_SECONDS : 0);
        };
    }

    String format(Result result) {
        double value = figure(result);
        return switch (this) {
            case DEAD_LOCK -> (result.deadLocksAreFree() ? "" : "> ") + Math.round(value);
            case TWO_OWNERS, LONGEST_WAIT -> value == 0 ? "0" : String.format(Locale.ROOT, "%.1f", value);
            case DISCONNECTS, NEEDLESS_DISCONNECTS, LOST_SESSIONS, FAILED_REQUESTS, ELECTIONS ->
                Long.toString(Math.round(value));
        };
    }
}
