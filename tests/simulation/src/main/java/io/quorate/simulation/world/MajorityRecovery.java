package io.quorate.simulation.world;

import io.quorate.model.Zxid;
import io.quorate.runtime.survivor.RecoveredMembers;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.simulation.report.Guarantee;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    public record Outcome(Machine survivor, Tree before, Tree after, EnsembleConfig config) {}

    private record Candidate(Machine machine, long currentEpoch, long highestEpoch, Tree tree) {}

    private final World world;

    public MajorityRecovery(World world) {
        this.world = world;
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
        EnsembleConfig members = survivor.storedConfigurations().current();
        Tree before = Objects.requireNonNull(inspect(survivor)).tree();
        EnsembleConfig config = recoverUnlessPowerFails(survivor, members, alone);
        if (config == null) {
            // The power failure may have taken txns that the survivor had not flushed.
            Tree left = Objects.requireNonNull(inspect(survivor)).tree();
            before = left.zxid().isAfter(before.zxid()) ? before : left;
            config = recoverOnce(survivor, members, alone);
        }
        if (!config.isQuorum(List.of(survivor.id()))) {
            removeFork(survivor);
        }
        Tree after = survivor.reload().tree();
        all.forEach(one -> checkIsAbove(after.zxid(), one));
        world.onRecovery(after.zxid().epoch(), config);
        world.machines().forEach(machine -> machine.diskState().onRecovery(machine == survivor));
        world.count("operator: recovery");
        return new Outcome(survivor, before, after, config);
    }

    /// Leaves the files of a recovery by release 0.5.0, which always wins. The checkers of a storm expect that. The
    /// random operator covers a recovery that needs electors, and that the lost servers may outvote.
    private void removeFork(Machine survivor) {
        try {
            survivor.disk().deleteDurably(Machine.DATA.resolve("version-2").resolve(DataDirectory.FORK));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        world.count("operator: recovery as by an earlier release");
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
                    files.history().tree());
        } catch (StorageFailure _) {
            return null;
        }
    }

    private Survivor open(FaultyDisk disk) {
        return Survivor.open(disk, Machine.DATA, Machine.LOGS, world.setting().storage(), TtlForms.MARKED);
    }

    private @Nullable EnsembleConfig recoverUnlessPowerFails(Machine machine, EnsembleConfig members, boolean alone) {
        FaultyDisk disk = machine.disk();
        disk.restartProcess();
        disk.losePowerDuringOperation(1 + machine.random().nextInt(MAX_OPERATIONS));
        try {
            EnsembleConfig config = recoverOnce(machine, members, alone);
            machine.disarmDisk();
            return config;
        } catch (FaultyDisk.PowerLost _) {
            world.count("recovery interrupted");
            disk.crash(machine.random(), FaultyDisk.Unsynced.EITHER);
            return null;
        }
    }

    /// The operator knows of earlier recoveries, but not how many elections the lost servers have held.
    private EnsembleConfig recoverOnce(Machine machine, EnsembleConfig members, boolean alone) {
        Survivor files = open(machine.disk());
        long epoch = files.nextEpoch(machine.id(), world.recoveredEpoch());
        long wallMillis = machine.clock().wallMillis();
        var ensemble = new Survivor.Ensemble(machine.id(), members, 0, List.of());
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
