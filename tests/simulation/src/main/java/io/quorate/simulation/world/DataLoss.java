package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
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
/// an ensemble promises. A fault beyond them is skipped, and counted with its {@link SkipReason}.
public final class DataLoss {
    private static final String DAMAGE = "damage";
    private static final String EMPTY_DISK = "empty disk";
    private static final String OLDER_COPY = "older copy";

    private final World world;
    private final Map<ServerId, OlderCopy> copies = new TreeMap<>();

    private boolean mayHaveLostMajority;

    DataLoss(World world) {
        this.world = world;
    }

    private Machine machine(int server) {
        return world.machine(new ServerId(server));
    }

    /// Counts `fault` as skipped if there is a reason, and returns whether there is one.
    private boolean skip(String fault, @Nullable SkipReason reason) {
        if (reason != null) {
            reason.count(world, fault);
        }
        return reason != null;
    }

    private boolean skipIf(boolean condition, String fault, SkipReason reason) {
        return condition && skip(fault, reason);
    }

    /// Flips a bit anywhere on the disk of a stopped server. The model's disk stores objects, not bytes.
    public void flipBit(int server) {
        Machine machine = machine(server);
        if (skipIf(!machine.isDown(), DAMAGE, SkipReason.SERVER_UP)
                || skipIf(machine.isForeign(), DAMAGE, SkipReason.ZOOKEEPER)
                || skip(DAMAGE, whyNotTolerated(machine))) {
            return;
        }
        Recovered before = machine.tryReload();
        DataFiles files = new DataFiles(machine.disk());
        BitFlip flip = machine.disk().flip(machine.random(), file -> !file.startsWith(ConfigFiles.DIRECTORY));
        if (flip == null) {
            SkipReason.NO_FILE.count(world, DAMAGE);
        } else {
            keepOrUndo(machine, before, files, flip.file(), Damage.FLIPPED_BIT, flip.toString());
        }
    }

    /// Damages a file that the server uses, if the intact disks remain a quorum.
    public void damage(int server, Damage kind) {
        if (!skip(DAMAGE, whyNotTolerated(machine(server)))) {
            damage(machine(server), kind);
        }
    }

    /// Like {@link #damage(int, Damage)}, even if the intact disks are no quorum then.
    public void damageAny(int server, Damage kind) {
        String fault = "damage of a majority";
        if (skipIf(!isOnlyHealingServers(), fault, SkipReason.NO_HEALING)
                || skipIf(world.recoveredEpoch() > 0, fault, SkipReason.AFTER_RECOVERY)
                || skipIf(hasRolledBackServer(), fault, SkipReason.OTHER_LOSS)) {
            return;
        }
        mayHaveLostMajority |= whyNotTolerated(machine(server)) != null;
        damage(machine(server), kind);
    }

    private void damage(Machine machine, Damage kind) {
        boolean isRunning = machine.isUp();
        if (skipIf(machine.isForeign(), DAMAGE, SkipReason.ZOOKEEPER)
                || skipIf(machine.hasDiskErrors(), DAMAGE, SkipReason.DISK_ERRORS)
                || skipIf(!isRunning && !machine.isDown(), DAMAGE, SkipReason.SERVER_UP)
                || skipIf(isRunning && !isOnlyHealingServers(), DAMAGE, SkipReason.NO_HEALING)
                || skipIf(isRunning && machine.diskState().isBehind(), DAMAGE, SkipReason.NOT_INTACT)) {
            return;
        }
        DataFiles files = new DataFiles(machine.disk());
        List<Path> candidates = isRunning ? files.closed() : files.inUse();
        if (skipIf(candidates.isEmpty(), DAMAGE, SkipReason.NO_FILE)) {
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
        if (skip(DAMAGE, whyUndetectable(machine, before, file, kind))
                || skipIf(!wouldBeRecognized(Machine::looksNew), DAMAGE, SkipReason.NO_WITNESS)) {
            files.restore(machine.disk(), file);
            return;
        }
        machine.diskState().onDamaged();
        world.count("fault: damage, " + kind);
        world.listeners().damaged(machine, what);
    }

    /// A log that has lost its end looks like one whose last writes a power failure has torn. Such a server votes with
    /// less than it has acknowledged. That is harmless for one txn that a quorum of intact disks has.
    private @Nullable SkipReason whyUndetectable(Machine machine, @Nullable Recovered before, Path file, Damage kind) {
        Recovered after = machine.tryReload();
        if (isOnlyHealingServers() && after != null && hasLostItsId(after)) {
            return SkipReason.LOST_ID;
        }
        if (after == null || !after.mayVote()) {
            return null;
        }
        if (before == null || !before.mayVote()) {
            // The second fault hides the first, as when a damaged file is deleted.
            return SkipReason.HIDES_DAMAGE;
        }
        if (kind == Damage.DELETED
                && !machine.mayHeal(machine.storedConfigurations())
                && after.currentEpoch() < before.currentEpoch()) {
            // Like ZooKeeper, a server that cannot heal takes a missing currentEpoch from its last txn.
            return SkipReason.EPOCH_FILE;
        }
        if (kind == Damage.CUT_SHORT && looksLikeZooKeepersEpoch(machine, before, after)) {
            return SkipReason.EPOCH_FILE;
        }
        if (after.tree().zxid().equals(before.tree().zxid())) {
            return null;
        }
        if (!DataFiles.isLog(file)) {
            // A snapshot that looks unfinished may have covered a log that looks torn.
            return kind != Damage.FLIPPED_BIT && machine.diskState().wasEverDamaged()
                    ? SkipReason.LOOKS_LIKE_CRASH
                    : null;
        }
        boolean isHarmless = kind == Damage.FLIPPED_BIT
                && machine.diskState().isIntact()
                && world.operatorView().newest().isQuorum(ids(other -> other != machine && hasLogged(other, before)));
        return isHarmless ? null : SkipReason.LOOKS_LIKE_CRASH;
    }

    /// Only a shared record of an epoch then shows that the directory is of this ensemble, and a power failure on the
    /// leader can remove that record.
    private static boolean hasLostItsId(Recovered found) {
        return found.roster().lineage().id() == 0
                && Zxid.max(found.tree().zxid(), found.readable()).isAfter(Zxid.ZERO);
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
        if (skipIf(!machine.isDown(), EMPTY_DISK, SkipReason.SERVER_UP)
                || skip(EMPTY_DISK, whyNotTolerated(machine))
                || skipIf(hasServerThatLooksNew(), EMPTY_DISK, SkipReason.OTHER_LOSS)) {
            return;
        }
        machine.wipe(false);
    }

    /// Like {@link #wipe}, but without `db.autocreate=false` if the other servers will recognize this one.
    public void wipeUnannounced(int server) {
        Machine machine = machine(server);
        String fault = "unannounced empty disk";
        if (skipIf(!machine.isDown(), fault, SkipReason.SERVER_UP) || skip(fault, whyNotTolerated(machine))) {
            return;
        }
        if (skipIf(!world.setting().guards().healsFromPeers(), fault, SkipReason.NO_HEALING)
                || skipIf(machine.isForeign(), fault, SkipReason.ZOOKEEPER)
                || skipIf(
                        !wouldBeRecognized(other -> other == machine || other.looksNew()),
                        fault,
                        SkipReason.NO_WITNESS)) {
            wipe(server);
        } else {
            machine.wipe(true);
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
        boolean hasLostData =
                !machine.diskState().isIntact() || machine.diskState().wasEverDamaged();
        if (!skipIf(hasLostData, "copy", SkipReason.NOT_INTACT)) {
            copies.put(machine.id(), new OlderCopy(world, machine));
        }
    }

    /// Restores the last copy on a stopped server, if each quorum with it has a server that knows a later state.
    public void rollBack(int server) {
        rollBack(
                server,
                world.setting().membership().reconfigurable()
                        && machine(server).random().nextBoolean());
    }

    /// @param withConfigFiles whether the configuration files are on the restored volume too
    public void rollBack(int server, boolean withConfigFiles) {
        Machine machine = machine(server);
        OlderCopy copy = copies.get(machine.id());
        if (copy == null) {
            SkipReason.NO_COPY.count(world, OLDER_COPY);
            return;
        }
        EnsembleConfig members = world.operatorView().newest();
        if (skipIf(!machine.isDown(), OLDER_COPY, SkipReason.SERVER_UP)
                || skipIf(!isOnlyHealingServers(), OLDER_COPY, SkipReason.NO_HEALING)
                || skipIf(!members.isVoter(machine.id()), OLDER_COPY, SkipReason.NO_VOTER)
                || skipIf(
                        !ids(this::wouldStartAsVoter).containsAll(members.voterIds()),
                        OLDER_COPY,
                        SkipReason.OTHER_LOSS)
                || skip(OLDER_COPY, whyNotTolerated(machine))
                || skip(OLDER_COPY, copy.whyUnnoticed(withConfigFiles))) {
            return;
        }
        copy.restore(withConfigFiles);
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

    /// Whether each quorum has a server with a txn, which makes the empty ones abstain.
    private boolean wouldBeRecognized(Predicate<Machine> isEmpty) {
        if (ids(isEmpty).isEmpty()) {
            return true;
        }
        List<ServerId> unaware = ids(other -> isEmpty.test(other) || !hasDurableTxn(other));
        return !world.operatorView().newest().isQuorum(unaware)
                && world.machines().stream()
                        .noneMatch(any -> any.storedConfigurations().isQuorumOfEither(unaware));
    }

    private static boolean hasDurableTxn(Machine machine) {
        if (!machine.diskState().isIntact() || machine.tryReload() == null) {
            return false;
        }
        FaultyDisk durable = machine.disk().copy();
        durable.crash(machine.random(), FaultyDisk.Unsynced.LOST);
        Recovered found = machine.isForeign() ? machine.reload() : machine.reloadFrom(durable);
        return found.tree().zxid().isAfter(Zxid.ZERO);
    }

    /// Null if the ensemble must stay available, and lose nothing, when `victim` loses its data.
    private @Nullable SkipReason whyNotTolerated(Machine victim) {
        if (hasRolledBackServer()) {
            return SkipReason.OTHER_LOSS;
        }
        List<ServerId> intact = ids(other -> other != victim && wouldStartAsVoter(other));
        if (!isOnlyHealingServers()) {
            // ZooKeeper's guarantee: one server at a time, which does not find a deposed leader.
            if (!intact.equals(othersThan(victim))) {
                return SkipReason.OTHER_LOSS;
            }
            if (world.machines().stream().anyMatch(other -> other != victim && isDeposed(other, victim))) {
                return SkipReason.DEPOSED_LEADER;
            }
        }
        return isQuorumEverywhere(intact) ? null : SkipReason.NO_INTACT_QUORUM;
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

    public boolean isIntactQuorumOf(EnsembleConfig config) {
        return config.isQuorum(ids(DataLoss::mayVote));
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

    /// A server that has caught up may have stopped before it removed its marker. A healing server without txns
    /// may have to abstain as soon as another one has a txn.
    private boolean wouldStartAsVoter(Machine machine) {
        if (!machine.diskState().isIntact()) {
            return false;
        }
        Recovered found = machine.tryReload();
        boolean heals = world.setting().guards().healsFromPeers() && !machine.isForeign();
        boolean isAbstaining = machine.isUp() && machine.status().rejoining().reason() != Rejoin.NONE;
        return found == null
                || (found.mayVote()
                        && !isAbstaining
                        && (!heals || found.tree().zxid().isAfter(Zxid.ZERO)));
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
