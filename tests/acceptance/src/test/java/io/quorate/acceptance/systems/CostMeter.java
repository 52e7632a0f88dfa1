package io.quorate.acceptance.systems;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.data.Stat;

/// Measures what an event in the ensemble costs a system.
record CostMeter(Ensemble ensemble, RealSystem system, RunningSystem running) {
    private static final Pattern OWNER = Pattern.compile("(?m)^0x(\\p{XDigit}+):$");

    /// @param lostSessions only those with ephemeral znodes: a system closes others when they are idle
    /// @param failedOver whether another session is the system's own leader now
    record Cost(long stallMillis, int lostSessions, boolean failedOver, long exits) {
        @Override
        public String toString() {
            return "%d | %d | %d | %d".formatted(stallMillis, lostSessions, failedOver ? 1 : 0, exits);
        }
    }

    Cost measure(Runnable event) {
        Set<String> owners = awaitConnectedOwners(ensemble.members());
        long master = awaitMaster().getEphemeralOwner();
        long exits = running.exits();
        running.awaitProgress();
        long _ = running.takeStallMillis();

        event.run();

        owners.removeAll(awaitConnectedOwners(ensemble.members()));
        running.awaitProgress();
        return new Cost(
                running.takeStallMillis(),
                owners.size(),
                awaitMaster().getEphemeralOwner() != master,
                running.exits() - exits);
    }

    /// Blocks until each session with ephemeral znodes is connected to one of these servers, or has expired.
    static Set<String> awaitConnectedOwners(List<Member> servers) {
        return Eventually.yields("all owners of ephemeral znodes are connected", Duration.ofMinutes(2), () -> {
            Set<String> owners = OWNER.matcher(Ensemble.leaderAmong(servers).ask("dump"))
                    .results()
                    .map(match -> "sid=0x" + match.group(1) + ",")
                    .collect(Collectors.toCollection(HashSet::new));
            var connections = new StringBuilder();
            for (Member member : servers) {
                connections.append(member.ask("cons"));
            }
            assertThat(owners).isNotEmpty();
            assertThat(connections).contains(owners);
            return Optional.of(owners);
        });
    }

    /// The server to which the system's own leader is connected.
    Member serverOfMaster() {
        return Eventually.yields("the leader of " + system.title + " is connected", () -> {
            String session = "sid=0x%x,".formatted(awaitMaster().getEphemeralOwner());
            for (Member member : ensemble.members()) {
                if (member.ask("cons").contains(session)) {
                    return Optional.of(member);
                }
            }
            return Optional.empty();
        });
    }

    /// The znode of the system's own leader.
    private Stat awaitMaster() {
        try (StockClient client = StockClient.connect(ensemble)) {
            return Eventually.yields(system.title + " has a leader", () -> {
                List<Stat> candidates = new ArrayList<>();
                for (String path : ZKUtil.listSubTreeBFS(client.zk(), system.election)) {
                    Stat stat = client.zk().exists(path, false);
                    if (stat != null && stat.getEphemeralOwner() != 0) {
                        candidates.add(stat);
                    }
                }
                return candidates.stream().min(Comparator.comparingLong(Stat::getCzxid));
            });
        }
    }
}
