package io.quorate.simulation.plan;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/// The types of action in a plan. All arguments are numbers: server ids, client numbers, or milliseconds.
/// Server 0 means the current leader, except for `start` and `repair-disk`, where it means all servers.
public enum ActionType {
    START("server"),
    KILL("server"),
    POWER("server"),
    /// A power failure during the n-th disk operation. For a stopped server, counted from its next start.
    POWER_INSIDE("server operation"),
    /// Like `power-inside`, but only the process is killed.
    KILL_INSIDE("server operation"),
    /// `point` is the number of a {@link io.quorate.simulation.world.CrashPoint}. `moment` is 0 for right
    /// before it and 1 for right after it. 2 or more is a power failure during a later disk operation, where 2
    /// is the first.
    CRASH_AT("server point moment"),
    /// Isolates the server from the others when it reaches the crash point.
    CUT_OFF_AT("server point"),
    POWER_ALL(""),
    FREEZE("server millis"),
    /// Asks the server for a handover. With successor 0, the leader chooses one.
    HAND_OVER("server successor"),
    /// The server hands over if it leads, and its process ends after `millis`.
    STOP("server millis"),
    CLOCK_JUMP("server millis"),
    CLOCK_DRIFT("server ppm"),
    CUT("from to"),
    PARTITION("server..."),
    SLOW_LINK("from to times"),
    BREAK("server server who-notices"),
    /// Breaks only the server's link to the leader. Both ends notice.
    BREAK_LEADER_LINK("server"),
    HEAL(""),
    CUT_CLIENT("client server"),
    BREAK_CLIENTS("server"),
    SLOW_DISK("server times"),
    /// Each event takes the server's process this long, until it restarts.
    SLOW_CPU("server micros"),
    FAIL_DISK("server operation"),
    FILL_DISK("server bytes"),
    REPAIR_DISK("server"),
    FLIP("server"),
    WIPE("server"),
    /// Like `wipe`, but without `db.autocreate=false`.
    EMPTY("server"),
    /// Takes a snapshot of the server's data volumes.
    COPY("server"),
    /// Restores the last `copy` on a stopped server, if the other servers can know that it is old.
    ROLL_BACK("server"),
    /// `kind` is the number of a {@link io.quorate.simulation.world.Damage}. A running server gets a flipped bit.
    DAMAGE("server kind"),
    /// Like `damage`, even if the intact disks are no quorum then.
    DAMAGE_ANY("server kind"),
    /// Recovers from the best survivor, and starts it after `millis`; as a quorum alone if `alone` is 1. The listed
    /// servers are lost. Add {@link #REPLACED} to the id of one that gets an empty disk.
    RECOVER("millis alone server..."),
    /// Applies only if the server has refused to start from its disk.
    REPLACE_DISK("server"),
    /// Installs and starts a server on a spare machine.
    INSTALL("server"),
    ADD_OBSERVER("server"),
    ADD_VOTER("server"),
    REMOVE("server"),
    /// Gives the server a new address.
    MOVE("server"),
    /// Gives these servers new ports, in one reconfiguration.
    PORTS("server..."),
    /// Replaces the member list. Add 100 to the id of an observer. `groups` is the number of voting groups, or
    /// 0 for a simple majority.
    MEMBERS("groups server..."),
    /// Sets the memory limit for the next start of the server; 0 for none.
    MEMORY_LIMIT("server bytes"),
    PURGE("server snapshots"),
    /// An operator limits every client to this many requests per second, for the rest of the run.
    LIMIT("rate"),
    /// A further client keeps 60 writes of this size in flight for `millis`.
    IMPORT("server bytes millis"),
    OPERATE("client choice"),
    /// The client sends several requests without waiting.
    PIPELINE("client choice"),
    /// The client leaves its server unnoticed, with writes delayed on the way, and resumes its session.
    ABANDON("client choice"),
    /// The client sends a write that is likely to grow the tree.
    GROW("client choice"),
    /// The client creates a certain znode, syncs, and deletes the znode, without waiting.
    RACE_WRITE("client"),
    /// The client reads the znode of `race-write`.
    RACE_READ("client"),
    /// The client creates an ephemeral znode, which upgrades a local session, and closes its session, without waiting.
    END_SESSION("client"),
    /// The client sends a sync and a read.
    SYNC("client");

    public static final int REPLACED = 100;

    private final String keyword = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final String arguments;

    ActionType(String arguments) {
        this.arguments = arguments;
    }

    /// The keyword in the text form of a plan.
    public String keyword() {
        return keyword;
    }

    /// Whether the action accepts this number of arguments.
    boolean takes(int count) {
        int named = arguments.isEmpty() ? 0 : arguments.split(" ").length;
        return arguments.endsWith("...") ? count >= named - (this == RECOVER ? 1 : 0) : count == named;
    }

    String usage() {
        return (keyword + " " + arguments).strip();
    }

    /// @throws IllegalArgumentException if the keyword is unknown
    static ActionType of(String keyword) {
        return Arrays.stream(values())
                .filter(actionType -> actionType.keyword.equals(keyword))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + keyword + "' is not an action, expected one of "
                        + Arrays.stream(values()).map(ActionType::keyword).collect(Collectors.joining(", "))));
    }
}
