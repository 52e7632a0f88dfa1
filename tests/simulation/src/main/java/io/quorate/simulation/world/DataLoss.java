package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Progress;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.simulation.report.Guarantee;
import io.quorate.storage.memory.BitFlip;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.zab.quorum.EnsembleConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Damages and wipes disks, but only as far as the servers can cope with it. The conditions here are the limits of what
/// an ensemble promises. A fault beyond them is ignored.
public final class DataLoss {
    private final World world;
    private final Map<ServerId, FaultyDisk> copies = new TreeMap<>();

    private boolean mayHaveLostMajority;

    DataLoss(World world) {
        this.world = world;
    }

    private Machine machine(int server) {
        return world.machine(new ServerId(server));
    }

    /// Flips a bit anywhere on the disk of a stopped server. The model's disk stores objects, not bytes.
    public void flipBit(int server) {
        Machine machine = machine(server);
        if (machine.isDown() && !machine.isForeign() && isTolerated(machine)) {
            Recovered before = machine.tryReload();
            DataFiles files = new DataFiles(machine.disk());
            BitFlip flip = machine.disk().flip(machine.random(), file -> !file.startsWith(ConfigFiles.DIRECTORY));
            if (flip != null) {
                keepOrUndo(machine, before, files, flip.file(), Damage.FLIPPED_BIT, flip.toString());
            }
        }
    }

    /// Damages a file that the server uses, if the intact disks remain a quorum.
    public void damage(int server, Damage kind) {
        if (isTolerated(machine(server))) {
            damage(machine(server), kind);
        }
    }

    /// Like {@link #damage(int, Damage)}, even if the intact disks are no quorum then.
    public void damageAny(int server, Damage kind) {
        if (isOnlyHealingServers() && world.recoveredEpoch() == 0 && !hasRolledBackServer()) {
            mayHaveLostMajority |= !isTolerated(machine(server));
            damage(machine(server), kind);
        }
    }

    private void damage(Machine machine, Damage kind) {
        boolean isRunning =
                machine.isUp() && isOnlyHealingServers() && !machine.diskState().isBehind();
        if (machine.isForeign() || machine.hasDiskErrors() || !(machine.isDown() || isRunning)) {
            return;
        }
        DataFiles files = new DataFiles(machine.disk());
        List<Path> candidates = isRunning ? files.closed() : files.inUse();
        if (candidates.isEmpty()) {
            return;
        }
        Path file = candidates.get(machine.random().nextInt(candidates.size()));
        if (isRunning) {
            Damage.FLIPPED_BIT.applyTo(machine.disk(), file, machine.random());
            machine.diskState().onDamagedWhileRunning();
            world.count("fault: damage while the server runs");
        } else {
            Recovered before = machine.tryReload();
            machine.disk().restartProcess();
            keepOrUndo(machine, before, files, file, kind, kind.applyTo(machine.disk(), file, machine.random()));
        }
    }

    private void keepOrUndo(
            Machine machine, @Nullable Recovered before, DataFiles files, Path file, Damage kind, String what) {
        if (isUndetectable(machine, before, file, kind) || !wouldBeRecognized(Machine::looksNew)) {
            files.restore(machine.disk(), file);
            world.count("damage beyond the guarantees undone");
            return;
        }
        machine.diskState().onDamaged();
        world.count("fault: damage, " + kind);
        world.listeners().damaged(machine, what);
    }

    /// A log that has lost its end looks like one whose last writes a power failure has torn. Such a server votes with
    /// less than it has acknowledged. That is harmless for one txn that a quorum of intact disks has.
    private boolean isUndetectable(Machine machine, @Nullable Recovered before, Path file, Damage kind) {
        Recovered after = machine.tryReload();
        if (after == null || !after.mayVote()) {
            return false;
        }
        if (before == null || !before.mayVote()) {
            // The second fault hides the first, as when a damaged file is deleted.
            return true;
        }
        if (kind == Damage.DELETED
                && !machine.mayHeal(machine.storedConfigurations())
                && after.currentEpoch() < before.currentEpoch()) {
            // Like ZooKeeper, a server that cannot heal takes a missing currentEpoch from its last txn.
            return true;
        }
        if (kind == Damage.CUT_SHORT && looksLikeZooKeepersEpoch(machine, before, after)) {
            return true;
        }
        if (after.tree().zxid().equals(before.tree().zxid())) {
            return false;
        }
        if (!DataFiles.isLog(file)) {
            // A snapshot that looks unfinished may have covered a log that looks torn.
            return kind != Damage.FLIPPED_BIT && machine.diskState().wasEverDamaged();
        }
        return kind != Damage.FLIPPED_BIT
                || !machine.diskState().isIntact()
                || !world.operatorView().newest().isQuorum(ids(other -> other != machine && hasLogged(other, before)));
    }

    /// An epoch file that has lost digits has no checksum. A server that may heal must notice that
    /// from its other files, if they are intact.
    private static boolean looksLikeZooKeepersEpoch(Machine machine, Recovered before, Recovered after) {
        boolean mustNotice = machine.diskState().isIntact() && machine.mayHeal(machine.storedConfigurations());
        return !mustNotice
                && (after.acceptedEpoch() < before.acceptedEpoch() || after.currentEpoch() < before.currentEpoch());
    }

    private static boolean hasLogged(Machine machine, Recovered history) {
        Recovered own = machine.diskState().isIntact() ? machine.tryReload() : null;
        return own != null
                && own.currentEpoch() == history.currentEpoch()
                && history.tree().zxid().isAtMost(own.tree().zxid());
    }

    /// Replaces the disk of a stopped server with an empty one, and sets `db.autocreate=false`.
    public void wipe(int server) {
        Machine machine = machine(server);
        if (machine.isDown() && isTolerated(machine) && !hasServerThatLooksNew()) {
            machine.wipe(false);
        }
    }

    /// Like {@link #wipe}, but without `db.autocreate=false` if the other servers will recognize this one.
    public void wipeUnannounced(int server) {
        Machine machine = machine(server);
        boolean isRecognized = machine.isDown()
                && world.setting().guards().healsFromPeers()
                && !machine.isForeign()
                && wouldBeRecognized(other -> other == machine || other.looksNew());
        if (isRecognized && isTolerated(machine)) {
            machine.wipe(true);
        } else {
            wipe(server);
        }
    }

    /// Deletes a file of a running server, which is then not to blame if ZooKeeper cannot start on the others.
    public void delete(int server, Path file) throws IOException {
        machine(server).disk().delete(file);
        machine(server).diskState().onDamagedWhileRunning();
    }

    /// Gives a stopped server any files, beyond all limits. Only for a world without checkers.
    public void replaceFiles(int server, Map<Path, byte[]> files) {
        Machine machine = machine(server);
        machine.wipe(true);
        files.forEach(machine.disk()::put);
        machine.diskState().onDamaged();
    }

    /// Copies an intact disk as a power failure would leave it.
    public void copy(int server) {
        Machine machine = machine(server);
        if (machine.diskState().isIntact() && !machine.diskState().wasEverDamaged()) {
            FaultyDisk copy = machine.disk().copy();
            copy.crash(machine.random(), FaultyDisk.Unsynced.EITHER);
            copies.put(machine.id(), copy);
        }
    }

    /// Restores the last copy on a stopped server, if each quorum with it has a server that knows a later state.
    public void rollBack(int server) {
        Machine machine = machine(server);
        FaultyDisk copy = copies.get(machine.id());
        if (copy == null
                || !machine.isDown()
                || !isOnlyHealingServers()
                || world.setting().membership().reconfigurable()
                || world.recoveredEpoch() > 0
                || !world.machines().stream().allMatch(DataLoss::wouldStartAsVoter)
                || !isTolerated(machine)) {
            return;
        }
        Recovered old = machine.reloadFrom(copy.copy());
        boolean isNoticed =
                !world.config().isQuorum(ids(other -> other == machine || !knowsLater(other, machine, old)));
        if (isNoticed && old.mayVote() && old.currentEpoch() > 0) {
            machine.rollBack(copy);
        } else {
            world.count("rollback beyond the guarantees skipped");
        }
    }

    private static boolean knowsLater(Machine witness, Machine machine, Recovered old) {
        Recovered found = witness.tryReload();
        if (found == null || found.currentEpoch() == 0) {
            return false;
        }
        Progress.Mark known = found.progress().markOf(machine.id());
        long joinedMillis = old.roster().joinedMillis();
        return known.zxid().isAfter(Zxid.max(old.tree().zxid(), Zxid.startOf(old.currentEpoch())))
                || (known.zxid().epoch() == old.currentEpoch() && known.joinedMillis() > joinedMillis);
    }

    /// Another loss could take the only server that knows of it.
    private boolean hasRolledBackServer() {
        return world.machines().stream().anyMatch(Machine::isRolledBack);
    }

    /// Replaces the disk if the server has refused to start from it, and cannot be expected to heal.
    public void replaceDisk(int server) {
        Machine machine = machine(server);
        if (!machine.isDown() || machine.refusal() == null || machine.mayHeal(machine.storedConfigurations())) {
            return;
        }
        if (machine.diskState().isSuperseded()) {
            machine.wipe(false);
        } else {
            wipe(server);
        }
    }

    private boolean hasServerThatLooksNew() {
        return world.machines().stream().anyMatch(Machine::looksNew);
    }

    /// Whether each quorum with one of the empty servers also has a server that knows it as a former member.
    private boolean wouldBeRecognized(Predicate<Machine> isEmpty) {
        for (Machine empty : world.machines()) {
            if (isEmpty.test(empty)) {
                List<ServerId> unaware = ids(other -> isEmpty.test(other) || !knows(other, empty));
                if (world.operatorView().newest().isQuorum(unaware)
                        || world.machines().stream()
                                .anyMatch(any -> any.storedConfigurations().isQuorumOfEither(unaware))) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean knows(Machine machine, Machine former) {
        Recovered found = machine.diskState().isIntact() ? machine.tryReload() : null;
        return found != null
                && found.currentEpoch() > 0
                && found.roster().recoveredEpoch() == world.recoveredEpoch()
                && found.roster().enrolledVoters().contains(former.id());
    }

    /// Whether the ensemble must stay available, and lose nothing, if `victim` loses its data.
    private boolean isTolerated(Machine victim) {
        if (hasRolledBackServer()) {
            return false;
        }
        if (world.recoveredEpoch() > 0 && !wouldBeRecognized(victim::equals)) {
            // A server that does not know whether it has taken part in the recovered history votes for it.
            return false;
        }
        if (isOnlyHealingServers()) {
            return isQuorumEverywhere(ids(other -> other != victim && wouldStartAsVoter(other)));
        }
        // ZooKeeper's guarantee: one server at a time, which does not find a deposed leader.
        return world.machines().stream()
                        .allMatch(other -> other == victim || (wouldStartAsVoter(other) && !isDeposed(other, victim)))
                && isQuorumEverywhere(othersThan(victim));
    }

    private static boolean isDeposed(Machine leader, Machine victim) {
        if (!leader.isUp() || leader.status().state() != ServerState.LEADING) {
            return false;
        }
        Recovered found = victim.tryReload();
        return found != null && found.acceptedEpoch() > leader.status().epoch();
    }

    private boolean isOnlyHealingServers() {
        return world.setting().guards().healsFromPeers()
                && world.setting().others().isEmpty()
                && !world.setting().standalone();
    }

    /// Whether the intact disks may have been no quorum at some time.
    public boolean mayHaveLostMajority() {
        return mayHaveLostMajority;
    }

    /// Whether so many servers cannot vote that only a recovery helps.
    public boolean isMajorityLost() {
        return isOnlyHealingServers() && !isQuorumEverywhere(ids(DataLoss::mayVote));
    }

    /// If the voters with data are no quorum, each damaged voter must have said so. During a reconfiguration it may not
    /// know the other voters.
    public void checkDamagedServersGaveUp() {
        List<ServerId> withData = ids(machine -> !isWithoutData(machine));
        if (world.setting().membership().reconfigurable() || world.config().isQuorum(withData)) {
            return;
        }
        for (Machine machine : world.machines()) {
            if (world.config().isVoter(machine.id())
                    && !withData.contains(machine.id())
                    && machine.diskState().waitsWithUnusableFiles()) {
                throw Guarantee.I_REJOIN.violation(
                        "server %s is damaged and still waits, although only %s have data", machine.id(), withData);
            }
        }
    }

    /// A server that has caught up may have stopped before it removed its marker.
    private static boolean wouldStartAsVoter(Machine machine) {
        return machine.diskState().isIntact() && !isWithoutData(machine);
    }

    private static boolean isWithoutData(Machine machine) {
        Recovered found = machine.tryReload();
        return found != null && !found.mayVote();
    }

    private static boolean mayVote(Machine machine) {
        if (machine.diskState().isIntact()) {
            // The server may have stopped just before it recorded that it has caught up.
            return !machine.isUp() || machine.status().rejoining().reason() == Rejoin.NONE;
        }
        Recovered found = machine.tryReload();
        return found != null && found.mayVote() && !machine.looksNew() && !machine.isRolledBack();
    }

    /// Whether `servers` are a quorum of the newest configuration, of any that is proposed, and of the newest that
    /// one of them has activated: the others may lose their knowledge of a commit.
    private boolean isQuorumEverywhere(List<ServerId> servers) {
        return world.operatorView().newest().isQuorum(servers)
                && world.machines().stream().allMatch(machine -> machine.isQuorumInFiles(servers))
                && servers.stream()
                        .map(server ->
                                world.machine(server).storedConfigurations().current())
                        .max(Comparator.comparingLong(EnsembleConfig::version))
                        .filter(active -> active.version() > 0 && !active.isQuorum(servers))
                        .isEmpty();
    }

    private List<ServerId> othersThan(Machine machine) {
        return ids(other -> other != machine);
    }

    private List<ServerId> ids(Predicate<Machine> filter) {
        return world.machines().stream().filter(filter).map(Machine::id).toList();
    }
}
