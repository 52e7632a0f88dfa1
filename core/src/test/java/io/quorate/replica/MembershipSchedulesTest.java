package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.Schemes;
import io.quorate.model.ServerId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.roles.Replica;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import io.quorate.zab.quorum.Member.Role;
import io.quorate.zab.quorum.TestConfigs;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random schedules of reconfigurations, writes, crashes and partitions. In the end, the members of the last
/// configuration agree on it and have all acknowledged writes.
class MembershipSchedulesTest {
    private static final int POOL = 6;
    private static final int MAX_VOTERS = 5;

    @Test
    void noAcknowledgedWriteIsLostDuringReconfigurations() {
        run(10);
    }

    @Tag("long")
    @Test
    void noAcknowledgedWriteIsLostInManySchedules() {
        run(600);
    }

    private static void run(int seeds) {
        Map<String, Integer> seen = new TreeMap<>();
        for (int seed = 1; seed <= seeds; seed++) {
            new Schedule(seed, seen).run();
        }
        assertThat(seen)
                .hasEntrySatisfying("acknowledged", count -> assertThat(count).isGreaterThan(10 * seeds))
                .hasEntrySatisfying("configurations", count -> assertThat(count).isGreaterThan(4 * seeds))
                .hasEntrySatisfying(
                        "handed over", count -> assertThat(count).isGreaterThanOrEqualTo(Math.max(1, seeds / 30)))
                .hasEntrySatisfying("observed", count -> assertThat(count).isGreaterThan(seeds / 4));
    }

    /// One schedule, from the initial configuration to the last.
    private static final class Schedule {
        private final int seed;
        private final Map<String, Integer> seen;
        private final Random random;
        private final TestEnsemble ensemble;
        private final Map<Long, String> configurations = new TreeMap<>();
        private final Map<Long, Tree> bases = new TreeMap<>();
        private final Map<String, EnsembleConfig> texts = new TreeMap<>();
        private EnsembleConfig newest;

        Schedule(int seed, Map<String, Integer> seen) {
            this.seed = seed;
            this.seen = seen;
            random = new Random(seed * 77L);
            ensemble = new TestEnsemble(random.nextInt(5) == 0 ? 1 : 3, random);
            ensemble.membership = new MembershipSettings(true, false, ObserverSettings.DEFAULT);
            ensemble.auth = new AuthSettings(true, Schemes.USUAL, Set.of(), false);
            ensemble.recentTxns = 5 + random.nextInt(40);
            ensemble.diskSlowness = 1 + random.nextInt(30);
            ensemble.snapCount = 20 + random.nextInt(100);
            newest = ensemble.config;
            for (int i = 0; i < 3; i++) {
                ensemble.client("c" + i);
            }
        }

        void run() {
            ensemble.startAll();
            for (int i = 0; i < 8000; i++) {
                ensemble.step();
                checkConfigurations();
                act();
            }
            ensemble.heal();
            ensemble.startCrashedServers();
            assertThat(ensemble.runUntil(this::converged, 200))
                    .as("seed %d converges:\n%s", seed, ensemble.traceTail())
                    .isTrue();
            FinalState.check(ensemble, members(), seed);
            count();
        }

        private void act() {
            TestClient client = ensemble.clients.get(random.nextInt(ensemble.clients.size()));
            long randomId = 1L + random.nextInt(POOL);
            TestEnsemble.Server server = ensemble.servers.get(randomId);
            int roll = random.nextInt(1000);
            if (roll < 1 && server != null) {
                ensemble.crash(randomId);
            } else if (roll < 5 && server != null && server.replica == null) {
                ensemble.start(randomId);
            } else if (roll < 6 && server != null) {
                ensemble.isolate(randomId);
            } else if (roll < 12) {
                ensemble.heal();
            } else if (roll < 15 && server == null) {
                ensemble.start(
                        randomId,
                        TestConfigs.with(newest, randomId, random.nextBoolean() ? Role.OBSERVER : Role.PARTICIPANT));
            } else if (roll < 100 && server != null) {
                if (!client.isConnected()) {
                    client.connect(server);
                } else if (client.inFlight() < 5) {
                    client.create();
                }
            } else if (roll < 112 && client.isConnected()) {
                client.send(change(randomId));
            } else if (roll < 130 && client.isConnected()) {
                client.ping();
            }
        }

        private Request change(long id) {
            ServerId server = new ServerId(id);
            int roll = random.nextInt(4);
            if (roll == 0 && newest.members().size() > 1) {
                return new Request.Reconfig(null, String.valueOf(id), null, -1);
            }
            boolean joins = newest.isVoter(server) || newest.voters() < MAX_VOTERS;
            Role role = joins && roll < 3 ? Role.PARTICIPANT : Role.OBSERVER;
            String line = TestConfigs.serverLine(id, role);
            return random.nextInt(4) == 0
                    ? new Request.Reconfig(
                            null,
                            null,
                            TestConfigs.with(newest, id, role).lines().strip(),
                            -1)
                    : new Request.Reconfig(line, null, null, -1);
        }

        /// A server that installs a snapshot must have saved the snapshot's configuration first.
        private void checkInstalledSnapshot(TestEnsemble.Server server) {
            Tree base = server.disk.base();
            if (base.equals(bases.put(server.id.value(), base))) {
                return;
            }
            if (!base.configText().isEmpty()) {
                EnsembleConfig held = parsed(base.configText());
                assertThat(server.disk
                                .configurations(Configurations.of(ensemble.config))
                                .newest()
                                .version())
                        .as("seed %d: server %s holds %s", seed, server.id, held.text())
                        .isGreaterThanOrEqualTo(held.version());
            }
        }

        /// Checks that a version identifies the same configuration on all servers, and tracks the newest one.
        private void checkConfigurations() {
            for (TestEnsemble.Server server : ensemble.servers.values()) {
                checkInstalledSnapshot(server);
                if (server.replica == null) {
                    continue;
                }
                String text = server.running().status().configText();
                EnsembleConfig config = parsed(text);
                if (config.version() == 0) {
                    continue;
                }
                String other = configurations.putIfAbsent(config.version(), text);
                assertThat(other == null || other.equals(text))
                        .as("seed %d: %s and %s", seed, other, text)
                        .isTrue();
                if (config.version() > newest.version()) {
                    newest = config;
                }
            }
        }

        private EnsembleConfig parsed(String text) {
            return texts.computeIfAbsent(text, _ -> {
                try {
                    return ConfigLines.parse(text);
                } catch (MalformedConfigException e) {
                    throw new AssertionError(e);
                }
            });
        }

        private List<TestEnsemble.Server> members() {
            return newest.members().keySet().stream()
                    .map(id -> ensemble.server(id.value()))
                    .toList();
        }

        private boolean converged() {
            checkConfigurations();
            for (ServerId id : newest.members().keySet()) {
                if (!ensemble.servers.containsKey(id.value())) {
                    ensemble.start(id.value(), newest);
                }
            }
            return ensemble.leader() != null
                    && newest.isVoter(ensemble.leader().id)
                    && members().stream().allMatch(this::isSynchronized)
                    && FinalState.hasConverged(members());
        }

        private boolean isSynchronized(TestEnsemble.Server server) {
            Replica replica = server.replica;
            return replica != null
                    && replica.status().serving()
                    && parsed(replica.status().configText()).version() == newest.version();
        }

        private void count() {
            ensemble.clients.forEach(client -> seen.merge("acknowledged", client.acknowledged.size(), Integer::sum));
            seen.merge("configurations", configurations.size(), Integer::sum);
            ensemble.trace.forEach(line -> {
                if (line.contains("hands over")) {
                    seen.merge("handed over", 1, Integer::sum);
                }
            });
            boolean observed = ensemble.servers.values().stream()
                    .anyMatch(server ->
                            server.replica != null && server.running().status().state() == ServerState.OBSERVING);
            seen.merge("observed", observed ? 1 : 0, Integer::sum);
        }
    }
}
