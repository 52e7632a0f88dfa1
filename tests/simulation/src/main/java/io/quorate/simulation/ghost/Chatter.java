package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.simulation.report.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Detects servers that exchange election notifications in an endless loop. I-LIVENESS.
final class Chatter {
    /// A normal election needs a few dozen notifications.
    private static final int MOST_IN_A_TICK = 500;

    private static final class Talk {
        private long sinceNanos = Long.MIN_VALUE;
        private int words;
    }

    private record Pair(ServerId from, ServerId to) {}

    // Never iterated, so hash order cannot affect a run.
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
                    "I-LIVENESS", "server %s has sent server %s its vote %s times in one tick", from, to, talk.words);
        }
    }
}
