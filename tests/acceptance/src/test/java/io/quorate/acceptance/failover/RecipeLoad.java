package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.load.Contenders;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.utils.CloseableUtils;

/// One of the {@link Contenders} per server. They also compete for a `LeaderLatch`.
final class RecipeLoad implements Load, LeaderLatchListener {
    private final Contenders contenders;
    private final List<LeaderLatch> latches = new ArrayList<>();
    private final List<String> latchEvents = new CopyOnWriteArrayList<>();

    RecipeLoad(List<Member> servers) throws Exception {
        contenders = new Contenders(servers.stream().map(Member::address).toList(), Duration.ofMillis(SESSION_MILLIS));
        for (CuratorFramework client : contenders.clients()) {
            var latch = new LeaderLatch(client, "/curator-latch");
            latches.add(latch);
            latch.addListener(this);
            latch.start();
        }
        Eventually.holds("a client has the latch", () -> !latchEvents.isEmpty());
    }

    @Override
    public void isLeader() {
        latchEvents.add("acquired");
    }

    @Override
    public void notLeader() {
        latchEvents.add("lost");
    }

    @Override
    public void awaitProgress() {
        contenders.awaitProgress();
    }

    @Override
    public void finish() throws Exception {
        contenders.pause();
        contenders.verify();
        contenders.assertUndisturbed();
        assertThat(latchEvents).containsExactly("acquired");
        assertThat(latches).filteredOn(LeaderLatch::hasLeadership).hasSize(1);
    }

    @Override
    public void close() {
        latches.forEach(CloseableUtils::closeQuietly);
        contenders.close();
    }
}
