package io.quorate.acceptance.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.EnsembleProxies;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.FileFault;
import io.quorate.acceptance.harness.HangingDisk;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.load.Load;
import io.quorate.acceptance.soak.Plan.Step;
import io.quorate.harness.Eventually;
import io.quorate.harness.Srvr;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Carries out the steps of a plan on one ensemble. Each step begins and ends with three servers that serve, and with
/// clients that work.
final class Steps {

    final Servers servers;
    final Load load;
    final Backups backups;
    private final EnsembleProxies proxies;

    /// Starts the founders and the clients.
    ///
    /// @param home the unpacked archive from which the servers start
    Steps(Testbed testbed, Servers servers, Path home) throws Exception {
        this.servers = servers;
        proxies = servers.ensemble.proxies();
        servers.founders().forEach(member -> testbed.closing(new HangingDisk(member)));
        backups = new Backups(testbed, servers);
        servers.founders().forEach(member -> servers.startFrom(home, member));
        servers.ensemble.awaitServing();
        load = testbed.closing(Load.throughProxies(servers.ensemble));
        load.resume();
    }

    /// Pauses the clients, and checks all that they and the servers must agree on. Returns the tree.
    TreeImage pauseAndCheck() throws Exception {
        servers.assertSameDigests();
        load.pause();
        load.awaitSettled();
        TreeImage image = servers.commonTree();
        load.verify(image);
        assertThat(servers.problems()).as("problems of servers").isEmpty();
        return image;
    }

    void perform(Step step) throws Exception {
        Member target = servers.ensemble.member(step.target());
        if (step.action() != Action.Operation.UPGRADE) {
            Ensemble.handOverTo(servers.ensemble.member(step.leader()));
        }
        Runnable lasting = () -> load.runFor(step.time());
        // The other servers must go on without the target.
        Runnable without = () -> {
            servers.awaitWriteThrough(servers.except(target));
            lasting.run();
        };
        switch (step.action()) {
            case Action.Injection(Fault fault) ->
                inject(fault, target, fault.effect() == Fault.Effect.TARGET_FAILS ? without : lasting);
            case Action.Operation.UPGRADE -> upgrade(step.target() == step.leader(), lasting);
            case Action.Operation.ENSEMBLE_RESTORE -> restoreEnsemble();
            case Action.Operation.SESSION_EXPIRY -> load.expireFragileClient();
            case Action.Operation.DAMAGED_FILE -> {
                servers.kill(target);
                damage(target.data(), step.time().toMillis());
                without.run();
                servers.start(target);
            }
            case Action.Operation.FIVE_SERVERS -> growAndShrink(target, without);
            case Action.Operation.OBSERVER -> observe(target, lasting);
            case Action.Operation.BACKUP -> backUpAndRestoreACopy(lasting);
            case Action.Operation.SNAPSHOT_RESTORE -> restoreSnapshot(target);
        }
        servers.ensemble.awaitServing();
        load.awaitProgress();
    }

    private void inject(Fault fault, Member target, Runnable meanwhile) {
        servers.hit(fault, target, () -> {
            meanwhile.run();
            if (fault == Fault.LOST_REPLIES) {
                // Otherwise the proxy would deliver the replies when the fault ends.
                proxies.toClients(target).disconnect();
                load.awaitProgress();
            }
        });
    }

    /// Follows `docs/upgrading.md`, but may also begin with the leader.
    private void upgrade(boolean leaderFirst, Runnable lasting) {
        backups.take();
        Member leader = servers.ensemble.leader();
        var order = new ArrayList<>(servers.except(leader));
        order.add(leaderFirst ? 0 : order.size(), leader);
        for (Member member : order) {
            String before = version(member);
            servers.stop(member);
            servers.start(member);
            servers.ensemble.awaitServing();
            assertThat(version(member))
                    .as("the version of %s after its upgrade", member)
                    .isNotEqualTo(before);
            load.awaitProgress();
            lasting.run();
        }
    }

    private static String version(Member member) {
        return Eventually.yields(member + " serves", () -> Srvr.ask(member.clientPort()))
                .version();
    }

    /// Flips a bit in the newest log, the newest snapshot or an epoch file.
    private static void damage(DataFiles files, long choice) throws IOException {
        boolean hasRecords = !files.logs().isEmpty()
                && DataFiles.records(files.logs().getLast()).size() > 2;
        FileFault.Target file = FileFault.Target.NEWEST_SNAPSHOT;
        if (choice % 3 == 0) {
            file = FileFault.Target.ACCEPTED_EPOCH;
        } else if (choice % 3 == 1 && hasRecords) {
            file = FileFault.Target.NEWEST_LOG;
        }
        Path _ = new FileFault(FileFault.Harm.FLIPPED_BIT, file).applyTo(files, files);
    }

    /// Five servers lose two, and a server that is removed leads until then.
    private void growAndShrink(Member target, Runnable without) throws IOException {
        for (Member spare : servers.spares()) {
            servers.join(spare);
        }
        List<Member> lost = List.of(target, servers.spares().getFirst());
        lost.forEach(servers::kill);
        without.run();
        lost.forEach(servers::start);
        servers.ensemble.awaitServing();
        servers.assertSameDigests();
        Ensemble.handOverTo(servers.spares().getLast());
        servers.leave(servers.spares());
    }

    /// A spare server takes the target's vote for a while.
    private void observe(Member target, Runnable lasting) throws IOException {
        Member spare = servers.spares().getFirst();
        servers.join(spare);
        servers.demote(target);
        servers.awaitWriteThrough(List.of(target));
        lasting.run();
        servers.promote(target);
        servers.leave(List.of(spare));
    }

    /// Both backups run while clients write, and the restored moment lies between them.
    private void backUpAndRestoreACopy(Runnable lasting) throws Exception {
        backups.take();
        load.awaitProgress();
        TreeImage image = pauseAndCheck();
        load.resume();
        lasting.run();
        backups.take();
        backups.assertRestores(image);
        backups.pruneAndVerify();
    }

    private void restoreEnsemble() throws Exception {
        TreeImage before = pauseAndCheck();
        backups.take();
        makeAMistake();
        backups.restoreEnsemble();
        assertUndone(before);
        backups.take();
    }

    private void restoreSnapshot(Member target) throws Exception {
        TreeImage before = pauseAndCheck();
        byte[] snapshot = backups.snapshot(target);
        makeAMistake();
        backups.restoreSnapshot(target, snapshot);
        assertUndone(before);
    }

    /// Overwrites a znode of the paused clients, which only the restore can undo.
    private void makeAMistake() {
        load.allowExpiries();
        Eventually.passes("a mistake", () -> {
            try (StockClient client = StockClient.connect(servers.founders())) {
                var _ = client.zk().setData(Load.A_DURABLE_ZNODE, new byte[0], -1);
            }
        });
        TreeImage _ = servers.commonTree();
    }

    private void assertUndone(TreeImage before) {
        Backups.assertSame(Load.durablePart(before), Load.durablePart(servers.commonTree()), "the restored ensemble");
        load.resume();
    }
}
