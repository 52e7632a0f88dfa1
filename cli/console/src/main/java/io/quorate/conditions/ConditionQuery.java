package io.quorate.conditions;

import io.quorate.admin.conditions.Condition;
import io.quorate.admin.conditions.ConditionJson;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.client.ServerAddress;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Asks servers for their conditions. Thread-safe.
///
/// ZooKeeper logs a warning for the word, and a server without a leader does not say what it is. So a server that
/// does not know the word is sent it only once a minute.
public final class ConditionQuery {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<ServerAddress, Long> failedNanos = new ConcurrentHashMap<>();

    /// Whether `server` has sent its conditions, even if there are none.
    public static boolean wereReported(RunningServer server) {
        return server.allows(ConditionJson.WORD);
    }

    /// Empty if they were not reported.
    public static List<Condition> of(RunningServer server) {
        return ConditionJson.parse(server.reply(ConditionJson.WORD)).orElse(List.of());
    }

    public static boolean reports(RunningServer server, ConditionKind kind) {
        return of(server).stream().anyMatch(condition -> condition.is(kind));
    }

    /// Whether the lag of `server` is a condition that its leader, one of `all`, would report.
    public static boolean coversLagOf(RunningServer server, List<RunningServer> all) {
        return wereReported(server)
                && !server.is("observer")
                && all.stream().anyMatch(other -> other.is("leader") && wereReported(other));
    }

    /// Returns `server`, which has been sent `srvr`, with its conditions if it reports any. The reply also
    /// identifies a dedicated leader.
    public RunningServer ask(RunningServer server, Probe probe) {
        if (!server.answersAtAll()) {
            // It may come back as another release.
            failedNanos.remove(server.address());
            return server;
        }
        Long failed = failedNanos.get(server.address());
        boolean mayBeQuorate = server.isQuorate() || server.isLooking();
        if (!mayBeQuorate || (failed != null && System.nanoTime() - failed < PAUSE_NANOS)) {
            return server;
        }
        try {
            String reply = probe.ask(server.address(), ConditionJson.WORD, TIMEOUT_MILLIS);
            if (ConditionJson.parse(reply).isPresent()) {
                Map<String, String> replies = ConditionJson.repliesOfDedicatedLeader(reply);
                return (replies.isEmpty() ? server : server.asDedicatedLeader(replies)).with(ConditionJson.WORD, reply);
            }
        } catch (SocketTimeoutException ignored) {
            // It is busy, and may well know the word.
            return server;
        } catch (IOException ignored) {
            // It has closed the connection.
        }
        failedNanos.put(server.address(), System.nanoTime());
        return server;
    }
}
