package io.quorate.ensemble;

import io.quorate.command.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Evens out the clients of some servers. A client chooses its next server itself, so this closes a
/// few connections of the crowded servers, counts again, and goes on only while that helps.
final class Rebalance {
    /// Without progress after this many closes, the clients probably do not know the emptier servers.
    private static final int MAX_FUTILE_CLOSES = 30;

    /// ZooKeeper's client waits up to two seconds before it reconnects.
    private static final int MAX_RECONNECT_SECONDS = 5;

    /// A server's reply to a step.
    ///
    /// @param sessions before the step; includes the next three
    /// @param returned sessions that have reconnected to the server that closed them
    record Counts(int closed, int sessions, int returned, int owners, int local) {}

    interface Server {
        String name();

        /// Closes up to `count` connections.
        Counts shed(int count) throws InterruptedException;
    }

    interface Pause {
        void oneSecond() throws InterruptedException;
    }

    private final List<? extends Server> servers;
    private final Consumer<String> out;
    private final List<Counts> counts = new ArrayList<>();

    Rebalance(List<? extends Server> servers, Consumer<String> out) {
        this.servers = servers;
        this.out = out;
    }

    /// @param rate the maximum number of closes per second
    /// @return whether the clients are even in the end
    boolean run(int rate, Pause pause) throws InterruptedException {
        count();
        out.accept("Clients: " + distribution() + ".");
        // The goal is fixed, so that clients that come and go cannot keep the run going.
        int goal = Math.ceilDiv(total(), servers.size());
        int minMissing = missing(goal);
        int futileCloses = 0;
        int futileRounds = 0;
        int closed = 0;
        for (int round = 0; !isEven(); round++) {
            // A client may pass each other crowded server first.
            if (futileCloses >= MAX_FUTILE_CLOSES && futileRounds >= servers.size()) {
                return giveUp("the last " + futileCloses + " disconnects brought no client to an emptier server");
            }
            int now = shed(rate, round);
            if (now == 0) {
                return giveUp("no other client of a crowded server can move");
            }
            closed += now;
            awaitReconnects(pause);
            out.accept("Closed " + Sentences.count(closed, "connection") + ": " + distribution() + ".");
            boolean progress = missing(goal) < minMissing;
            minMissing = Math.min(minMissing, missing(goal));
            futileCloses = progress ? 0 : futileCloses + now;
            futileRounds = progress ? 0 : futileRounds + 1;
        }
        out.accept("The clients are even.");
        return true;
    }

    /// The crowded servers share the rate, and take turns to be first.
    private int shed(int rate, int round) throws InterruptedException {
        List<Integer> crowded = crowded();
        int closed = 0;
        for (int turn = 0; turn < crowded.size() && closed < rate; turn++) {
            int i = crowded.get((turn + round) % crowded.size());
            int share = Math.ceilDiv(rate - closed, crowded.size() - turn);
            closed += servers.get(i).shed(Math.min(share, excess(i))).closed();
        }
        return closed;
    }

    private void awaitReconnects(Pause pause) throws InterruptedException {
        int before = total();
        int seconds = 0;
        do {
            pause.oneSecond();
            count();
        } while (total() < before && ++seconds < MAX_RECONNECT_SECONDS);
    }

    private boolean giveUp(String reason) {
        out.accept("The clients remain uneven: " + reason + ".");
        for (int i : crowded()) {
            Counts stay = counts.get(i);
            explain(i, stay.returned(), "came back. Check that connect strings name all these servers.");
            explain(
                    i,
                    stay.owners(),
                    "with ephemeral znodes stayed. --all moves them too; they may give up their locks.");
            explain(i, stay.local(), "with local sessions stayed, as a move would end these.");
        }
        return false;
    }

    private void explain(int server, int clients, String text) {
        if (clients > 0) {
            out.accept("  At " + servers.get(server).name() + ", " + Sentences.count(clients, "client") + " " + text);
        }
    }

    private void count() throws InterruptedException {
        counts.clear();
        for (Server server : servers) {
            counts.add(server.shed(0));
        }
    }

    private IntStream sessions() {
        return counts.stream().mapToInt(Counts::sessions);
    }

    private int total() {
        return sessions().sum();
    }

    private int missing(int goal) {
        return sessions().map(sessions -> Math.max(0, goal - sessions)).sum();
    }

    /// The clients above the mean. The fullest server always has some.
    private int excess(int server) {
        int max = sessions().max().orElseThrow();
        return counts.get(server).sessions() - Math.min(Math.ceilDiv(total(), servers.size()), max - 1);
    }

    private List<Integer> crowded() {
        return IntStream.range(0, servers.size())
                .filter(i -> excess(i) > 0)
                .boxed()
                .toList();
    }

    /// Each server is within a tenth of the mean, or less than two clients from it.
    private boolean isEven() {
        double mean = (double) total() / servers.size();
        return sessions().allMatch(sessions -> Math.abs(sessions - mean) < Math.max(2, mean / 10));
    }

    private String distribution() {
        return Sentences.list(IntStream.range(0, servers.size())
                .mapToObj(
                        i -> counts.get(i).sessions() + " at " + servers.get(i).name()));
    }
}
