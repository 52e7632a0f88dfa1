package io.quorate.simulation.plan;

import java.util.Arrays;
import java.util.stream.Collectors;

/// The types of action in a plan. All arguments are numbers: server ids, client numbers, or milliseconds.
/// Server 0 means the current leader, except for `start` and `repair-disk`, where it means all servers.
public enum ActionType {
    START("start", "server"),
    KILL("kill", "server"),
    POWER("power", "server"),
    /// A power failure during the n-th disk operation. For a stopped server, counted from its next start.
    POWER_INSIDE("power-inside", "server operation"),
    /// Like `power-inside`, but only the process is killed.
    KILL_INSIDE("kill-inside", "server operation"),
    /// `point` is the number of a {@link io.quorate.simulation.world.CrashPoint}. `moment` is 0 for right
    /// before it and 1 for right after it. 2 or more is a power failure during a later disk operation, where 2
    /// is the first.
    CRASH_AT("crash-at", "server point moment"),
    /// Isolates the server from the others when it reaches the crash point.
    CUT_OFF_AT("cut-off-at", "server point"),
    POWER_ALL("power-all", ""),
    FREEZE("freeze", "server millis"),
    /// Asks the server for a handover. With successor 0, the leader chooses one.
    HAND_OVER("hand-over", "server successor"),
    /// The server hands over if it leads, and its process ends after `millis`.
    STOP("stop", "server millis"),
    CLOCK_JUMP("clock-jump", "server millis"),
    CLOCK_DRIFT("clock-drift", "server ppm"),
    CUT("cut", "from to"),
    PARTITION("partition", "server..."),
    SLOW_LINK("slow-link", "from to times"),
    BREAK("break", "server server who-notices"),
    /// Breaks only the server's link to the leader. Both ends notice.
    BREAK_LEADER_LINK("break-leader-link", "server"),
    HEAL("heal", ""),
    CUT_CLIENT("cut-client", "client server"),
    BREAK_CLIENTS("break-clients", "server"),
    SLOW_DISK("slow-disk", "server times"),
    FAIL_DISK("fail-disk", "server operation"),
    FILL_DISK("fill-disk", "server bytes"),
    REPAIR_DISK("repair-disk", "server"),
    FLIP("flip", "server"),
    WIPE("wipe", "server"),
    /// Like `wipe`, but without `db.autocreate=false`.
    EMPTY("empty", "server"),
    /// Takes a snapshot of the server's data volumes.
    COPY("copy", "server"),
    /// Restores the last `copy` on a stopped server, if the other servers can know that it is old.
    ROLL_BACK("roll-back", "server"),
    /// `kind` is the number of a {@link io.quorate.simulation.world.Damage}. A running server gets a flipped bit.
    DAMAGE("damage", "server kind"),
    /// Like `damage`, even if the intact disks are no quorum then.
    DAMAGE_ANY("damage-any", "server kind"),
    /// Recovers from the best survivor, and starts it after `millis`; as a quorum alone if `alone` is 1. The listed
    /// servers are lost. Add {@link #REPLACED} to the id of one that gets an empty disk.
    RECOVER("recover", "millis alone server..."),
    /// Applies only if the server has refused to start from its disk.
    REPLACE_DISK("replace-disk", "server"),
    /// Installs and starts a server on a spare machine.
    INSTALL("install", "server"),
    ADD_OBSERVER("add-observer", "server"),
    ADD_VOTER("add-voter", "server"),
    REMOVE("remove", "server"),
    /// Gives the server a new address.
    MOVE("move", "server"),
    /// Gives these servers new ports, in one reconfiguration.
    PORTS("ports", "server..."),
    /// Replaces the member list. Add 100 to the id of an observer. `groups` is the number of voting groups, or
    /// 0 for a simple majority.
    MEMBERS("members", "groups server..."),
    /// Sets the memory limit for the next start of the server; 0 for none.
    MEMORY_LIMIT("memory-limit", "server bytes"),
    PURGE("purge", "server snapshots"),
    OPERATE("operate", "client choice"),
    /// The client sends several requests without waiting.
    PIPELINE("pipeline", "client choice"),
    /// The client leaves its server unnoticed, with writes delayed on the way, and resumes its session.
    ABANDON("abandon", "client choice"),
    /// The client sends a write that is likely to grow the tree.
    GROW("grow", "client choice"),
    /// The client sends a sync and a read.
    SYNC("sync", "client");

    public static final int REPLACED = 100;

    private final String keyword;
    private final String arguments;

    ActionType(String keyword, String arguments) {
        this.keyword = keyword;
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
