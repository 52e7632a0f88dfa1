package io.quorate.simulation.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.model.users.Policy;
import io.quorate.model.users.PolicyText;
import io.quorate.model.users.ProtectedSubtree;
import io.quorate.model.users.ProtectedSubtree.Grant;
import io.quorate.model.users.SessionPasswords;
import io.quorate.model.users.User;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.FailoverSettings;
import io.quorate.simulation.CheckedWorld;
import io.quorate.simulation.checker.ZabChecker;
import io.quorate.simulation.client.RecordedConnection;
import io.quorate.simulation.world.CompositeListener;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.FaultInjector;
import io.quorate.simulation.world.RandomStreams;
import io.quorate.simulation.world.World;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// An operator keeps changing a user's grant while leaders crash, hand over and are cut off. Each reply and each event
/// must follow the grant that was committed at its zxid.
final class GrantsScenarioTest {
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 300 : 8;
    private static final int FAULTS = 6;
    private static final List<Right> RIGHTS = List.of(Right.values());
    private static final String ROOT = "/pay";
    private static final User PAY =
            new User("pay", false, List.of(new User.Password("0a", 0, false, 1, "1", "1", "")), List.of());

    private enum Right {
        NONE,
        READ,
        WRITE;

        byte[] policy() {
            List<Grant> grants = this == NONE ? List.of() : List.of(new Grant(PAY.name(), ROOT, this == WRITE));
            var subtree = new ProtectedSubtree(ROOT, PAY.name(), true, grants);
            return PolicyText.encode(
                    new Policy(new SessionPasswords("5ec2e7", List.of()), List.of(PAY), List.of(subtree)));
        }

        static Right in(byte[] policy) {
            List<Grant> grants =
                    PolicyText.decode(policy).subtrees().iterator().next().grants();
            return grants.isEmpty() ? NONE : grants.getFirst().isWrite() ? WRITE : READ;
        }
    }

    private enum Seen {
        READ,
        WRITE,
        EVENT,
        REFUSED_READ,
        REFUSED_WRITE;

        boolean fits(Right right) {
            return switch (this) {
                case READ, EVENT -> right != Right.NONE;
                case WRITE -> right == Right.WRITE;
                case REFUSED_READ -> right == Right.NONE;
                case REFUSED_WRITE -> right != Right.WRITE;
            };
        }
    }

    private record Observation(String login, Seen seen, Zxid zxid) {}

    @Test
    void repliesAndEventsFollowTheCommittedGrants() {
        Set<Seen> covered = EnumSet.noneOf(Seen.class);
        for (long seed = 1; seed <= SEEDS; seed++) {
            Storm storm = new Storm(seed);
            storm.run();

            assertThat(storm.zab.epochCount()).as("epochs of seed %d", seed).isGreaterThan(2);
            assertThat(storm.rights).as("grants of seed %d", seed).hasSizeGreaterThan(50);
            assertThat(storm.observations.stream().filter(one -> !one.seen.fits(storm.rightOf(one))))
                    .as("seed %d", seed)
                    .isEmpty();
            storm.observations.forEach(one -> covered.add(one.seen));
        }
        assertThat(covered).containsExactly(Seen.values());
    }

    private static final class Storm {
        final NavigableMap<Zxid, Right> rights = new TreeMap<>();
        final List<Observation> observations = new ArrayList<>();
        final ZabChecker zab;
        private final World world;
        private final FaultInjector faults;
        private final RandomGenerator random;
        private long connections;

        Storm(long seed) {
            var builder = new EnsembleSettings.Builder();
            builder.servers = seed % 2 == 0 ? 5 : 3;
            builder.tickMillis = 200;
            builder.snapCount = 100;
            builder.failover = seed % 4 == 0 ? FailoverSettings.OFF : FailoverSettings.DEFAULT;
            EnsembleSettings setting = builder.build();
            var streams = new RandomStreams(seed);
            var listeners = new CompositeListener();
            random = streams.stream("grants");
            world = new World(setting, streams, listeners, (_, _) -> null);
            faults = new FaultInjector(world);
            zab = new ZabChecker(world.config(), setting.tickMillis(), setting.syncLimitTicks(), world.counters());
            listeners.add(zab);
            zab.onCommit(logged -> {
                if (logged.txn() instanceof Txn.SetData set && set.path().equals(Policy.PATH)) {
                    rights.put(logged.zxid(), Right.in(Objects.requireNonNull(set.data())));
                }
            });
        }

        Right rightOf(Observation observation) {
            return observation.login.equals(PAY.name())
                    ? rights.floorEntry(observation.zxid).getValue()
                    : Right.NONE;
        }

        void run() {
            faults.startAll();
            List<Request> setUp = List.of(
                    new Request.Create(OpCode.CREATE, ROOT, null, List.copyOf(Acl.OPEN), 0, 0),
                    new Request.Create(OpCode.CREATE, Policy.PATH, null, List.copyOf(Policy.ACL), 0, 0));
            new Client("super", setUp, this::change).begin();
            while (!world.machines().stream()
                    .allMatch(
                            machine -> machine.isUp() && machine.tree().policy().isOn())) {
                assertThat(world.scheduler().nowNanos())
                        .as("the time until users are on")
                        .isLessThan(MILLISECONDS.toNanos(100_000));
                pass(1000);
            }
            for (String login : List.of(PAY.name(), PAY.name(), "stranger")) {
                new Client(login, List.of(new Request.WatchSelection(OpCode.ADD_WATCH, "/", 1)), this::access).begin();
            }
            for (int i = 0; i < FAULTS; i++) {
                pass(500 + random.nextInt(1500));
                int leader = (int) world.leaderId().value();
                switch (random.nextInt(4)) {
                    case 0 -> faults.kill(leader);
                    case 1 -> faults.powerOff(leader);
                    case 2 -> faults.partition(List.of(leader));
                    default -> faults.handOver(leader, leader % world.machines().size() + 1);
                }
                pass(random.nextInt(3000));
                faults.heal();
                faults.startAll();
            }
            pass(2000);
        }

        private void pass(long millis) {
            world.runUntil(world.scheduler().nowNanos() + MILLISECONDS.toNanos(millis));
        }

        private Request change() {
            return new Request.SetData(
                    Policy.PATH, RIGHTS.get(random.nextInt(3)).policy(), -1);
        }

        private Request access() {
            return random.nextBoolean()
                    ? new Request.SetData(ROOT, null, -1)
                    : new Request.Watchable(OpCode.GET_DATA, ROOT, false);
        }

        /// Sends requests without waiting for replies, and opens a new session when its server is gone or silent.
        private final class Client implements RecordedConnection.Listener {
            private final String login;
            private final List<Request> first;
            private final Supplier<Request> requests;
            private @Nullable RecordedConnection line;
            private int xid;
            private long heardNanos;

            Client(String login, List<Request> first, Supplier<Request> requests) {
                this.login = login;
                this.first = first;
                this.requests = requests;
            }

            void begin() {
                long nowNanos = world.scheduler().nowNanos();
                if (line == null || nowNanos - heardNanos > MILLISECONDS.toNanos(2700)) {
                    Optional.ofNullable(line).ifPresent(RecordedConnection::close);
                    heardNanos = nowNanos;
                    var server =
                            new ServerId(1 + random.nextInt(world.machines().size()));
                    var request = new ConnectRequest(0, Zxid.ZERO, 4000, SessionId.NONE, new byte[16], true, false);
                    line = new RecordedConnection(
                            CheckedWorld.environment(world, _ -> {}), this, 1, server, request, ++connections);
                } else if (line.isOpen() && line.outstanding() < 20) {
                    line.send(++xid, requests.get());
                }
                world.scheduler().after(MILLISECONDS.toNanos(1 + random.nextInt(80)), this::begin);
            }

            @Override
            public void onHandshake(RecordedConnection opened, ServerMessage.Handshake handshake) {
                byte[] secret = (login + ":" + login).getBytes(UTF_8);
                opened.send(RecordedConnection.AUTH_XID, new Request.Auth(0, "digest", secret));
                first.forEach(request -> opened.send(++xid, request));
            }

            @Override
            public void onReply(RecordedConnection from, @Nullable Request request, ServerMessage.Reply reply) {
                heardNanos = world.scheduler().nowNanos();
                boolean isWrite = request instanceof Request.SetData set && ROOT.equals(set.path());
                if (!isWrite && !(request instanceof Request.Watchable)) {
                    return;
                }
                if (reply.error() == ErrorCode.OK) {
                    observations.add(new Observation(login, isWrite ? Seen.WRITE : Seen.READ, reply.zxid()));
                } else if (reply.error() == ErrorCode.NO_AUTH) {
                    observations.add(
                            new Observation(login, isWrite ? Seen.REFUSED_WRITE : Seen.REFUSED_READ, reply.zxid()));
                }
            }

            @Override
            public void onEvent(RecordedConnection from, ServerMessage.Notification event) {
                if (event.path().equals(ROOT)) {
                    observations.add(new Observation(login, Seen.EVENT, event.zxid()));
                }
            }

            @Override
            public void onConnectionLost(RecordedConnection lost) {
                line = null;
            }
        }
    }
}
