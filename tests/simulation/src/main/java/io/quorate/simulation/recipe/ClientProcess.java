package io.quorate.simulation.recipe;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A process of an application: its clock, and its tasks, which wait while it is paused.
final class ClientProcess {
    private static final double MAX_DRIFT = 0.03;

    private final Stage stage;
    private final String name;
    private final RandomGenerator random;
    private final long originNanos;
    private final double rate;

    // After a pause, the threads for timers and for the network run in any order.
    private final Deque<Runnable> dueTimers = new ArrayDeque<>();
    private final Deque<Runnable> arrivals = new ArrayDeque<>();

    private Runnable afterStep = () -> {};
    private long pausedUntilNanos;
    private int timersInTen;
    private boolean running;
    private boolean alive = true;

    ClientProcess(Stage stage, String name) {
        this.stage = stage;
        this.name = name;
        random = stage.streams.stream("process " + name);
        // Some clocks overflow during the run.
        originNanos = random.nextInt(4) == 0 ? Long.MAX_VALUE - random.nextLong(stage.calmAtNanos) : random.nextLong();
        rate = 1 + MAX_DRIFT * Stage.pick(random, -1, -1, 0, 1);
    }

    RandomGenerator random() {
        return random;
    }

    /// Sets what runs after each task.
    void afterStep(Runnable check) {
        afterStep = check;
    }

    long nanoTime() {
        return originNanos + (long) (stage.now() * rate);
    }

    void schedule(long delayNanos, Runnable task) {
        // Rounding must not make the task early by the process's own clock.
        stage.at(stage.now() + (long) (delayNanos / rate) + 3, () -> run(task, dueTimers));
    }

    void onArrival(Runnable task) {
        run(task, arrivals);
    }

    /// Runs a task after the current one, like the next thing that arrives from the network.
    void next(Runnable task) {
        arrivals.add(task);
        if (!running) {
            stage.at(stage.now(), this::resume);
        }
    }

    private void run(Runnable task, Deque<Runnable> backlog) {
        if (alive) {
            backlog.add(task);
            resume();
        }
    }

    void pauseUntil(long nanos) {
        pausedUntilNanos = Math.max(pausedUntilNanos, nanos);
        timersInTen = Stage.pick(random, 0, 5, 10);
        stage.at(nanos, this::resume);
    }

    private void resume() {
        if (running) {
            return;
        }
        running = true;
        while (alive && stage.now() >= pausedUntilNanos && hasBacklog()) {
            boolean timer = arrivals.isEmpty() || (!dueTimers.isEmpty() && random.nextInt(10) < timersInTen);
            (timer ? dueTimers : arrivals).remove().run();
            afterStep.run();
        }
        running = false;
    }

    private boolean hasBacklog() {
        return !dueTimers.isEmpty() || !arrivals.isEmpty();
    }

    /// Also true while tasks wait, such as those that have piled up during a pause.
    boolean isPaused() {
        return stage.now() < pausedUntilNanos || hasBacklog();
    }

    /// The time since the last pause has ended.
    long runningNanos() {
        return isPaused() ? 0 : stage.now() - pausedUntilNanos;
    }

    void exit() {
        alive = false;
    }

    boolean isAlive() {
        return alive;
    }

    void note(Supplier<String> text) {
        stage.journal.note(name, text);
    }

    @Override
    public String toString() {
        return name;
    }
}
