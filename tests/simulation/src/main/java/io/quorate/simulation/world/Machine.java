package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.replica.Recovered;
import io.quorate.replica.Status;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.simulation.report.InvariantViolation;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.memory.BitFlip;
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
    private final ConfigFiles configFiles;
    private final Clock clock;
    private final RandomGenerator random;
    private final @Nullable ForeignServer foreign;
    private @Nullable ServerProcess process;
    private boolean starting;

    /// Whether an operator has installed a server on this machine.
    private boolean installed;

    /// Whether the last process ran at an address at which the other servers did not expect it.
    private boolean misplaced;

    /// Whether a bit was flipped since the disk was new. The server may not have detected it yet.
    private boolean flipped;

    private boolean damaged;
    private boolean wiped;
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
        this.configFiles = new ConfigFiles(disk, id);
        this.random = world.randomStreams().stream("machine " + id);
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

    public FaultyDisk disk() {
        return disk;
    }

    ConfigFiles configFiles() {
        return configFiles;
    }

    @Override
    public Configurations configurations() {
        return running().configurations();
    }

    /// Whether `servers` are a quorum of the newest configuration in this machine's files, even if that is only
    /// proposed. Always true if the files are missing or older than the active configuration.
    boolean isQuorumInFiles(List<ServerId> servers) {
        ConfigFiles files = new ConfigFiles(disk.copy(), id);
        if (!files.exist()) {
            return true;
        }
        EnsembleConfig known = files.read().lastSeen();
        return known.version() < world.operatorView().newest().version() || known.isQuorum(servers);
    }

    /// The state that a process would recover if it started now. Works on a copy of the disk.
    public Recovered reload() {
        if (foreign != null) {
            return foreign.recovered();
        }
        return StorageWork.recover(
                DataDirectory.open(disk.copy(), DATA, LOGS, ServerProcess.storage(world.setting(), !wiped)));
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
        armDiskCrash();
        try {
            ServerProcess begun = ServerProcess.boot(world, this, !wiped);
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
                && (!(wiped || misplaced)
                        || wanted == null
                        || wanted.addresses().equals(own.addresses()));
    }

    /// Allows the server to be started.
    void install() {
        installed = true;
    }

    /// Whether the server is running, but not at the address where the others expect it.
    public boolean isAtWrongAddress() {
        Member member = world.operatorView().newest().member(id);
        return process != null
                && member != null
                && !process.listensAt(member)
                && (!process.isOnHostOf(member) || reachesNoVoter());
    }

    /// Whether the server can reach none of the voters that it knows, because it was down when their ports
    /// changed. A server does not contact observers.
    private boolean reachesNoVoter() {
        return world.machines().stream()
                .filter(other -> other != this && configurations().isVoter(other.id()))
                .noneMatch(other -> ElectionNetwork.canConnect(this, other));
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
        if (!flipped && !diskErrors) {
            throw new InvariantViolation(
                    "I-RECOVERY",
                    "server %s cannot start from its own disk: %s",
                    id,
                    String.valueOf(failure.getMessage()));
        }
        damaged |= flipped;
        refusal = failure;
        world.count("start refused");
        world.listeners().stopped(this, "refused to start: " + failure.getMessage(), false);
    }

    /// Ends all faults of this machine, including scheduled ones.
    void endAllFaults() {
        repairDisk();
        disk.losePowerDuringOperation(NEVER);
        disk.killDuringOperation(NEVER, random);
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
    void wipe() {
        requireDown("wipe its disk");
        disk.wipe();
        if (foreign != null) {
            foreign.wipe();
        }
        flipped = false;
        damaged = false;
        wiped = true;
        world.count("disk wiped");
        world.listeners().damaged(this, "its disk was replaced by an empty one");
    }

    /// Flips one bit on the disk. The process must not be running.
    void flipBit() {
        requireDown("damage its disk");
        if (foreign != null) {
            // The model's disk stores objects, not bytes.
            return;
        }
        BitFlip what = disk.flip(random, file -> !file.startsWith(ConfigFiles.DIRECTORY));
        if (what != null) {
            flipped = true;
            damaged = true;
            world.count("bit flipped");
            world.listeners().damaged(this, what.toString());
        }
    }

    /// Whether the disk holds a history: it is neither damaged nor wiped, or the server has caught up since.
    boolean hasHistory() {
        return !damaged && !wiped;
    }

    /// Called when the server is in sync with a leader, which repairs any damage. If the ensemble has no txns
    /// yet, a wiped disk still counts as empty.
    void caughtUp() {
        damaged = false;
        wiped &= tree().zxid().equals(Zxid.ZERO);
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
            process.diskRepaired();
        }
        diskIsRepaired = true;
        if (foreign != null) {
            foreign.setFailing(false);
        }
        disk.failFromOperation(NEVER);
        disk.capacity(NEVER);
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

    private void requireDown(String what) {
        if (!isDown()) {
            throw new IllegalStateException("server " + id + " is running; cannot " + what);
        }
    }
}
