package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Status;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.simulation.report.Guarantee;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.memory.FaultyDisk.PowerLost;
import io.quorate.storage.memory.FaultyDisk.ProcessKilled;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A simulated machine: a disk, clocks, and at most one server process.
public final class Machine implements ServerView {
    static final Path DATA = Path.of("/data");
    static final Path LOGS = Path.of("/logs");

    /// An operation number or byte count that is never reached.
    static final long NEVER = Long.MAX_VALUE / 2;

    private static final long BOOT_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);

    private final World world;
    private final ServerId id;
    private final FaultyDisk disk = new FaultyDisk();
    private final DiskState diskState = new DiskState();
    private final ConfigFiles configFiles;
    private final Clock clock;
    private final RandomGenerator random;
    private @Nullable ForeignServer foreign;
    private Installation installation;
    private @Nullable ServerProcess process;
    private boolean starting;

    /// Whether an operator has installed a server on this machine.
    private boolean installed;

    /// Whether the last process ran at an address at which the other servers did not expect it.
    private boolean misplaced;

    private long memoryLimitBytes;
    private long nextMemoryLimitBytes;
    private int diskSlowness = 1;
    private boolean diskErrors;
    private boolean diskIsRepaired = true;
    private @Nullable StorageFailure refusal;

    /// The disk operation after the next start during which the power fails or the process is killed; 0 for
    /// none.
    private int powerOffInOperation;

    private int killInOperation;

    Machine(World world, ServerId id) {
        this.world = world;
        this.id = id;
        this.foreign = world.foreignAt(id);
        installation = new Installation(
                world.config(),
                world.setting().standalone(),
                world.setting().membership().reconfigurable(),
                foreign);
        this.configFiles = new ConfigFiles(disk, id);
        this.random = world.randomStreams().stream("machine " + id);
        nextMemoryLimitBytes = world.setting().guards().memoryLimitBytes();
        installed = world.config().member(id) != null;
        this.clock = new Clock(world.scheduler(), TimeUnit.SECONDS.toNanos(1 + random.nextInt(1_000_000)));
    }

    @Override
    public ServerId id() {
        return id;
    }

    @Override
    public boolean isUp() {
        return process != null;
    }

    public boolean isFrozen() {
        return process != null && process.isFrozen();
    }

    @Override
    public Status status() {
        return running().logic().status();
    }

    @Override
    public Tree tree() {
        return running().logic().tree();
    }

    @Override
    public boolean isForeign() {
        return foreign != null;
    }

    /// The ZooKeeper model on this machine; null for a Quorate server.
    public @Nullable ForeignServer foreign() {
        return foreign;
    }

    @Override
    public long localNanos() {
        return clock.localNanos();
    }

    @Override
    public long memoryLimitBytes() {
        return memoryLimitBytes;
    }

    void setMemoryLimit(long bytes) {
        nextMemoryLimitBytes = bytes;
    }

    public FaultyDisk disk() {
        return disk;
    }

    public ConfigFiles configFiles() {
        return configFiles;
    }

    @Override
    public Configurations configurations() {
        return running().configurations();
    }

    /// Whether `servers` are a quorum of the newest configuration in this machine's files, even if that is only
    /// proposed. Always true if the files are older than the active configuration.
    boolean isQuorumInFiles(List<ServerId> servers) {
        EnsembleConfig known = storedConfigurations().lastSeen();
        return known.version() < world.operatorView().newest().version() || known.isQuorum(servers);
    }

    /// The state that a process would recover if it started now. Works on a copy of the disk.
    public Recovered reload() {
        if (foreign != null) {
            return foreign.recovered();
        }
        return reloadFrom(disk.copy());
    }

    Recovered reloadFrom(FaultyDisk copy) {
        DataDirectory directory =
                DataDirectory.open(copy, DATA, LOGS, ServerProcess.storage(world.setting(), diskState.mayBeNew()));
        return recover(directory, configurationsOn(copy));
    }

    Recovered recover(DataDirectory directory, Configurations known) {
        if (world.setting().guards().healsFromPeers() && !installation.standalone()) {
            directory.checkCompleteness();
        }
        return StorageWork.recover(directory, mayHeal(known));
    }

    /// The configurations with which the server would start now.
    public Configurations storedConfigurations() {
        return configurationsOn(installation.reconfigurable() ? disk.copy() : new FaultyDisk());
    }

    private Configurations configurationsOn(FaultyDisk copy) {
        ConfigFiles files = new ConfigFiles(copy, id);
        return files.exist() ? files.read() : Configurations.of(installation.members());
    }

    /// Whether the server starts on damaged files: by its own configuration, the others are a quorum.
    boolean mayHeal(Configurations known) {
        return world.setting().guards().healsFromPeers()
                && known.isQuorum(known.voterIds().stream()
                        .filter(voter -> !voter.equals(id))
                        .toList());
    }

    /// Like {@link #reload}; null if the files are unusable.
    @Nullable
    Recovered tryReload() {
        try {
            return reload();
        } catch (StorageFailure _) {
            return null;
        }
    }

    /// Like {@link #reload}; null if damage may have made the files unusable since the server started.
    public @Nullable Recovered reloadUnlessDamaged() {
        return diskState.canBeReloaded() ? reload() : null;
    }

    /// Why the server refused its last start; null if it started.
    public @Nullable StorageFailure refusal() {
        return refusal;
    }

    @Nullable
    ServerProcess process() {
        return process;
    }

    Clock clock() {
        return clock;
    }

    RandomGenerator random() {
        return random;
    }

    private ServerProcess running() {
        if (process == null) {
            throw new IllegalStateException("server " + id + " is not running");
        }
        return process;
    }

    // ---- start and stop

    /// Starts the process after a short delay. Does nothing if the process is running.
    void start() {
        if (process == null && !starting && installed) {
            starting = true;
            world.scheduler().after(BOOT_NANOS / 4 + random.nextLong(BOOT_NANOS), this::boot);
        }
    }

    private void boot() {
        if (!starting) {
            return;
        }
        starting = false;
        refusal = null;
        disk.restartProcess();
        if (diskIsRepaired) {
            diskErrors = false;
            repairDisk();
        }
        if (!configure()) {
            return;
        }
        misplaced = false;
        memoryLimitBytes = nextMemoryLimitBytes;
        armDiskCrash();
        try {
            ServerProcess begun = ServerProcess.boot(world, this, diskState.mayBeNew());
            noteDamage(begun.recovered());
            FlippedCopy.check(world, this, begun.recovered());
            process = begun;
            begun.start();
        } catch (StorageFailure failure) {
            refused(failure);
        } catch (PowerLost _) {
            powerOff("power failure during startup");
        } catch (ProcessKilled _) {
            kill("killed during startup");
        }
    }

    /// Damage counts from the start that finds it, even if it is older.
    private void noteDamage(Recovered recovered) {
        diskState.onStarted();
        if (recovered.rejoin() == Rejoin.DAMAGED) {
            if (!diskState.wasEverDamaged()) {
                throw Guarantee.I_RECOVERY.violation("server %s takes its intact disk for damaged", id);
            }
            diskState.onUnusable(this);
            world.listeners().damaged(this, "the server finds its files unusable");
        }
    }

    /// A server does not start unless its own configuration lists it. If needed, writes such a file as an
    /// operator would.
    ///
    /// @return whether there is a configuration to start with
    private boolean configure() {
        if (!world.setting().membership().reconfigurable()) {
            return true;
        }
        if (configFiles.exist()) {
            Configurations found = configFiles.read();
            if (hasUsableAddress(found.member(id))) {
                return true;
            }
            world.operatorView().observe(found.current());
        }
        try {
            EnsembleConfig written = world.operatorView().initialConfigFor(id);
            configFiles.write(written);
            world.count("configuration written by an operator");
            world.listeners().configured(this, written);
            return true;
        } catch (UncheckedIOException e) {
            refused(new StorageFailure(StorageFailure.Kind.DIRECTORY, "no disk space for the configuration", e));
            return false;
        }
    }

    /// Whether the server's own entry is usable. A wiped or misplaced server needs the address that the newest
    /// configuration lists.
    private boolean hasUsableAddress(@Nullable Member own) {
        Member wanted = world.operatorView().newest().member(id);
        return own != null
                && (!(diskState.isWiped() || misplaced)
                        || wanted == null
                        || wanted.addresses().equals(own.addresses()));
    }

    /// Allows the server to be started.
    void install() {
        installed = true;
    }

    /// Like {@link #install()}, with other software or members than the world's. The process must not be running.
    public void install(Installation other) {
        install();
        installation = other;
        foreign = other.foreign();
    }

    /// What an upload to the admin server does.
    public void restore(Tree snapshot) {
        Objects.requireNonNull(process).post(new Event.RestoreRequested(snapshot));
    }

    public Installation installation() {
        return installation;
    }

    /// Whether the server is running, but not at the address where the others expect it.
    public boolean isAtWrongAddress() {
        Member member = world.operatorView().newest().member(id);
        return process != null
                && member != null
                && !process.listensAt(member)
                && (!process.isOnHostOf(member) || !ElectionNetwork.reachesCurrentPorts(this, world));
    }

    /// Kills the process. If its file still has the old address, the next start rewrites the file.
    void killForNewAddress() {
        misplaced = true;
        kill("its address has changed");
    }

    void powerOffInOperation(int operation) {
        powerOffInOperation = operation;
        if (process != null) {
            armDiskCrash();
        }
    }

    void killInOperation(int operation) {
        killInOperation = operation;
        if (process != null) {
            armDiskCrash();
        }
    }

    private void armDiskCrash() {
        if (powerOffInOperation > 0) {
            disk.losePowerDuringOperation(powerOffInOperation);
        }
        if (killInOperation > 0) {
            disk.killDuringOperation(killInOperation, random);
        }
        powerOffInOperation = 0;
        killInOperation = 0;
    }

    private void refused(StorageFailure failure) {
        if (!diskState.wasEverDamaged() && !diskErrors) {
            throw Guarantee.I_RECOVERY.violation(
                    "server %s cannot start from its own disk: %s", id, failure.getMessage());
        }
        diskState.onRefused();
        refusal = failure;
        world.count("start refused");
        world.listeners().stopped(this, "refused to start: " + failure.getMessage(), false);
    }

    /// Cancels a crash that waits for a disk operation.
    void disarmDisk() {
        disk.losePowerDuringOperation(NEVER);
        disk.killDuringOperation(NEVER, random);
    }

    /// Ends all faults of this machine, including scheduled ones.
    void endAllFaults() {
        repairDisk();
        disarmDisk();
        powerOffInOperation = 0;
        killInOperation = 0;
        clock.drift(0);
        if (process != null) {
            process.wake();
        }
    }

    /// Kills the process. All written data is kept, synced or not.
    void kill(String why) {
        end(why, false);
    }

    /// Cuts the power. Some or all of the unsynced data is lost.
    void powerOff(String why) {
        end(why, true);
    }

    private void end(String why, boolean powerLost) {
        ServerProcess ended = process;
        boolean wasStarting = starting;
        starting = false;
        if (ended != null) {
            Status status = ended.logic().status();
            world.count("stopped while " + status.state() + " " + status.phase());
            ended.end(powerLost);
            process = null;
            world.elections().onStopped(this);
        }
        if (powerLost) {
            disk.crash(random, FaultyDisk.Unsynced.EITHER);
        }
        if (ended != null || wasStarting || powerLost) {
            world.count(powerLost ? "power lost" : "process ended");
            world.listeners().stopped(this, why, powerLost);
        }
    }

    // ---- damage

    /// Replaces the disk with an empty one. The process must not be running.
    ///
    /// @param asNew whether the server starts without `db.autocreate=false`
    void wipe(boolean asNew) {
        if (!isDown()) {
            throw new IllegalStateException("server " + id + " is running; cannot wipe its disk");
        }
        disk.wipe();
        if (foreign != null) {
            foreign.wipe();
        }
        diskState.onWiped(asNew);
        world.count(asNew ? "disk wiped, unannounced" : "disk wiped");
        world.listeners().damaged(this, "its disk was replaced by an empty one");
    }

    /// Replaces the data with that of an older copy. The process must not be running.
    void rollBack(FaultyDisk copy) {
        disk.wipe();
        new DataFiles(copy).restoreAll(disk);
        diskState.onRolledBack();
        world.count("disk rolled back");
        world.listeners().damaged(this, "its disk was replaced by an older copy");
    }

    @Override
    public boolean isRolledBack() {
        return diskState.isRolledBack();
    }

    DiskState diskState() {
        return diskState;
    }

    @Override
    public boolean looksNew() {
        return diskState.looksNew();
    }

    void slowDisk(int times) {
        diskSlowness = times;
    }

    /// Fails all disk operations from the given one on, and limits the free space.
    void failDisk(long operation, long freeBytes) {
        diskErrors = true;
        diskIsRepaired = false;
        if (foreign != null) {
            foreign.setFailing(true);
        }
        disk.failFromOperation(operation);
        disk.capacity(disk.bytesUsed() + freeBytes);
    }

    /// Whether the process may have seen disk errors. A process cannot continue after one.
    boolean hasDiskErrors() {
        return diskErrors;
    }

    void repairDisk() {
        boolean wasSlow = diskSlowness > 1;
        diskSlowness = 1;
        if (wasSlow && process != null) {
            process.storageThreads().diskRepaired();
        }
        diskIsRepaired = true;
        if (foreign != null) {
            foreign.setFailing(false);
        }
        disk.failFromOperation(NEVER);
        disk.capacity(Long.MAX_VALUE);
    }

    /// The duration of one write with fsync: 0.5 to 1.5 times the average, and occasionally up to a second
    /// more.
    long flushNanos() {
        long usual = TimeUnit.MICROSECONDS.toNanos(world.setting().flushMicros());
        long nanos = usual / 2 + random.nextLong(usual);
        if (random.nextInt(300) == 0 && world.hasRareDelays()) {
            nanos += random.nextLong(TimeUnit.SECONDS.toNanos(1));
        }
        return nanos * diskSlowness;
    }

    /// Whether the process is neither running nor starting.
    public boolean isDown() {
        return process == null && !starting;
    }
}
