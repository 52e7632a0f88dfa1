package io.quorate.runtime.loop;

import io.quorate.replica.Effects;
import io.quorate.replica.Event;
import io.quorate.replica.Replica;
import io.quorate.replica.Status;
import io.quorate.runtime.ExitCode;
import io.quorate.runtime.lifecycle.FatalErrorHandler;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.transport.HomeLoop;
import io.quorate.tree.Tree;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Steps the replica: takes what has happened, publishes what the replica has become, and has the effects carried out.
///
/// All of it happens on one event loop, between two looks at the sockets. So a request that comes in there is answered
/// in the same round, and no thread wakes another for it.
public final class ReplicaLoop {
    /// Events between two looks at the clock, and between two flushes of what is said to clients and peers, at most.
    private static final int BATCH_EVENTS = BatchPace.MOST;

    /// What more events need would push out of the processor's caches what the first ones need.
    private static final int EVENTS_AHEAD = 64;

    /// A loop that has ended says nothing.
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Replica replica;
    private final HomeLoop home;
    private final EventInbox inbox;
    private final EffectExecutor executor;
    private final LiveServerStats stats;
    private final ReplicaMetrics metrics;
    private final FatalErrorHandler fatalErrors;
    private final Effects effects = new Effects();
    private final BatchPace pace = new BatchPace();
    private final ActiveClients activeClients = new ActiveClients();

    /// For when the loop is told to come here, if nothing else brings it here before; `Long.MAX_VALUE` if it is not.
    private long alarmNanos = Long.MAX_VALUE;

    /// Set while the replica is stepped, so it stays set if that fails: nothing goes on from there.
    private boolean stopped;

    public ReplicaLoop(
            Replica replica,
            HomeLoop home,
            EventInbox inbox,
            EffectExecutor executor,
            LiveServerStats stats,
            ReplicaMetrics metrics,
            FatalErrorHandler fatalErrors) {
        this.replica = replica;
        this.home = home;
        this.inbox = inbox;
        this.executor = executor;
        this.stats = stats;
        this.metrics = metrics;
        this.fatalErrors = fatalErrors;
    }

    public void start() {
        home.execute(() -> guarded(() -> {
            replica.start(now(), effects);
            finishBatch();
            setAlarm();
            inbox.ring(() -> home.execute(this::takeTurn));
        }));
    }

    /// Something has happened that no port and no disk tells of. From any thread.
    public void post(Event event) {
        inbox.postAtOnce(event);
    }

    /// Waits until the replica has been asked between two batches; null if it does not go on. From any thread but the
    /// event loop's.
    public <T> @Nullable T ask(Function<Replica, T> question) {
        CompletableFuture<@Nullable T> answer = new CompletableFuture<>();
        home.execute(() -> answer.complete(stopped ? null : question.apply(replica)));
        return answer.completeOnTimeout(null, PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /// Returns once the events that are there have been dealt with.
    public void stop() throws InterruptedException {
        inbox.close();
        CountDownLatch done = new CountDownLatch(1);
        home.execute(() -> {
            while (!stopped && (inbox.hasMore(takesRequests()) || executor.wakeAtNanos() != Long.MAX_VALUE)) {
                guarded(this::work);
            }
            stopped = true;
            done.countDown();
        });
        done.await();
    }

    private void takeTurn() {
        guarded(this::work);
        if (!stopped && inbox.hasMore(takesRequests())) {
            home.executeNextRound(this::takeTurn);
        }
    }

    private void guarded(Runnable work) {
        if (!stopped) {
            stopped = true;
            fatalErrors.guarded("replica", ExitCode.UNEXPECTED, () -> {
                work.run();
                stopped = false;
            });
        }
    }

    /// Requests wait while the disk does not keep up. The loop itself must not: the replica needs the time to notice a
    /// stalled disk. A server that does not serve only rejects clients.
    private boolean takesRequests() {
        return executor.hasRoom() || !stats.status().serving();
    }

    private void work() {
        List<Event> events = inbox.take(takesRequests() ? pace.events() : 0);
        for (int from = 0; from == 0 || from < events.size(); from += BATCH_EVENTS) {
            batch(events.subList(from, Math.min(from + BATCH_EVENTS, events.size())));
        }
        setAlarm();
    }

    private void batch(List<Event> events) {
        long began = System.nanoTime();
        activeClients.heard(events, began);
        replica.step(now(), effects);
        for (int i = 0; i < events.size(); i++) {
            if (i % EVENTS_AHEAD == 0) {
                replica.lookAhead(events.subList(i, Math.min(i + EVENTS_AHEAD, events.size())));
            }
            replica.step(events.get(i), effects);
        }
        finishBatch();
        long tookNanos = System.nanoTime() - began;
        if (!events.isEmpty() && events.getFirst() instanceof Event.ClientRequest) {
            // What peers and the disk say comes first, and one word of theirs may let a thousand txns be applied: that
            // tells nothing of what a request costs.
            pace.took(events.size(), tookNanos);
        }
        metrics.worked(events.size(), tookNanos);
    }

    private void finishBatch() {
        // Published first: who hears an answer and asks for the state must not get one from before.
        Status now = replica.status();
        Tree tree = replica.tree();
        stats.diskCondition().setStalled(replica.isDiskStalled());
        stats.publish(now, tree);
        metrics.became(now);
        metrics.holds(tree);
        // Learners have something to say while the disk is busy: that they have the txn.
        boolean quiet = now.learners().connected() == 0 && activeClients.isOneAtMost(System.nanoTime());
        executor.carryOut(effects.drain(), quiet);
    }

    /// An alarm that comes too early does no harm, so a later time needs no new one.
    private void setAlarm() {
        long wake = Math.min(replica.wakeAtNanos(), executor.wakeAtNanos());
        if (wake < alarmNanos) {
            alarmNanos = wake;
            home.executeIn(wake - System.nanoTime(), () -> {
                if (alarmNanos == wake) {
                    alarmNanos = Long.MAX_VALUE;
                    takeTurn();
                }
            });
        }
    }

    private static Event.Tick now() {
        return new Event.Tick(System.nanoTime(), System.currentTimeMillis());
    }
}
