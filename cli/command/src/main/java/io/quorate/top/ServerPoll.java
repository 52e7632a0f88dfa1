package io.quorate.top;

import io.quorate.client.ServerAddress;
import io.quorate.conditions.ConditionQuery;
import io.quorate.conditions.DedicatedLeader;
import io.quorate.probe.Concurrently;
import io.quorate.probe.FourLetterWord;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Asks one server periodically in a thread of its own, so that a slow one delays no other.
final class ServerPoll {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int GLANCE_MILLIS = 500;

    /// The replies to these words rarely change, or are expensive for a server with many sessions or watches.
    private static final Set<String> EXPENSIVE_WORDS = Set.of("envi", "dump", "wchc");

    private static final long EXPENSIVE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// ZooKeeper interprets this word as a frame length, and logs a warning.
    private static final String ONLY_QUORATE = "hotp";

    private final ServerAddress address;
    private final List<ServerAddress> others;
    private final Probe probe;
    private final ConditionQuery conditions = new ConditionQuery();
    private final Listener listener;
    private final Thread thread;
    private final Semaphore changes = new Semaphore(0);
    private volatile PollPlan plan;

    /// When each word was sent.
    private final Map<String, Long> sent = new HashMap<>();

    private boolean isQuorate;

    /// Hands an update from the thread of a server to the thread that owns the ensemble.
    interface Listener {
        void update(Consumer<Ensemble> update) throws InterruptedException;
    }

    ServerPoll(ServerAddress address, List<ServerAddress> all, Probe probe, PollPlan plan, Listener listener) {
        others = all.stream().filter(other -> !other.equals(address)).toList();
        this.address = address;
        this.probe = probe;
        this.plan = plan;
        this.listener = listener;
        thread = Thread.ofPlatform().daemon().name("ask " + address).start(this::run);
    }

    void follow(PollPlan next) {
        if (!next.equals(plan)) {
            plan = next;
            changes.release();
        }
    }

    void close() {
        thread.interrupt();
    }

    private void run() {
        try {
            boolean replies = false;
            boolean first = true;
            long startedNanos = 0;
            while (true) {
                PollPlan now = plan;
                long delay = TimeUnit.SECONDS.toNanos(now.delaySeconds());
                boolean due = first || (!now.paused() && System.nanoTime() - startedNanos >= delay);
                if (due) {
                    first = false;
                    startedNanos = System.nanoTime();
                    replies = askState(startedNanos);
                }
                if (replies && now.asks(address)) {
                    askDetails(now, due);
                }
                long rest = Math.max(0, startedNanos + delay - System.nanoTime());
                if (now.paused()) {
                    changes.acquire();
                } else if (changes.tryAcquire(rest, TimeUnit.NANOSECONDS)) {
                    changes.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            // The program ends.
            Thread.currentThread().interrupt();
        }
    }

    private boolean askState(long askedNanos) throws InterruptedException {
        listener.update(ensemble -> ensemble.server(address).asked(askedNanos));
        RunningServer server = RunningServer.askBriefly(address, probe, TIMEOUT_MILLIS);
        isQuorate = server.isQuorate();
        if (server.isServing()) {
            server = server.askAlso("mntr", probe, TIMEOUT_MILLIS);
        }
        long repliedNanos = System.nanoTime();
        RunningServer replies = identified(conditions.ask(server, probe));
        listener.update(ensemble -> ensemble.replied(replies, repliedNanos, LocalTime.now(ZoneId.systemDefault())));
        return server.isServing();
    }

    /// Only the other servers show that a ZooKeeper leads with `leaderServes=no`.
    private RunningServer identified(RunningServer server) throws InterruptedException {
        if (!server.isLooking() || ConditionQuery.wereReported(server)) {
            return server;
        }
        List<RunningServer> all = new ArrayList<>(List.of(server));
        all.addAll(Concurrently.ask(others, other -> RunningServer.askBriefly(other, probe, GLANCE_MILLIS)));
        return DedicatedLeader.infer(all, probe).getFirst();
    }

    private void askDetails(PollPlan now, boolean due) throws InterruptedException {
        sent.keySet().retainAll(now.words());
        for (String word : now.words()) {
            Long before = sent.get(word);
            boolean old = before == null
                    || (EXPENSIVE_WORDS.contains(word) ? System.nanoTime() - before > EXPENSIVE_INTERVAL_NANOS : due);
            if (old && (isQuorate || !word.equals(ONLY_QUORATE))) {
                sent.put(word, System.nanoTime());
                askDetail(word);
            }
        }
    }

    private void askDetail(String word) throws InterruptedException {
        try {
            String text = probe.ask(address, word, TIMEOUT_MILLIS);
            boolean refused = FourLetterWord.isNotAllowed(text);
            long nanos = System.nanoTime();
            listener.update(ensemble -> ensemble.server(address).replied(word, refused ? null : text, nanos));
            if (refused && word.equals("cons")) {
                // `stat` has fewer fields than `cons`, but is allowed more often.
                askDetail("stat");
            }
        } catch (IOException ignored) {
            // The next round shows whether the server still replies.
        }
    }
}
