package io.quorate.runtime.http;

import io.quorate.admin.Fields;
import io.quorate.admin.Json;
import io.quorate.admin.Mode;
import io.quorate.admin.ServerStats;
import io.quorate.admin.conditions.ConditionJson;
import io.quorate.admin.conditions.ImpasseAdvice;
import io.quorate.model.Sentence;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Impasse;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Status;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Liveness, readiness and a health report, for supervisors, load balancers and alerts.
final class Health {
    private static final long LOW_DISK_BYTES = 1L << 30;
    private static final long UNKNOWN = -1;

    private final ServerStats stats;

    /// The last known value, which is reported while the disk is stalled.
    private volatile long freeLogBytes = UNKNOWN;

    private @Nullable Sentence firstAdvice;

    Health(ServerStats stats) {
        this.stats = stats;
    }

    /// Whether the replica still processes events; if not, the server needs a restart. A server that waits for
    /// its disk counts as alive, because a restart would not help.
    boolean isAlive() {
        return stats.isResponsive();
    }

    /// Whether clients can read and write here.
    boolean isReady() {
        return stats.status().serving() && isWorking();
    }

    /// Further lines for `/ready` if this server needs the operator's command or patience; otherwise empty.
    String readinessAdvice(@Nullable Impasse impasse) {
        Sentence advice = firstOf(impasse == null ? null : ImpasseAdvice.of(impasse));
        String rejoining = stats.status().rejoining().reason() == Rejoin.NONE
                ? ""
                : "This server is rejoining, and does not count for a quorum. Stop no other voter until it is ready.\n";
        return advice == null ? rejoining : rejoining + advice + "\n";
    }

    /// Kubernetes merges only the events with equal texts, so the holdings stay those of the first reply.
    private synchronized @Nullable Sentence firstOf(@Nullable Sentence advice) {
        if (advice == null
                || firstAdvice == null
                || !ImpasseAdvice.gist(firstAdvice).equals(ImpasseAdvice.gist(advice))) {
            firstAdvice = advice;
        }
        return firstAdvice;
    }

    /// Unlike {@link #isReady}, this includes a leader with `leaderServes=no`.
    boolean isWorking() {
        return stats.status().isActive()
                && !stats.isStopping()
                && !stats.diskCondition().isStalled();
    }

    /// Returns the health report as JSON, with a sentence for each problem. The conditions do not affect `status`.
    ///
    /// @param withDetails whether the reader may see znodes, clients and files
    /// @param withLogins whether the details may name logins
    String report(boolean withDetails, boolean withLogins) {
        Status status = stats.status();
        if (!stats.diskCondition().isStalled()) {
            freeLogBytes = stats.freeLogBytes();
        }
        List<String> problems = problems();
        return Json.of(new Fields()
                .with("status", problems.isEmpty() ? "ok" : isWorking() ? "impaired" : "not serving")
                .with("problems", problems)
                .with(
                        ConditionJson.LIST,
                        stats.conditions().stream()
                                .map(condition -> withDetails ? condition : condition.withoutDetail())
                                .map(condition -> withLogins ? condition : condition.withoutLogins())
                                .map(ConditionJson::fields)
                                .toList())
                .with("server_state", Mode.of(status))
                .with(
                        "leader_id",
                        status.leader() == null ? null : status.leader().value())
                .with("holding_clients", status.holding())
                .with("last_zxid", status.zxid().toString())
                .with("free_log_bytes", freeLogBytes)
                .with("uptime", stats.uptimeMillis()));
    }

    private static String effectOfStall(Status status) {
        if (!status.serving()) {
            return ", so no clients are served.";
        }
        return status.standalone() ? ", so no writes are served." : ". Clients are served until too many txns wait.";
    }

    private List<String> problems() {
        Status status = stats.status();
        List<String> problems = new ArrayList<>();
        if (stats.isStopping()) {
            problems.add("The server is stopping.");
        }
        if (stats.diskCondition().isStalled()) {
            problems.add("The disk has not completed a write within syncLimit" + effectOfStall(status));
        } else if (status.readOnly()) {
            problems.add("There is no leader, so clients can only read.");
        } else if (status.holding()) {
            problems.add("Clients stay connected, but their requests are held: this server is in the " + status.phase()
                    + " phase.");
        } else if (!status.isActive()) {
            problems.add("No clients are served: this server is in the " + status.phase() + " phase.");
        }
        if (status.state() == ServerState.LEADING && !status.standalone()) {
            int others = status.voters() - 1;
            int synchronizedFollowers = status.learners().followers();
            if (synchronizedFollowers < others) {
                problems.add("Only " + synchronizedFollowers + " of " + others
                        + " followers are synchronized with this leader.");
            }
        }
        problems.addAll(stats.diskCondition().failures());
        long free = freeLogBytes;
        if (free != UNKNOWN && free < LOW_DISK_BYTES) {
            problems.add("Only " + (free >> 20) + " MiB are free on the disk of the txn log.");
        }
        return problems;
    }
}
