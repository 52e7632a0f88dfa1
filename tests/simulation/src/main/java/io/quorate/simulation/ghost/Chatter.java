package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.simulation.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Servers tell one another whom they vote for and what they know of a leader; they must not talk without end.
/// I-LIVENESS.
final class Chatter {
    /// An election takes some dozens.
    private static final int MOST_IN_A_TICK = 500;

    private static final class Talk {
        private long sinceNanos = Long.MIN_VALUE;
        private int words;
    }

    private record Pair(ServerId from, ServerId to) {}

    // Only ever asked by key.
    private final Map<Pair, Talk> talks = new HashMap<>();
    private final long tickNanos;

    Chatter(int tickMillis) {
        tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
    }

    void told(Subject from, ServerId to) {
        Talk talk = talks.computeIfAbsent(new Pair(from.id(), to), _ -> new Talk());
        if (talk.words == 0 || from.nowNanos() - talk.sinceNanos > tickNanos || from.nowNanos() < talk.sinceNanos) {
            talk.sinceNanos = from.nowNanos();
            talk.words = 0;
        }
        if (++talk.words > MOST_IN_A_TICK) {
            throw new Violation(
                    "I-LIVENESS", "server %s has told server %s its vote %s times in a tick", from, to, talk.words);
        }
    }
}
