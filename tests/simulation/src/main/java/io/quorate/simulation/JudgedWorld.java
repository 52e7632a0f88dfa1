package io.quorate.simulation;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.snapshot.SnapshotEncoder;
import io.quorate.replica.NewSessions;
import io.quorate.replica.Status;
import io.quorate.simulation.client.Clients;
import io.quorate.simulation.client.Surroundings;
import io.quorate.simulation.ghost.Ghost;
import io.quorate.simulation.ghost.SessionEnds;
import io.quorate.simulation.ghost.StateGhost;
import io.quorate.simulation.ghost.Steadfast;
import io.quorate.simulation.history.Histories;
import io.quorate.simulation.history.Recorder;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.report.Violation;
import io.quorate.simulation.world.Chance;
import io.quorate.simulation.world.Fate;
import io.quorate.simulation.world.Fingerprint;
import io.quorate.simulation.world.Machine;
import io.quorate.simulation.world.Setting;
import io.quorate.simulation.world.Trace;
import io.quorate.simulation.world.Witness;
import io.quorate.simulation.world.Witnesses;
import io.quorate.simulation.world.World;
import io.quorate.simulation.zookeeper.ModelFactory;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// A simulated world with all checkers attached. A checker throws at the first step that violates an invariant.
public final class JudgedWorld {
    private static final int TRACED_STEPS = 150;

    /// The time allowed for recovery. A lost election notification is resent within a minute. After that,
    /// establishing an epoch may take several attempts.
    private static final long PATIENCE_MILLIS = 150_000;

    private static final int PATIENCE_INIT_LIMITS = 10;

    /// A lagging server needs one snapshot transfer, or two if the leader changes meanwhile. Data that was
    /// already in flight takes as long again.
    private static final int PATIENCE_TRANSFERS = 4;

    /// The size of large znodes in runs with limited bandwidth.
    private static final int LARGE_BYTES = 40_000;

    private final Setting setting;
    private final Fingerprint fingerprint = new Fingerprint();
    private final Trace trace;
    private final Witnesses witnesses;
    private final World world;
    private final Fate fate;
    private final Ghost ghost;
    private final Histories histories;
    private long transfersMillis;

    public JudgedWorld(Setting setting, Chance chance) {
        this.setting = setting;
        List<Witness> all = new ArrayList<>();
        witnesses = new Witnesses(all);
        world = new World(setting, chance, witnesses, new ModelFactory());
        fate = new Fate(world);
        trace = new Trace(world.timeline()::nowNanos, TRACED_STEPS);
        // The trace and the fingerprint come first, so that they record a step before a checker throws.
        all.add(trace);
        all.add(fingerprint);
        ghost = new Ghost(world.config(), setting.tickMillis(), setting.syncLimitTicks(), world.tally());
        all.add(setting.others().areFaulty() ? new Steadfast(world.tally()) : ghost);
        all.add(new SessionEnds(world.tally()));
        Reference reference = reference(world.config(), setting);
        if (reference.hasLocalSessions()) {
            ghost.expectLocalSessions();
        }
        StateGhost states = new StateGhost(
                reference,
                chance.stream("states"),
                server -> world.machine(server.id()).reload(),
                setting.tickMillis());
        if (!setting.others().areFaulty()) {
            all.add(states);
        }
        histories = Histories.live(reference, setting.linearizableReads(), states::at);
        ghost.onCompleted(reference::configured);
        ghost.onCommit(txn -> {
            states.commit(txn);
            histories.committed(txn.header(), txn.txn());
        });
    }

    /// A standalone server has an empty `/zookeeper/config`.
    private static Reference reference(EnsembleConfig config, Setting setting) {
        boolean local = setting.service().newSessions() != NewSessions.GLOBAL;
        return setting.standalone()
                ? new Reference()
                : new Reference(
                        config.text().getBytes(StandardCharsets.UTF_8),
                        config.version(),
                        local,
                        setting.others().levels());
    }

    public World world() {
        return world;
    }

    public Fate fate() {
        return fate;
    }

    public Ghost ghost() {
        return ghost;
    }

    /// The most recent events, for failure reports.
    public Trace trace() {
        return trace;
    }

    public Fingerprint fingerprint() {
        return fingerprint;
    }

    /// How many replies to clients have been checked.
    public long answers() {
        return histories.answers();
    }

    /// The environment for clients whose requests and replies are checked.
    public Surroundings surroundings() {
        List<ServerId> servers = world.machines().stream().map(Machine::id).toList();
        // With a faulty leader, replies to clients may be wrong, so they are not checked.
        Recorder recorder = setting.others().areFaulty() ? _ -> {} : histories;
        return new Surroundings(
                world,
                world.timeline(),
                servers,
                setting.tickMillis(),
                setting.extensions(),
                recorder,
                world.tally(),
                setting.bytesPerSecond() == 0 ? 0 : LARGE_BYTES,
                setting.others().areNone() ? 0 : setting.others().levels());
    }

    /// Ends a run: stops all faults and waits until the ensemble has recovered by itself.
    ///
    /// @param clients send final requests after the recovery
    /// @throws Violation if the ensemble does not recover, or a final check fails
    public void calm(Clients clients) {
        witnesses.calmed();
        fate.calm();
        clients.hurry();
        transfersMillis = transfersMillis();
        recover(clients);
        clients.askOnceMore();
        recover(clients);
        if (!setting.others().areFaulty()) {
            histories.ended();
        }
        witnesses.ended(world.machines());
    }

    /// The time that the network needs to transfer a few snapshots.
    private long transfersMillis() {
        if (setting.bytesPerSecond() == 0) {
            return 0;
        }
        long largest = world.machines().stream()
                .filter(Machine::isUp)
                .mapToLong(machine -> bytes(machine.tree()))
                .max()
                .orElse(0);
        return PATIENCE_TRANSFERS * TimeUnit.SECONDS.toMillis(largest) / setting.bytesPerSecond();
    }

    private static long bytes(Tree tree) {
        long bytes = 0;
        for (Iterator<byte[]> chunks = SnapshotEncoder.stream(tree); chunks.hasNext(); ) {
            bytes += chunks.next().length;
        }
        return bytes;
    }

    private void recover(Clients clients) {
        long patienceMillis = PATIENCE_MILLIS
                + transfersMillis
                + (long) PATIENCE_INIT_LIMITS * setting.initLimitTicks() * setting.tickMillis();
        long until = world.timeline().nowNanos() + TimeUnit.MILLISECONDS.toNanos(patienceMillis);
        while (!hasConverged() || !clients.areAtRest()) {
            if (world.timeline().nowNanos() > until) {
                throw new Violation(
                        "I-LIVENESS",
                        "%d ms after the last fault, the servers are not in sync or clients still wait: %s, %s",
                        patienceMillis,
                        world.machines().stream().map(JudgedWorld::describe).toList(),
                        clients);
            }
            world.runUntil(world.timeline().nowNanos() + TimeUnit.MILLISECONDS.toNanos(setting.tickMillis()));
            fate.replaceDisks();
        }
    }

    /// Whether all members serve under one leader and have the same last zxid.
    private boolean hasConverged() {
        EnsembleConfig config = world.roster().newest();
        Set<Zxid> ends = new HashSet<>();
        Set<ServerId> leaders = new HashSet<>();
        int inStep = 0;
        for (Machine machine : world.machines()) {
            if (machine.isUp()) {
                inStep += inStep(machine.status().learners());
            }
            if (config.member(machine.id()) == null) {
                continue;
            }
            if (!machine.isUp() || !machine.status().serving() || machine.isElsewhere()) {
                return false;
            }
            if (machine.configurations().isChanging()
                    || machine.configurations().current().version() != config.version()) {
                return false;
            }
            Status status = machine.status();
            ends.add(status.zxid());
            if (status.state() != ServerState.OBSERVING || status.leader() != null) {
                leaders.add(status.leader() == null ? machine.id() : status.leader());
            }
            if (status.state() == ServerState.LEADING && status.outstandingProposals() > 0) {
                return false;
            }
        }
        // Observers may be synced with a follower, even with a follower that is no longer a member.
        return ends.size() == 1
                && leaders.size() == 1
                && inStep >= config.members().size() - 1;
    }

    private static int inStep(Status.Learners learners) {
        return learners.followers() + learners.nonVoting() + learners.observers();
    }

    private static String describe(Machine machine) {
        if (!machine.isUp()) {
            return machine.id() + " down"
                    + (machine.refusal() == null ? "" : ": " + machine.refusal().getMessage());
        }
        Status status = machine.status();
        return "%s %s %s at %s".formatted(machine.id(), status.state(), status.phase(), status.zxid());
    }
}
