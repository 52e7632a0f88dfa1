package io.quorate.replica.clients;

import io.quorate.operation.MemoryLimit;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import io.quorate.replica.memory.TreeMemory;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.session.LocalSessions;
import io.quorate.tree.MemoryCost;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides whether there is memory for a new session. Long before there is none, it refuses the addresses that
/// create sessions and abandon them, so that other addresses still get theirs.
final class SessionAdmission {
    /// The abandoned sessions of one address may take this share of the limit.
    private static final int ADDRESS_SHARE = 128;

    private static final int MIN_PER_ADDRESS = 16;

    private record Abandoned(String address, long expiresAtMillis) {}

    private final TreeMemory memory;
    private final History history;
    private final LocalSessions localSessions;
    private final ReplicaClock clock;
    private final ArrayDeque<Abandoned> abandoned = new ArrayDeque<>();
    private final Map<String, Integer> abandonedByAddress = new HashMap<>();

    SessionAdmission(ServerContext context) {
        memory = context.memory();
        history = context.history();
        localSessions = context.localSessions();
        clock = context.clock();
    }

    /// Returns why `address` gets no new session, or null if it does.
    @Nullable
    String refusal(String address) {
        MemoryLimit limit = memory.limit();
        if (!limit.allowsSession(history.preparedTree(), localBytes())) {
            return "no room for another session beside %d"
                    .formatted(history.tree().sessionCount() + localSessions.size());
        }
        forgetExpired();
        int count = abandonedByAddress.getOrDefault(address, 0);
        long maxCount = Math.max(MIN_PER_ADDRESS, limit.bytes() / ADDRESS_SHARE / MemoryCost.SESSION_BYTES);
        return count >= maxCount && areScarce()
                ? "its address has left %d new sessions without closing them".formatted(count)
                : null;
    }

    /// Counts a new session that has lost its connection early and is not closed.
    void onRemoved(ConnectedClient client) {
        if (!client.hasNewSession() || !areScarce()) {
            return;
        }
        long ageMillis = (clock.nowNanos() - client.openedAtNanos()) / 1_000_000;
        boolean exists = localSessions.contains(client.session())
                || history.tree().sessions().containsKey(client.session());
        if (!client.isOpen() || (exists && ageMillis < client.timeoutMillis())) {
            forgetExpired();
            abandoned.add(new Abandoned(client.address(), clock.nowMillis() + client.timeoutMillis()));
            abandonedByAddress.merge(client.address(), 1, Integer::sum);
        }
    }

    private boolean areScarce() {
        return memory.limit().areSessionsScarce(history.tree(), localBytes());
    }

    private long localBytes() {
        return (long) MemoryCost.SESSION_BYTES * localSessions.size();
    }

    private void forgetExpired() {
        while (!abandoned.isEmpty() && abandoned.element().expiresAtMillis <= clock.nowMillis()) {
            abandonedByAddress.computeIfPresent(
                    abandoned.remove().address, (address, count) -> count == 1 ? null : count - 1);
        }
    }
}
