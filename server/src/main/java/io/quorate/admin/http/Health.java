package io.quorate.admin.http;

import io.quorate.admin.Fields;
import io.quorate.admin.Json;
import io.quorate.admin.Mode;
import io.quorate.admin.ServerStats;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Status;
import java.util.ArrayList;
import java.util.List;

/// What whoever restarts servers, sends them clients or is woken at night wants to know of one.
public final class Health {
    private static final long LITTLE_BYTES = 1L << 30;
    private static final long UNKNOWN = -1;

    private final ServerStats stats;

    /// The last known value; a stalled disk is not asked.
    private volatile long freeLogBytes = UNKNOWN;

    public Health(ServerStats stats) {
        this.stats = stats;
    }

    /// Whether events are still being dealt with. If not, nothing but a restart helps. A restart does not help
    /// a server that waits for its disk.
    public boolean isAlive() {
        return stats.diskCondition().isLoopFlushing() || stats.isResponsive();
    }

    /// Whether clients can read and write here.
    public boolean isReady() {
        return stats.status().serving() && !stats.diskCondition().isStalled();
    }

    /// All of it as JSON, with a sentence for each problem.
    public String report() {
        Status status = stats.status();
        if (!stats.diskCondition().isStalled()) {
            freeLogBytes = stats.freeLogBytes();
        }
        List<String> problems = problems();
        return Json.of(new Fields()
                .with("status", problems.isEmpty() ? "ok" : isReady() ? "impaired" : "not serving")
                .with("problems", problems)
                .with("server_state", Mode.of(status))
                .with(
                        "leader_id",
                        status.leader() == null ? null : status.leader().value())
                .with("last_zxid", status.zxid().toString())
                .with("free_log_bytes", freeLogBytes)
                .with("uptime", stats.uptimeMillis()));
    }

    private List<String> problems() {
        Status status = stats.status();
        List<String> problems = new ArrayList<>();
        if (stats.diskCondition().isStalled()) {
            problems.add("The disk has not completed a write within syncLimit, so no clients are served.");
        } else if (status.readOnly()) {
            problems.add("There is no leader, so clients can only read.");
        } else if (!status.serving()) {
            problems.add("No clients are served: this server is in the phase of " + status.phase() + ".");
        }
        if (status.state() == ServerState.LEADING && !status.standalone()) {
            int others = status.voters() - 1;
            int inStep = status.learners().followers();
            if (inStep < others) {
                problems.add("Only " + inStep + " of " + others + " followers are in step with this leader.");
            }
        }
        problems.addAll(stats.diskCondition().failures());
        long free = freeLogBytes;
        if (free != UNKNOWN && free < LITTLE_BYTES) {
            problems.add("Only " + (free >> 20) + " MiB are left where the log is written.");
        }
        return problems;
    }
}
