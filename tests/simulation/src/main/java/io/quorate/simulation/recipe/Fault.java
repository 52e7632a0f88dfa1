package io.quorate.simulation.recipe;

import java.util.Locale;

/// The faults of the runs. Each run has a few kinds, because many kinds together would mask each other's effects.
public enum Fault {
    // At random times.
    SHORT_PAUSE,
    LONG_PAUSE,
    CLIENT_CUT_FROM_ITS_SERVER,
    CLIENT_CUT_FROM_ALL_SERVERS,
    SILENT_CONNECTION,
    BROKEN_CONNECTION,
    PROCESS_RESTART,
    PROCESS_CLOSES,
    SECOND_PROCESS_WITH_THE_SAME_ID,
    OPERATOR_DELETES_A_CONTENDER,
    OPERATOR_DELETES_A_REGISTRATION,
    SERVER_PARTITION,
    SERVER_PARTITION_WITH_A_CLIENT,
    ONE_WAY_PARTITION,
    SERVER_CRASH,
    SERVER_PAUSE,
    LAGGING_SERVER,
    SLOW_FLUSHES,
    HANDOVER,
    OUTAGE_OF_ALL_SERVERS,

    // At a request or its reply.
    LOST_REQUEST,
    LOST_REPLY,
    LATE_REQUEST,
    LATE_REPLY,
    PAUSE_BEFORE_A_REPLY,
    CRASH_BEFORE_A_REPLY,
    PAUSE_DURING_A_HANDSHAKE,
    FOLLOWER_CUT_AFTER_A_REPLY,
    DELETION_WHILE_A_WRITE_IS_IN_DOUBT;

    private final String text = "fault: " + name().toLowerCase(Locale.ROOT).replace('_', ' ');

    /// The name of its counter.
    public String text() {
        return text;
    }
}
