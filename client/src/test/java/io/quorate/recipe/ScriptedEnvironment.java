package io.quorate.recipe;

import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A clock and replies that a test controls.
final class ScriptedEnvironment implements Environment {
    private record Timer(long atNanos, Runnable task) {}

    final List<Request> requests = new ArrayList<>();
    final Deque<Consumer<Reply>> unanswered = new ArrayDeque<>();
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::atNanos));
    int reconnects;
    private long nowNanos;

    void answer(Response response) {
        unanswered.remove().accept(Reply.of(response));
    }

    void runUntil(int millis) {
        while (!timers.isEmpty() && timers.element().atNanos() <= TimeUnit.MILLISECONDS.toNanos(millis)) {
            Timer due = timers.remove();
            nowNanos = due.atNanos();
            due.task().run();
        }
        nowNanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Override
    public long nanoTime() {
        return nowNanos;
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        timers.add(new Timer(nowNanos + delayNanos, task));
    }

    @Override
    public void send(Request request, Consumer<Reply> onReply) {
        requests.add(request);
        unanswered.add(onReply);
    }

    @Override
    public long lastZxid() {
        return 0;
    }

    @Override
    public void reconnect() {
        reconnects++;
    }
}
