package io.quorate.simulation.plan;

import io.quorate.simulation.world.CrashPoint;
import io.quorate.simulation.world.EnsembleSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/// A plan under construction.
final class PlanBuilder {
    final RandomGenerator random;
    final EnsembleSettings setting;
    final int clients;
    private final long millis;
    private final List<Action> actions = new ArrayList<>();

    PlanBuilder(RandomGenerator random, EnsembleSettings setting) {
        this.random = random;
        this.setting = setting;
        this.clients = 1 + random.nextInt(6);
        this.millis = (20 + random.nextInt(180)) * (long) setting.tickMillis();
    }

    /// The duration of the storm.
    long millis() {
        return millis;
    }

    void add(long atMillis, ActionType actionType, long... arguments) {
        actions.add(Action.at(atMillis, actionType, arguments));
    }

    /// All actions, sorted by time.
    List<Action> actions() {
        return actions.stream()
                .sorted(Comparator.comparingLong(Action::atMillis))
                .toList();
    }

    /// A random server id, or 0 for the current leader.
    int serverOrLeader() {
        return random.nextInt(5) == 0 ? 0 : anyServer();
    }

    int anyServer() {
        return 1 + random.nextInt(setting.machines());
    }

    int serverOtherThan(int server) {
        return server == 0 || setting.machines() == 1
                ? anyServer()
                : 1 + (server + random.nextInt(setting.machines() - 1)) % setting.machines();
    }

    int anyClient() {
        return 1 + random.nextInt(clients);
    }

    /// A random duration of up to `ticks` ticks.
    long millis(int ticks) {
        return random.nextLong((long) ticks * setting.tickMillis());
    }

    /// A random duration for a fault: usually a few ticks, sometimes much longer.
    long faultDuration() {
        return random.nextInt(4) == 0 ? millis(80) : millis(8);
    }

    /// A random operation of a random client.
    void operate(long atMillis) {
        add(atMillis, ActionType.OPERATE, anyClient(), random.nextLong());
    }

    ActionType killOrPower() {
        return random.nextBoolean() ? ActionType.KILL : ActionType.POWER;
    }

    /// The number of one of these crash points.
    int anyOf(List<CrashPoint> points) {
        return points.get(random.nextInt(points.size())).number();
    }
}
