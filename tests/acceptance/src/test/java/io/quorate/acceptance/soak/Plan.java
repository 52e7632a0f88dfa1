package io.quorate.acceptance.soak;

import io.quorate.acceptance.harness.Fault.Stops;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The steps that a seed chooses.
final class Plan {
    /// Servers 1 to 3 are members all the time.
    static final int FOUNDERS = 3;

    /// Some faults end before the servers time out, and others after `syncLimit`.
    private static final int MIN_MILLIS = 300;

    private static final int MAX_MILLIS = 7_000;

    private final RandomGenerator random;
    private final int longLived;

    /// @param target the id of the server that the action hits
    /// @param leader the id of the server that leads at the start
    /// @param time how long the fault lasts after its first effects
    record Step(Action action, int target, int leader, Duration time) {
        @Override
        public String toString() {
            return "%s (target %d, leader %d, %d ms)".formatted(action.name(), target, leader, time.toMillis());
        }
    }

    Plan(long seed) {
        random = new SplittableRandom(seed);
        longLived = anyServer();
    }

    /// The id of the server that no round stops.
    int longLived() {
        return longLived;
    }

    /// The steps that stop all servers. The first one needs servers of the last release.
    List<Step> opening() {
        return Action.all().stream()
                .filter(action -> action.stops() == Stops.ALL)
                .map(this::step)
                .toList();
    }

    /// Each of the other actions once, in a random order.
    List<Step> nextRound() {
        var steps = new ArrayList<>(Action.all().stream()
                .filter(action -> action.stops() != Stops.ALL)
                .map(this::step)
                .toList());
        Collections.shuffle(steps, random);
        return steps;
    }

    private Step step(Action action) {
        Duration time = Duration.ofMillis(random.nextInt(MIN_MILLIS, MAX_MILLIS));
        if (action == Action.Operation.OBSERVER) {
            // So it leads, observes and follows in each round.
            return new Step(action, longLived, longLived, time);
        }
        int target = switch (action.stops()) {
            case TARGET -> anyServerExcept(longLived);
            case OTHERS -> longLived;
            case NONE, ALL -> anyServer();
        };
        return new Step(action, target, random.nextBoolean() ? target : anyServerExcept(target), time);
    }

    private int anyServer() {
        return 1 + random.nextInt(FOUNDERS);
    }

    private int anyServerExcept(int id) {
        return 1 + (id + random.nextInt(FOUNDERS - 1)) % FOUNDERS;
    }
}
