package io.quorate.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The promises of `docs/upgrading.md`: three servers go from the last release to this build and back, one at a
/// time, while stock clients use them.
@Tag("long")
final class UpgradeTest extends OnTestbed {
    /// The sample configuration and the defaults, in place of the tests' usual settings.
    private static final Map<String, String> SHIPPED = Map.of(
            "minSessionTimeout", "4000",
            "maxSessionTimeout", "40000",
            "maxClientCnxns", "60");

    private static final int SHORT_SESSION_MILLIS = 6_000;

    /// A session that is not renewed expires within its timeout and a tick.
    private static final Duration IDLE_TIME = Duration.ofMillis(SHORT_SESSION_MILLIS + 3_000);

    @Test
    void serversAreUpgradedAndDowngradedWithTheLeaderLast() throws Exception {
        Rollout rollout = new Rollout(ReleaseBuild.last().home());
        Set<Boolean> leaderWasUpgraded = new HashSet<>();
        for (boolean upgrade : List.of(true, false)) {
            while (rollout.replaceNext(upgrade, false, Member::stop)) {
                leaderWasUpgraded.add(rollout.upgraded.contains(rollout.ensemble.leader()));
                everyServerKeepsAnIdleClient(rollout.ensemble);
            }
        }
        assertThat(leaderWasUpgraded).as("each release has led the other").containsOnly(true, false);
        rollout.finish();
    }

    /// In this order, servers of both releases must elect a leader together. Each opens what a crash of the other has
    /// left.
    @Test
    void serversAreKilledAndReplacedWithTheLeaderFirst() throws Exception {
        Rollout rollout = new Rollout(ReleaseBuild.last().home());
        for (boolean upgrade : List.of(true, false)) {
            boolean isMixed = true;
            while (isMixed) {
                isMixed = rollout.replaceNext(upgrade, true, Member::kill);
            }
        }
        rollout.finish();
    }

    /// Without writes, only the pings between the servers can keep these sessions and their connections.
    private static void everyServerKeepsAnIdleClient(Ensemble ensemble) throws Exception {
        List<StockClient> clients = new ArrayList<>();
        try {
            for (Member member : ensemble.members()) {
                clients.add(StockClient.connect(member.address(), SHORT_SESSION_MILLIS));
            }
            for (Member member : ensemble.members()) {
                clients.get(member.id() - 1).create("/idle-at-" + member.id(), CreateMode.EPHEMERAL);
            }
            Eventually.stays(
                    "no idle client is disconnected",
                    IDLE_TIME,
                    () -> clients.stream()
                            .allMatch(client ->
                                    client.events().states().stream().allMatch(KeeperState.SyncConnected::equals)));
            for (Member member : ensemble.members()) {
                clients.get(member.id() - 1).assertOwns("/idle-at-" + member.id());
            }
        } finally {
            clients.forEach(StockClient::close);
        }
    }

    /// An ensemble that starts with the earlier release, and two sessions that last as long as it does.
    private final class Rollout {
        final Ensemble ensemble = testbed.ensemble(3, Flavor.QUORATE, SHIPPED).asProcesses();
        final Set<Member> upgraded = new HashSet<>();

        private final Path earlier;
        private final Writer writer;
        private final StockClient idle;

        Rollout(Path earlier) throws Exception {
            this.earlier = earlier;
            for (Member member : ensemble.members()) {
                member.setDirectories(member.dataDirectory(), member.directory().resolve("log"));
                member.startFrom(earlier);
            }
            ensemble.awaitServing();
            idle = testbed.closing(StockClient.connect(ensemble));
            idle.create("/idle", CreateMode.EPHEMERAL);
            writer = testbed.closing(new Writer(ensemble));
        }

        /// Restarts one more server with the other release, and returns whether the ensemble is still mixed.
        boolean replaceNext(boolean upgrade, boolean leaderFirst, Consumer<Member> stop) throws Exception {
            Member leader = ensemble.leader();
            List<Member> pending = ensemble.members().stream()
                    .filter(member -> upgraded.contains(member) != upgrade)
                    .sorted(Comparator.comparing(member -> (member == leader) != leaderFirst))
                    .toList();
            Member member = pending.getFirst();
            writer.during(() -> {
                stop.accept(member);
                writer.awaitLargeWrite();
                if (upgrade) {
                    upgraded.add(member);
                    member.start();
                } else {
                    upgraded.remove(member);
                    member.startFrom(earlier);
                }
                ensemble.awaitServing();
                writer.awaitLargeWrite();
            });
            for (Member reader : ensemble.members()) {
                assertNothingIsLostAt(reader);
            }
            return pending.size() > 1;
        }

        private void assertNothingIsLostAt(Member member) throws Exception {
            try (StockClient reader = StockClient.connect(member)) {
                reader.zk().sync("/");
                writer.assertWritesAndSession(reader.zk());
                assertThat(reader.zk().exists("/idle", false))
                        .as("the idle client's znode at %s", member)
                        .isNotNull();
            }
        }

        void finish() throws Exception {
            idle.awaitConnected();
            idle.assertOwns("/idle");
            TreeImage _ = Agreement.assertSameTrees(ensemble);
            for (Member member : ensemble.members()) {
                assertNeverHealed(member);
            }
        }
    }

    /// A server that cannot read the other release's files would set them aside, and get the data from the leader.
    private static void assertNeverHealed(Member member) throws IOException {
        try (Stream<Path> files = Files.walk(member.directory())) {
            assertThat(files.map(file -> file.getFileName().toString())).noneMatch(name -> name.startsWith("damaged-"));
        }
        assertThat(member.logLines()).as("the log of %s", member).noneMatch(line -> line.contains(" ERROR "));
    }
}
