package io.quorate.replica;

import static io.quorate.model.ErrorCode.BAD_ARGUMENTS;
import static io.quorate.model.ErrorCode.OK;
import static io.quorate.model.ErrorCode.RUNTIME_INCONSISTENCY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.operation.WriteSettings;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.client.Response;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The limit for the tree. Server 3 leads, and clients use a follower.
final class MemoryLimitTest {
    private static final long LIMIT = 512 << 10;
    private static final int PERSISTENT = 0;
    private static final int EPHEMERAL = 1;
    private static final int CONTAINER = 4;

    private final TestEnsemble ensemble = new TestEnsemble(3, 1);
    private int created;

    private TestClient start(long... limits) {
        ensemble.tickMillis = 2000;
        ensemble.writes = new WriteSettings(false, false, true);
        for (int i = 0; i < 3; i++) {
            ensemble.guards = new GuardSettings(true, limits[i % limits.length]);
            ensemble.start(i + 1);
        }
        ensemble.awaitAllServing();
        return connect(1);
    }

    private TestClient connect(long server) {
        TestClient client = tryToConnect(server);
        assertThat(client.isConnected()).isTrue();
        return client;
    }

    private TestClient tryToConnect(long server) {
        TestClient client = ensemble.connectingClient(server, SessionId.NONE, 40_000);
        ensemble.await(() -> client.isConnected() || client.hasLostConnection(), 5);
        return client;
    }

    private static Request create(String path, int bytes, int flags) {
        OpCode op = flags == CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE;
        return new Request.Create(op, path, new byte[bytes], List.copyOf(Acl.OPEN), flags, 0);
    }

    private static Request set(String path, int bytes) {
        return new Request.SetData(path, new byte[bytes], -1);
    }

    private List<ErrorCode> multi(TestClient client, Request... operations) {
        Response body = ensemble.call(client, Requests.multi(operations)).body();
        return ((Response.Multi) body)
                .results().stream().map(Response.Result::error).toList();
    }

    /// Creates `/n0`, `/n1` and so on until that is refused, and returns how many were created.
    private int fill(TestClient client, int bytes, int flags) {
        for (int count = 0; count < 1000; count++) {
            ErrorCode error = ensemble.errorOf(client, create("/n" + created++, bytes, flags));
            if (error != OK) {
                assertThat(error).isEqualTo(BAD_ARGUMENTS);
                return count;
            }
        }
        throw new AssertionError("nothing was refused");
    }

    @Test
    void growthIsRefusedUntilADeleteMakesRoom() {
        TestClient client = start(LIMIT);
        fill(client, 2000, PERSISTENT);

        assertThat(ensemble.status(1).memory().full()).isTrue();
        assertThat(ensemble.status(1).memory().usedBytes()).isBetween(LIMIT, LIMIT + LIMIT / 128);
        assertThat(ensemble.errorOf(client, set("/n1", 5000))).isEqualTo(BAD_ARGUMENTS);
        assertThat(ensemble.errorOf(client, set("/n1", 2000))).isEqualTo(OK);
        assertThat(ensemble.status(3).memory().refusedWrites()).isEqualTo(2);
        assertThat(ensemble.reports(Effect.Warning.class))
                .singleElement()
                .asString()
                .contains("/n", "memory limit");

        assertThat(ensemble.errorOf(client, new Request.Delete("/n0", -1))).isEqualTo(OK);
        assertThat(ensemble.status(1).memory().full()).isFalse();
        assertThat(fill(client, 2000, PERSISTENT)).isOne();
    }

    @Test
    void theSmallestLimitAppliesWhileItsServerIsAway() {
        TestClient client = start(0, LIMIT, 4 * LIMIT);
        ensemble.crash(2);
        fill(client, 2000, PERSISTENT);

        assertThat(ensemble.status(1).memory().limitingServer()).isEqualTo(new ServerId(2));
        assertThat(ensemble.status(1).memory().usedBytes()).isBetween(LIMIT, LIMIT + LIMIT / 128);
    }

    @Test
    void aRestartLiftsTheLimitOfAVoterThatIsGone() {
        fill(start(4 * LIMIT, LIMIT, 4 * LIMIT), 2000, PERSISTENT);
        ensemble.crash(2);
        restart(new GuardSettings(true, 4 * LIMIT), 1, 3);

        assertThat(ensemble.errorOf(connect(1), create("/more", 200_000, PERSISTENT)))
                .isEqualTo(OK);
        assertThat(ensemble.status(1).memory().limitBytes()).isEqualTo(4 * LIMIT);
    }

    private void restart(GuardSettings guards, long... servers) {
        ensemble.guards = guards;
        ensemble.restart(servers);
        ensemble.run(5000);
        ensemble.await(() -> LongStream.of(servers).allMatch(ensemble::serves), 20);
    }

    private static GuardSettings heapFor(long limit) {
        return new GuardSettings(true, limit, limit);
    }

    private void createPercentOfTheLimit(TestClient client, int percent) {
        for (int i = 0; i < percent; i++) {
            assertThat(ensemble.errorOf(client, create("/n" + created++, (int) LIMIT / 100 - 128, PERSISTENT)))
                    .isEqualTo(OK);
        }
    }

    /// Servers without a limit stand for ZooKeeper.
    @ParameterizedTest
    @ValueSource(ints = {85, 105, 150})
    void aTreeThatIsLargeFromTheStartGrowsOnUntilTheHeapIsRaised(int percent) {
        createPercentOfTheLimit(start(0), percent);
        for (long server = 1; server <= 3; server++) {
            restart(heapFor(LIMIT), server);
        }
        createPercentOfTheLimit(connect(1), 20);
        restart(heapFor(LIMIT), 1, 2, 3);
        createPercentOfTheLimit(connect(1), 20);
        assertThat(ensemble.status(1).memory().suspendedLimitBytes()).isEqualTo(LIMIT);

        restart(heapFor(3 * LIMIT), 1, 2, 3);
        fill(connect(1), 2000, PERSISTENT);
        assertThat(ensemble.tree(1).memoryBytes()).isBetween(3 * LIMIT, 3 * LIMIT + 3 * LIMIT / 128);
    }

    @Test
    void anEmptyServerDoesNotLimitTheTreeThatItReceives() {
        createPercentOfTheLimit(start(0), 105);
        ensemble.crash(2);
        ensemble.server(2).disk.wipe();
        restart(heapFor(LIMIT), 2);

        createPercentOfTheLimit(connect(1), 5);
    }

    @Test
    void aRestartDoesNotLiftTheDefaultLimitUnderWhichTheTreeHasGrown() {
        createPercentOfTheLimit(start(0), 70);
        restart(heapFor(LIMIT), 1, 2, 3);
        fill(connect(1), 2000, PERSISTENT);
        restart(heapFor(LIMIT), 1, 2, 3);

        assertThat(fill(connect(1), 2000, PERSISTENT)).isZero();
        assertThat(ensemble.status(2).memory().limitingServer()).isEqualTo(new ServerId(1));
    }

    @ParameterizedTest
    @CsvSource({"105, false", "150, true"})
    void release030KeepsItsLimitUnlessTheTreeIsOlder(int percent, boolean grows) {
        createPercentOfTheLimit(start(0), percent);
        ensemble.servers.forEach((id, server) -> {
            ensemble.crash(id);
            server.disk.roster =
                    new Roster(server.disk.roster.lineage(), Map.of(new ServerId(id % 3 + 1), LIMIT), 0, 0);
        });
        restart(heapFor(LIMIT), 1, 2, 3);

        assertThat(ensemble.errorOf(connect(1), create("/more", 2000, PERSISTENT)))
                .isEqualTo(grows ? OK : BAD_ARGUMENTS);
    }

    @Test
    void aSmallerHeapDoesNotStopGrowth() {
        start(0);
        restart(heapFor(2 * LIMIT), 1, 2, 3);
        createPercentOfTheLimit(connect(1), 105);
        restart(heapFor(LIMIT), 2);

        createPercentOfTheLimit(connect(1), 5);
    }

    @Test
    void aMultiIsJudgedByItsNetGrowthAndFailsWhereItGrows() {
        TestClient client = start(LIMIT);
        multi(client, create("/a", 0, PERSISTENT), create("/a/b", 0, PERSISTENT));
        fill(client, 2000, PERSISTENT);

        assertThat(multi(client, create("/x0", 2000, PERSISTENT), new Request.Delete("/n0", -1)))
                .containsOnly(OK);
        assertThat(multi(
                        client,
                        new Request.Delete("/n1", -1),
                        new Request.RemoveRecursive("/a", 10),
                        set("/n2", 2000),
                        create("/large", 9000, PERSISTENT),
                        new Request.Check("/n3", -1)))
                .containsExactly(OK, OK, OK, BAD_ARGUMENTS, RUNTIME_INCONSISTENCY);
        assertThat(ensemble.tree(1).find("/a/b")).isNotNull();
    }

    @Test
    void locksAndSmallUpdatesGoOnAfterAFloodOfEphemerals() {
        TestClient flood = start(LIMIT);
        fill(flood, 2000, EPHEMERAL);
        fill(flood, 10, EPHEMERAL);
        assertThat(fill(flood, 0, CONTAINER)).isZero();
        TestClient client = connect(2);

        assertThat(ensemble.errorOf(client, create("/locks", 0, PERSISTENT))).isEqualTo(OK);
        assertThat(ensemble.errorOf(client, create("/locks/a", 0, CONTAINER))).isEqualTo(OK);
        for (int i = 0; i < 3; i++) {
            assertThat(ensemble.errorOf(client, create("/locks/a/" + i, 30, EPHEMERAL)))
                    .isEqualTo(OK);
        }
        assertThat(ensemble.errorOf(client, set("/n0", 2100))).isEqualTo(OK);
        assertThat(ensemble.errorOf(client, create("/locks/b", 1, PERSISTENT))).isEqualTo(BAD_ARGUMENTS);
    }

    @Test
    void everySessionCanTakeALockWhenAllReservesAreUsed() {
        TestClient client = start(LIMIT);
        fill(connect(1), 2000, PERSISTENT);
        for (int i = 0; i < 12; i++) {
            TestClient flood = connect(2);
            fill(flood, 0, PERSISTENT);
            fill(flood, 500, EPHEMERAL);
        }
        int bytes = 2000;
        while (ensemble.errorOf(client, set("/n0", bytes)) == OK) {
            bytes += 500;
        }

        assertThat(fill(client, 100, EPHEMERAL)).isEqualTo(2);
        assertThat(ensemble.tree(1).memoryBytes()).isLessThan(LIMIT + LIMIT / 8);
    }

    @Test
    void aMultiCannotHideGrowthBehindAnEphemeral() {
        TestClient client = start(LIMIT);
        fill(client, 2000, PERSISTENT);

        assertThat(multi(client, create("/e", 0, EPHEMERAL), set("/n0", 4000))).contains(BAD_ARGUMENTS);
    }

    @Test
    void aTreeFarAboveANewLimitServesSessionsAndEphemerals() {
        assertThat(ensemble.errorOf(start(0), create("/large", 1_000_000, PERSISTENT)))
                .isEqualTo(OK);
        ensemble.servers.keySet().forEach(ensemble::crash);
        TestClient client = start(LIMIT);

        assertThat(fill(client, 100, EPHEMERAL)).isGreaterThan(10);
        assertThat(fill(client, 0, PERSISTENT)).isZero();
        assertThat(ensemble.errorOf(client, new Request.Delete("/large", -1))).isEqualTo(OK);
        assertThat(ensemble.errorOf(client, create("/small", 2000, PERSISTENT))).isEqualTo(OK);
    }

    @Test
    void aLeaderKeepsOneOldTreeForSnapshotsIfTwoDoNotFit() {
        TestEnsemble five = new TestEnsemble(5, 1);
        five.tickMillis = 2000;
        five.guards = new GuardSettings(false, LIMIT);
        five.peers = PeerLimits.DEFAULT.with(
                new SyncLimits(true, 10, 100, SyncLimits.DEFAULT.recentBytes(), SyncLimits.DEFAULT.logFactor()));
        List.of(3, 4, 5).forEach(five::start);
        five.await(() -> five.serves(5), 20);
        TestClient client = five.connectedClient("client", 5);
        five.call(client, create("/large", 120_000, PERSISTENT));
        five.call(client, create("/rest", 240_000, PERSISTENT));
        for (long id = 1; id <= 2; id++) {
            long learner = id;
            five.onEffect = (_, effect) -> {
                if (effect instanceof Effect.SendSnapshot) {
                    five.stuckDisks.add(learner);
                }
            };
            five.start(learner);
            five.await(() -> five.stuckDisks.contains(learner), 5);
            assertThat(five.reports(Effect.Warning.class)).isEmpty();
            five.call(client, set("/large", 120_000));
        }
        five.await(() -> !five.reports(Effect.Warning.class).isEmpty(), 2);

        assertThat(five.reports(Effect.Warning.class).getFirst()).asString().contains("server 2: too much has changed");
        five.onEffect = (_, _) -> {};
        five.stuckDisks.clear();
        five.awaitAllServing();
    }

    @Test
    void sessionsEndWithAClosedConnectionAndOldOnesStillResume() {
        TestClient old = start(LIMIT);
        TestClient last = old;
        while (last.isConnected()) {
            last = tryToConnect(1);
        }

        assertThat(last.expired).isZero();
        assertThat(ensemble.closeReasons).containsExactly(DisconnectReason.MEMORY);
        assertThat(ensemble.tree(1).memoryBytes()).isBetween(LIMIT, LIMIT + LIMIT / 8 + 2048);
        old.disconnect();
        ensemble.connect(old, 2);
        assertThat(ensemble.errorOf(old, create("/lock", 10, EPHEMERAL))).isEqualTo(OK);
    }

    @Test
    void theLeaderEndsTheSessionsThatItsFollowerDidNotRefuse() {
        start(LIMIT);
        for (int i = 0; i < 600; i++) {
            ensemble.connectingClient(1, SessionId.NONE, 40_000);
        }
        ensemble.run(2000);

        assertThat(ensemble.tree(1).memoryBytes()).isBetween(LIMIT, LIMIT + LIMIT / 8 + 2048);
        assertThat(ensemble.clients)
                .filteredOn(TestClient::isConnected)
                .hasSize(ensemble.tree(1).sessionCount());
        assertThat(ensemble.clients).allMatch(client -> client.isConnected() || client.hasLostConnection());
        assertThat(ensemble.clients).allMatch(client -> client.expired == 0);
    }

    @Test
    void anAddressThatAbandonsSessionsIsRefusedEarlyAndOnlyForAWhile() {
        start(LIMIT);
        for (TestClient flood = connect(1); flood.isConnected(); flood = tryToConnect(1)) {
            flood.disconnect();
        }

        assertThat(ensemble.tree(1).sessionBytes()).isLessThan(LIMIT / 8);
        connect(2);
        ensemble.run(45_000);
        connect(1);
    }
}
