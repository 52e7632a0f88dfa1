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

/// A server process: the real replica and the real storage, or one of another make, driven as the
/// server's threads drive them. A batch of events is taken in after one look at the clock, and its
/// effects are carried out at its end.
final class ServerProcess {
    /// What a batch of events takes, at least.
    private static final long BATCH_NANOS = TimeUnit.MICROSECONDS.toNanos(20);

    /// A container that nobody has used for this long goes.
    private static final long LONGEST_UNUSED_MILLIS = 5000;

    /// How often a leader looks for znodes that may go by themselves; far more often than in earnest.
    private static final int LOOK_MILLIS = 2000;

    private static final int REMOVALS_PER_MINUTE = 1200;

    private static final int MANY_TXNS = 500;
    private static final double LOG_FACTOR = 20;

    /// There is a super user, whose password is `super`.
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

    /// Where its machine is.
    private final @Nullable String host;

    /// Where it listens: on its own machine, at the ports that the configuration in force says.
    private List<PeerAddress> listening;

    /// Where it looks for the others: where they are by its configurations, and have been since it began.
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

    /// Reads the disk.
    ///
    /// @param mayBeNew whether an empty disk is what the server began with
    /// @throws StorageFailure if there is something on the disk that no server may start from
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

    /// Where few txns are kept for learners, there is no room for more in memory. States are so small that most
    /// differences are longer: what is worth it in earnest is tried here anyway.
    private static SyncLimits syncs(Setting setting) {
        SyncLimits usual = SyncLimits.DEFAULT;
        long recentBytes = setting.recentTxns() < MANY_TXNS ? 1 : usual.recentBytes();
        return new SyncLimits(false, usual.snapshots(), usual.differences(), recentBytes, LOG_FACTOR);
    }

    private static ObserverSettings observers(Setting setting) {
        ObserverSettings usual = ObserverSettings.DEFAULT;
        return new ObserverSettings(usual.delayMillis(), setting.membership().masters(), usual.roundDelayMillis());
    }

    /// @param mayBeNew whether an empty disk is what the server began with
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

    /// Whether whoever takes this server's line from `member` finds it there.
    boolean isAt(Member member) {
        return isHere(member) && listening.equals(member.addresses());
    }

    /// Whether its machine is where `member` says.
    boolean isHere(Member member) {
        return member.address().host().equals(host);
    }

    /// Whether it would reach `other` for elections.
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
            case KILL_BEFORE -> machine.kill("killed before it heard " + event);
            case KILL_AFTER -> {
                take(event);
                batch();
                machine.kill("killed after it heard " + event);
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

    /// Nothing happens in the process for so long; what comes in waits.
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

    /// When something that is due now can happen in the process.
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

    // ---- deeds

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
                throw new IllegalStateException("no server here takes SASL, but one wants " + effect);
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
                // For people.
            }
        }
    }

    /// Something that touches the disk. If the disk fails the process ends, as the real one does.
    void touchDisk(Runnable work) {
        try {
            work.run();
        } catch (StorageFailure failure) {
            if (!machine.hasDiskTrouble()) {
                throw failure;
            }
            world.count("stopped by its disk");
            machine.kill("its disk failed: " + failure.getMessage());
        } catch (PowerLost _) {
            machine.powerOff("the power failed in the middle of writing");
        } catch (ProcessKilled _) {
            machine.kill("killed in the middle of writing");
        }
    }

    /// @param newest a snapshot that is on disk now
    void tidied(Zxid newest) {
        world.witness().tidied(machine, newest);
    }

    void purge(int retained) {
        storekeeper.purge(retained);
    }

    /// Everything that was waiting is forgotten; peers and clients may learn of it.
    void end(boolean powerLost) {
        if (gone) {
            return;
        }
        gone = true;
        storekeeper.end();
        wires.end(powerLost);
    }
}
