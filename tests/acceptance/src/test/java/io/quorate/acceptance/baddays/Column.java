package io.quorate.acceptance.baddays;

import java.util.Locale;

/// A figure that is compared, and the noise that is allowed for it. Less is better.
enum Column {
    TWO_OWNERS("two owners, s"),
    DEAD_LOCK("dead holder's lock free, s"),
    DISCONNECTS("disconnects"),
    LOST_SESSIONS("lost sessions"),
    FAILED_REQUESTS("failed requests"),
    LONGEST_WAIT("longest wait, s");

    static final String NOISE = """
            Allowed noise: 3 s for a dead holder's lock; 1 s and a quarter for the longest wait; a quarter for counts. \
            Disconnects and failed requests may also differ by the clients for which a pause lasts between one and two \
            thirds of the session timeout. Quorate must never have two owners, whatever ZooKeeper has.
            """;

    final String title;

    Column(String title) {
        this.title = title;
    }

    private double figure(Result result) {
        return switch (this) {
            case TWO_OWNERS -> result.twoOwnersSeconds();
            case DEAD_LOCK -> result.deadLockSeconds();
            case DISCONNECTS -> result.disconnects();
            case LOST_SESSIONS -> result.lostSessions();
            case FAILED_REQUESTS -> result.failedRequests();
            case LONGEST_WAIT -> result.longestWaitSeconds();
        };
    }

    boolean isWorse(Result quorate, Result zooKeeper, Schedule schedule) {
        double theirs = figure(zooKeeper);
        double limit = switch (this) {
            case TWO_OWNERS -> 0;
            // Sessions expire at ticks, and followers report their sessions twice per tick.
            case DEAD_LOCK -> theirs + 3;
            case DISCONNECTS, FAILED_REQUESTS -> theirs * 1.25 + schedule.borderlineClients();
            case LOST_SESSIONS -> theirs * 1.25;
            // The Java client waits for up to a second, at random, before it reconnects.
            case LONGEST_WAIT -> theirs * 1.25 + 1;
        };
        return figure(quorate) > limit;
    }

    String format(Result result) {
        double value = figure(result);
        return switch (this) {
            case DEAD_LOCK -> (result.deadLocksAreFree() ? "" : "> ") + Math.round(value);
            case TWO_OWNERS, LONGEST_WAIT -> value == 0 ? "0" : String.format(Locale.ROOT, "%.1f", value);
            case DISCONNECTS, LOST_SESSIONS, FAILED_REQUESTS -> Long.toString(Math.round(value));
        };
    }
}
