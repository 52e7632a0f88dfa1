package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Lineage;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.runtime.survivor.RecoveredMembers;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.simulation.report.Guarantee;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An operator who runs `quorate recover` on the survivor with the newest history. The power may fail meanwhile.
public final class MajorityRecovery {
    /// A recovery takes fewer disk operations than half of this.
    private static final int MAX_OPERATIONS = 120;

    /// @param before the survivor's history
    /// @param after the state with which the new history begins
    public record Outcome(Machine survivor, Tree before, Tree after, EnsembleConfig config, Lineage lineage) {}

    private record Candidate(Machine machine, long currentEpoch, long highestEpoch, Tree tree, long id) {}

    private final World world;

    public MajorityRecovery(World world) {
        this.world = world;
    }

    /// Whether the command would refuse, because the servers that are not `lost` are a quorum with one history.
    public boolean isRefused(List<Integer> lost) {
        List<ServerId> withData = world.machines().stream()
                .filter(machine -> !lost.contains((int) machine.id().value()) && machine.isUp())
                .filter(machine -> machine.status().rejoining().reason() == Rejoin.NONE)
                .filter(machine -> machine.tree().zxid().epoch() >= Math.max(1, world.recoveredEpoch()))
                .map(Machine::id)
                .toList();
        boolean isRefused = world.operatorView().newest().isQuorum(withData);
        if (isRefused) {
            SkipReason.NOT_LOST.count(world, "recovery");
        }
        return isRefused;
    }

    /// Leaves the survivor and the lost servers stopped. The other servers keep running.
    ///
    /// @param lost the machines that the operator has given up
    /// @param alone whether the survivor becomes a quorum alone, if the membership can change
    /// @return null if no voter with a readable history is left, or the servers do not heal
    public @Nullable Outcome run(List<Machine> lost, boolean alone) {
        if (!world.setting().guards().healsFromPeers()
                || !world.setting().others().isEmpty()
                || world.setting().standalone()) {
            SkipReason.NO_HEALING.count(world, "recovery");
            return null;
        }
        List<Candidate> all = world.machines().stream()
                .map(this::inspect)
                .filter(Objects::nonNull)
                .toList();
        Candidate newest = all.stream()
                .filter(one -> !lost.contains(one.machine()) && one.currentEpoch() > 0 && mayLead(one.machine()))
                .max(Comparator.comparingLong(Candidate::currentEpoch)
                        .thenComparing(one -> one.tree().zxid()))
                .orElse(null);
        if (newest == null) {
            SkipReason.NO_SURVIVOR.count(world, "recovery");
            return null;
        }
        lost.forEach(machine -> machine.powerOff("lost"));
        Machine survivor = newest.machine();
        survivor.kill("stopped for a recovery");
        survivor.endAllFaults();
        Survivor.Ensemble ensemble = survey(survivor, all);
        Tree before = Objects.requireNonNull(inspect(survivor)).tree();
        EnsembleConfig config = recoverUnlessPowerFails(survivor, ensemble, alone);
        if (config == null) {
            // The power failure may have taken txns that the survivor had not flushed.
            Tree left = Objects.requireNonNull(inspect(survivor)).tree();
            before = left.zxid().isAfter(before.zxid()) ? before : left;
            config = recoverOnce(survivor, ensemble, alone);
        }
        Recovered recovered = survivor.reload();
        Tree after = recovered.tree();
        all.forEach(one -> checkIsAbove(after.zxid(), one));
        world.onRecovery(after.zxid().epoch(), config);
        world.machines().forEach(machine -> machine.diskState().onRecovery(machine == survivor));
        world.count("operator: recovery");
        return new Outcome(survivor, before, after, config, recovered.roster().lineage());
    }

    /// What the command learns from the members that run.
    private static Survivor.Ensemble survey(Machine survivor, List<Candidate> all) {
        EnsembleConfig members = survivor.storedConfigurations().current();
        List<Candidate> seen = all.stream()
                .filter(one -> one.machine().isUp() && one.currentEpoch() > 0)
                .filter(one -> members.member(one.machine().id()) != null)
                .toList();
        long seenEpoch = seen.stream().mapToLong(Candidate::currentEpoch).max().orElse(0);
        return new Survivor.Ensemble(
                survivor.id(),
                members,
                seenEpoch,
                seen.stream().map(Candidate::id).toList());
    }

    /// The operator gives up the recovered history, because other servers have served without it.
    public void abandon() {
        world.onRecoveryAbandoned();
        world.count("operator: recovery abandoned");
    }

    /// Gives a lost server an empty disk, without `db.autocreate=false`.
    public void replace(Machine lost) {
        lost.wipe(true);
    }

    /// Servers ignore the recovery of a server that they have removed from the ensemble. They may also commit a
    /// proposed removal before that server starts again.
    private boolean mayLead(Machine machine) {
        EnsembleConfig own = machine.storedConfigurations().current();
        return own.mayLead(machine.id())
                && world.machines().stream()
                        .map(Machine::storedConfigurations)
                        .flatMap(known -> Stream.of(known.current(), known.lastSeen()))
                        .noneMatch(other -> other.version() > own.version() && other.member(machine.id()) == null);
    }

    private @Nullable Candidate inspect(Machine machine) {
        try (Survivor files = open(machine.disk().copy())) {
            return new Candidate(
                    machine,
                    files.currentEpoch(),
                    files.highestEpoch(),
                    files.history().tree(),
                    files.lineage().id());
        } catch (StorageFailure _) {
            return null;
        }
    }

    private Survivor open(FaultyDisk disk) {
        return Survivor.open(disk, Machine.DATA, Machine.LOGS, world.setting().storage(), TtlForms.MARKED);
    }

    private @Nullable EnsembleConfig recoverUnlessPowerFails(
            Machine machine, Survivor.Ensemble ensemble, boolean alone) {
        FaultyDisk disk = machine.disk();
        disk.restartProcess();
        disk.losePowerDuringOperation(1 + machine.random().nextInt(MAX_OPERATIONS));
        try {
            EnsembleConfig config = recoverOnce(machine, ensemble, alone);
            machine.disarmDisk();
            return config;
        } catch (FaultyDisk.PowerLost _) {
            world.count("recovery interrupted");
            disk.crash(machine.random(), FaultyDisk.Unsynced.EITHER);
            return null;
        }
    }

    /// The operator knows of earlier recoveries, but not how many elections the lost servers have held.
    private EnsembleConfig recoverOnce(Machine machine, Survivor.Ensemble ensemble, boolean alone) {
        EnsembleConfig members = ensemble.members();
        Survivor files = open(machine.disk());
        long epoch = files.nextEpoch(machine.id(), world.recoveredEpoch());
        long wallMillis = machine.clock().wallMillis();
        if (!world.setting().membership().reconfigurable()) {
            files.recover(epoch, ensemble, wallMillis, () -> {});
            return members;
        }
        EnsembleConfig config = alone
                ? RecoveredMembers.withOnlyWeight(machine.id(), members, epoch)
                : RecoveredMembers.unchanged(members, epoch);
        files.recover(
                epoch, ensemble, wallMillis, () -> machine.configFiles().open().save(Configurations.of(config)));
        return config;
    }

    private static void checkIsAbove(Zxid start, Candidate other) {
        if (start.epoch() <= other.highestEpoch()) {
            throw Guarantee.I_RECOVERED.violation(
                    "the recovered history begins at %s, but server %s has reached epoch %s",
                    start, other.machine().id(), other.highestEpoch());
        }
    }
}
