package io.quorate.simulation.world;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.DigestScheme;
import io.quorate.auth.IpScheme;
import io.quorate.auth.Schemes;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.operation.WriteContext;
import io.quorate.operation.WriteSettings;
import io.quorate.replica.CleanerSettings;
import io.quorate.replica.Effect;
import io.quorate.replica.Effects;
import io.quorate.replica.Event;
import io.quorate.replica.MembershipSettings;
import io.quorate.replica.ObserverSettings;
import io.quorate.replica.PeerLimits;
import io.quorate.replica.Recovered;
import io.quorate.replica.Replica;
import io.quorate.replica.Settings;
import io.quorate.replica.SnapshotLimits;
import io.quorate.replica.SyncLimits;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.DataDirectory;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageSettings;
import io.quorate.storage.memory.FaultyDisk.PowerLost;
import io.quorate.storage.memory.FaultyDisk.ProcessKilled;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import io.quorate.zab.quorum.PeerAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A server process: the real replica and storage, or a ZooKeeper model. Like the real server, it reads the
/// clock once, handles a batch of events, and then executes their effects.
final class ServerProcess {
    /// The minimum duration of a batch of events.
    private static final long BATCH_NANOS = TimeUnit.MICROSECONDS.toNanos(20);

    /// A container that stays unused for this long is removed.
    private static final long LONGEST_UNUSED_MILLIS = 5000;

    /// How often the leader checks for expired containers and TTL znodes; far more often than in production.
    private static final int LOOK_MILLIS = 2000;

    private static final int REMOVALS_PER_MINUTE = 1200;

    private static final int MANY_TXNS = 500;
    private static final double LOG_FACTOR = 20;

    /// Defines a super user with the password `super`.
    private static final AuthSettings AUTHENTICATION = new AuthSettings(
            false,
            new Schemes(List.of(new IpScheme(), new DigestScheme("SHA1", "super:gG7s8t3oDEtIqF6DM9LlI/R+9Ss="))),
            Set.of(),
            false);

    private final World world;
    private final Machine machine;
    private final ServerLogic logic;
    private final Storekeeper storekeeper;
    private final Recovered recovered;
    private final Wires wires;
    private final ArrayDeque<Event> inbox = new ArrayDeque<>();
    private final Effects effects = new Effects();

    /// The address of the machine.
    private final @Nullable String host;

    /// The listening addresses: this machine, with the ports of the active configuration.
    private List<PeerAddress> listening;

    /// All addresses of each peer that the server's configurations have listed since it started.
    private final Map<ServerId, Set<List<PeerAddress>>> places = new HashMap<>();

    private Configurations configurations;
    private long frozenUntilNanos;
    private boolean batchAwaited;
    private long wakeAwaitedAtNanos = Long.MAX_VALUE;
    private boolean gone;

    private ServerProcess(
            World world,
            Machine machine,
            ServerLogic logic,
            @Nullable DataDirectory directory,
            Recovered recovered,
            Configurations configurations) {
        this.configurations = configurations;
        Member own = configurations.member(machine.id());
        host = own == null ? null : own.address().host();
        listening = own == null ? List.of() : own.addresses();
        learnPlaces();
        this.world = world;
        this.machine = machine;
        this.logic = logic;
        this.recovered = recovered;
        this.storekeeper = new Storekeeper(world, this, directory);
        this.wires = new Wires(world, this);
    }

    /// Recovers from the disk and creates the process.
    ///
    /// @param mayBeNew whether an empty disk means a new server, rather than a replaced disk
    /// @throws StorageFailure if the server must not start from this disk
    static ServerProcess boot(World world, Machine machine, boolean mayBeNew) {
        Setting setting = world.setting();
        Configurations configurations = setting.membership().reconfigurable()
                ? machine.configFiles().read()
                : Configurations.of(world.config());
        Foreign foreign = machine.foreign();
        if (foreign != null) {
            ServerLogic logic = foreign.boot(configurations.current());
            return new ServerProcess(world, machine, logic, null, foreign.recovered(), configurations);
        }
        StorageSettings storage = storage(setting, mayBeNew);
        DataDirectory directory = DataDirectory.open(machine.disk(), Machine.DATA, Machine.LOGS, storage);
        Recovered recovered = StorageWork.recover(directory);
        Settings settings = new Settings(
                machine.id(),
                setting.standalone(),
                setting.tickMillis(),
                setting.initLimitTicks(),
                setting.syncLimitTicks(),
                PeerLimits.DEFAULT.with(setting.epoch()).with(syncs(setting)),
                setting.minSessionTimeoutMillis(),
                setting.maxSessionTimeoutMillis(),
                new SnapshotLimits(setting.snapCount(), setting.snapSizeBytes()),
                setting.recentTxns(),
                WriteContext.USUAL_MAX_TXN_BYTES,
                setting.service(),
                AUTHENTICATION,
                new WriteSettings(
                        true, true, setting.extensions(), true, setting.others().levels()),
                new CleanerSettings(LOOK_MILLIS, REMOVALS_PER_MINUTE, LONGEST_UNUSED_MILLIS),
                new MembershipSettings(setting.membership().reconfigurable(), false, observers(setting)),
                machine.random().nextLong());
        long startMillis = directory.begin(machine.clock().wallMillis());
        Replica replica = new Replica(settings, configurations, recovered, startMillis);
        return new ServerProcess(world, machine, new ServerLogic.Own(replica), directory, recovered, configurations);
    }

    /// With a small `recentTxns`, the byte limit does not allow caching more txns. Simulated states are so
    /// small that most DIFFs are larger than a snapshot; the high log factor makes leaders send them anyway.
    private static SyncLimits syncs(Setting setting) {
        SyncLimits usual = SyncLimits.DEFAULT;
        long recentBytes = setting.recentTxns() < MANY_TXNS ? 1 : usual.recentBytes();
        return new SyncLimits(false, usual.snapshots(), usual.differences(), recentBytes, LOG_FACTOR);
    }

    private static ObserverSettings observers(Setting setting) {
        ObserverSettings usual = ObserverSettings.DEFAULT;
        return new ObserverSettings(usual.delayMillis(), setting.membership().masters(), usual.roundDelayMillis());
    }

    /// @param mayBeNew whether an empty disk means a new server, rather than a replaced disk
    static StorageSettings storage(Setting setting, boolean mayBeNew) {
        StorageSettings usual = setting.storage();
        if (mayBeNew) {
            return usual;
        }
        return new StorageSettings(
                usual.preallocBytes(),
                usual.logSizeLimitBytes(),
                usual.forceSync(),
                usual.recentTxns(),
                usual.maxRecordBytes(),
                true,
                false,
                usual.trustEmptySnapshot());
    }

    Machine machine() {
        return machine;
    }

    ServerLogic logic() {
        return logic;
    }

    Wires wires() {
        return wires;
    }

    Configurations configurations() {
        return configurations;
    }

    /// Whether this process listens at the addresses of `member`.
    boolean isAt(Member member) {
        return isHere(member) && listening.equals(member.addresses());
    }

    /// Whether this process runs on the host of `member`.
    boolean isHere(Member member) {
        return member.address().host().equals(host);
    }

    /// Whether this process can reach the election port of `other`.
    boolean finds(ServerProcess other) {
        ServerId id = other.machine.id();
        return configurations.member(id) != null
                && places.getOrDefault(id, Set.of()).stream()
                        .anyMatch(place -> other.listening.equals(place)
                                && place.getFirst().host().equals(other.host));
    }

    private void configured(Configurations next) {
        configurations = next;
        Member own = next.current().member(machine.id());
        if (own != null) {
            listening = own.addresses();
        }
        learnPlaces();
    }

    private void learnPlaces() {
        for (EnsembleConfig config : List.of(configurations.current(), configurations.lastSeen())) {
            config.members()
                    .forEach((id, member) ->
                            places.computeIfAbsent(id, _ -> new HashSet<>()).add(member.addresses()));
        }
    }

    boolean isGone() {
        return gone;
    }

    // ---- the loop

    void start() {
        world.witness().started(machine, recovered);
        Event.Tick now = now();
        logic.start(now, effects);
        List<Effect> wanted = effects.drain();
        world.witness().stepped(machine, now, wanted);
        carryOut(wanted);
        awaitWake();
    }

    void post(Event event) {
        if (gone) {
            return;
        }
        switch (world.gate().event(machine, event)) {
            case PASS -> take(event);
            case LOSE -> {}
            case KILL_BEFORE -> machine.kill("killed before handling " + event);
            case KILL_AFTER -> {
                take(event);
                batch();
                machine.kill("killed after handling " + event);
            }
        }
    }

    private void take(Event event) {
        inbox.add(event);
        awaitBatch(BATCH_NANOS + machine.random().nextLong(BATCH_NANOS));
    }

    private void awaitBatch(long delayNanos) {
        if (!batchAwaited) {
            batchAwaited = true;
            long at = Math.max(world.timeline().nowNanos() + delayNanos, frozenUntilNanos);
            world.timeline().at(at, this::batch);
        }
    }

    /// Pauses the process. Incoming events are queued.
    void freeze(long nanos) {
        frozenUntilNanos = Math.max(frozenUntilNanos, world.timeline().nowNanos() + nanos);
    }

    void wake() {
        frozenUntilNanos = 0;
        batchAwaited = false;
        awaitBatch(0);
    }

    void diskRepaired() {
        storekeeper.diskRepaired();
    }

    /// When the current pause ends.
    long thawsAtNanos() {
        return frozenUntilNanos;
    }

    boolean isFrozen() {
        return world.timeline().nowNanos() < frozenUntilNanos;
    }

    private void batch() {
        if (gone) {
            return;
        }
        batchAwaited = false;
        if (isFrozen()) {
            awaitBatch(0);
            return;
        }
        List<Event> events = new ArrayList<>(inbox);
        inbox.clear();
        List<Effect> wanted = new ArrayList<>();
        step(now(), wanted);
        for (Event event : events) {
            step(event, wanted);
        }
        if (!machine.isWhole() && logic.status().serving()) {
            machine.caughtUp();
        }
        carryOut(wanted);
        if (!gone) {
            awaitWake();
        }
    }

    private void step(Event event, List<Effect> wanted) {
        logic.step(event, effects);
        List<Effect> some = effects.drain();
        world.witness().stepped(machine, event, some);
        wanted.addAll(some);
    }

    private Event.Tick now() {
        return new Event.Tick(machine.clock().localNanos(), machine.clock().wallMillis());
    }

    private void awaitWake() {
        long local = logic.wakeAtNanos();
        if (local == Long.MAX_VALUE) {
            return;
        }
        long at = Math.max(
                machine.clock().worldNanos(local), world.timeline().nowNanos() + TimeUnit.MILLISECONDS.toNanos(1));
        if (at < wakeAwaitedAtNanos) {
            wakeAwaitedAtNanos = at;
            world.timeline().at(at, () -> wake(at));
        }
    }

    private void wake(long atNanos) {
        if (gone || wakeAwaitedAtNanos != atNanos) {
            return;
        }
        wakeAwaitedAtNanos = Long.MAX_VALUE;
        if (logic.wakeAtNanos() <= machine.clock().localNanos()) {
            awaitBatch(0);
        } else {
            awaitWake();
        }
    }

    // ---- effects

    private void carryOut(List<Effect> wanted) {
        for (Effect effect : wanted) {
            if (gone) {
                return;
            }
            switch (world.gate().effect(machine, effect)) {
                case PASS -> carryOut(effect);
                case LOSE -> {}
                case KILL_BEFORE -> machine.kill("killed before " + effect);
                case KILL_AFTER -> {
                    carryOut(effect);
                    machine.kill("killed after " + effect);
                }
            }
        }
    }

    private void carryOut(Effect effect) {
        switch (effect) {
            case Effect.Say(var connection, var message) -> wires.say(connection, message);
            case Effect.HangUp(var connection, var _, var _) -> wires.hangUp(connection);
            case Effect.Negotiate _, Effect.EndNegotiation _ ->
                throw new IllegalStateException("the simulation does not support SASL, but a server emits " + effect);
            case Effect.Notify(var to, var notification) -> world.elections().tell(machine, to, notification);
            case Effect.DialLeader dial -> world.links().dial(this, dial);
            case Effect.AcceptLearners(boolean open) -> wires.acceptLearners(open);
            case Effect.DialObserverMaster dial -> world.links().dial(this, dial);
            case Effect.AcceptObservers(boolean open) -> wires.acceptObservers(open);
            case Effect.Send(var link, var message) -> wires.send(link, message);
            case Effect.SendSnapshot order -> wires.sendSnapshot(order);
            case Effect.SurveyLog order -> storekeeper.survey(order);
            case Effect.SendLog order -> wires.sendLog(order.link(), storekeeper.read(order));
            case Effect.DropLink(var link) -> wires.drop(link);
            case Effect.StorageOrder order -> {
                if (order instanceof Effect.SaveConfigurations(Configurations next)) {
                    configured(next);
                }
                storekeeper.order(order);
            }
            case Effect.Report _ -> {
                // Only for the log.
            }
        }
    }

    /// Runs a task that uses the disk. A disk failure ends the process, as in the real server.
    void touchDisk(Runnable work) {
        try {
            work.run();
        } catch (StorageFailure failure) {
            if (!machine.hasDiskTrouble()) {
                throw failure;
            }
            world.count("stopped by a disk error");
            machine.kill("its disk failed: " + failure.getMessage());
        } catch (PowerLost _) {
            machine.powerOff("power failure during a write");
        } catch (ProcessKilled _) {
            machine.kill("killed during a write");
        }
    }

    /// @param newest the zxid of a snapshot that is now on disk
    void tidied(Zxid newest) {
        world.witness().tidied(machine, newest);
    }

    void purge(int retained) {
        storekeeper.purge(retained);
    }

    /// Ends the process and drops its pending work. Peers and clients may or may not notice.
    void end(boolean powerLost) {
        if (gone) {
            return;
        }
        gone = true;
        storekeeper.end();
        wires.end(powerLost);
    }
}
