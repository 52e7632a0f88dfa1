package io.quorate.acceptance.baddays;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.load.Parallel;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.CreateMode;

/// The loads of the busy days.
enum Overload {
    FOLLOWER_LINK("saturated link to one follower"),
    BOTH_LINKS("saturated links to both followers"),
    BOTH_LINKS_FROM_FOLLOWER("the same, with the import at a follower"),
    OBSERVER_LINK("saturated link to an observer"),
    SNAPSHOT("snapshot of 5 MB over such a link"),
    SLOW_CPU("servers run a fifth of the time"),
    SLOW_DISKS("flushes of 200 ms"),
    RECONNECTS("5,000 clients reconnect"),
    WATCHES("100,000 watches fire"),
    EPHEMERALS("a session with 100,000 ephemeral znodes ends");

    private static final int LARGE_BYTES = 20_000;
    private static final int SMALL_BYTES = 100;
    private static final int MANY = 100_000;

    /// Large values at this pace are half as much again as a thin link carries. Where a quorum is faster than that
    /// link, nothing else would limit the import.
    private static final Duration PACE = Duration.ofMillis(66);

    interface Load {
        void run() throws Exception;
    }

    final String description;

    Overload(String description) {
        this.description = description;
    }

    /// Does what must not be measured, before the clients connect.
    ///
    /// @param servers as in {@link Client#server}
    Load prepare(Stress stress, List<Member> servers) throws Exception {
        Member first = servers.get(0);
        Member second = servers.get(1);
        Member leader = servers.get(Client.LEADER);
        return switch (this) {
            case FOLLOWER_LINK, OBSERVER_LINK -> {
                stress.thinOut(leader, second);
                yield () -> stress.importAt(leader, LARGE_BYTES, PACE);
            }
            case BOTH_LINKS, BOTH_LINKS_FROM_FOLLOWER -> {
                stress.thinOut(leader, first);
                stress.thinOut(leader, second);
                yield () -> stress.importAt(this == BOTH_LINKS ? leader : first, LARGE_BYTES, Duration.ZERO);
            }
            case SNAPSHOT -> {
                second.kill();
                Testbed.remove(second.versionTwo());
                var _ = stress.create(leader, 25_000, 120, CreateMode.PERSISTENT);
                stress.thinOut(leader, second);
                yield () -> {
                    second.start();
                    stress.importAt(leader, SMALL_BYTES, PACE);
                };
            }
            case SLOW_CPU ->
                () -> Parallel.forEach(
                        List.<Load>of(
                                stress::throttleProcesses, () -> stress.importAt(first, SMALL_BYTES, Duration.ZERO)),
                        Load::run);
            case SLOW_DISKS ->
                () -> {
                    for (Member server : servers) {
                        server.disk().slowDown(200);
                    }
                    stress.importAt(first, LARGE_BYTES, Duration.ZERO);
                };
            case RECONNECTS -> stress.reconnects(5000);
            case WATCHES -> stress.watches(MANY);
            case EPHEMERALS -> stress.create(first, MANY, 0, CreateMode.EPHEMERAL)::close;
        };
    }
}
