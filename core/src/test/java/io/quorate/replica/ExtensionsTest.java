package io.quorate.replica;

import static io.quorate.protocol.client.Requests.multi;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.operation.WriteSettings;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Extension operations exist only if enabled, and extension writes only if the leader supports them. Server 3 leads.
class ExtensionsTest {
    private static final WriteSettings WITH = new WriteSettings(false, false, true);
    private static final Request REMOVE = new Request.RemoveRecursive("/t", -1);
    private static final Request LIST = new Request.FilteredList(OpCode.FILTERED_LIST, "/", false, 0, false, false);
    private static final Request FLAGS = Requests.getData("/keeper/feature_flags", false);

    private final TestEnsemble ensemble = new TestEnsemble(3, 11);

    private void started(long... with) {
        for (long id = 1; id <= 3; id++) {
            long server = id;
            ensemble.writes = LongStream.of(with).anyMatch(one -> one == server) ? WITH : WriteSettings.DEFAULT;
            ensemble.start(id);
        }
        ensemble.awaitAllServing();
    }

    private static Request create(String path) {
        return new Request.Create(OpCode.CREATE_IF_NOT_EXISTS, path, new byte[0], List.copyOf(Acl.OPEN), 0, 0);
    }

    private byte @Nullable [] flags(TestClient client) {
        return ((Response.Data) ensemble.call(client, FLAGS).body()).data();
    }

    @Test
    void allServersAcceptExtensionsIfAllEnableThem() {
        started(1, 2, 3);
        for (long server = 1; server <= 3; server++) {
            TestClient client = ensemble.connectedClient("c", server);
            assertThat(ensemble.call(client, create("/t")).body()).isEqualTo(new Response.Path("/t"));
            assertThat(ensemble.call(client, create("/t/a")).body()).isEqualTo(new Response.Path("/t/a"));
            assertThat(ensemble.call(client, create("/t/a")).body()).isEqualTo(new Response.Path("/t/a"));
            Request multi =
                    multi(new Request.CheckNotExists("/u", -1), REMOVE, create("/t"), new Request.TryRemove("/t", 0));
            Response answer = ensemble.call(client, multi).body();
            assertThat(((Response.Multi) answer).results())
                    .extracting(Response.Result::op)
                    .containsExactly(
                            OpCode.CHECK_NOT_EXISTS,
                            OpCode.REMOVE_RECURSIVE,
                            OpCode.CREATE_IF_NOT_EXISTS,
                            OpCode.TRY_REMOVE);
            assertThat(ensemble.call(client, LIST).body())
                    .isInstanceOfSatisfying(
                            Response.NamesAndStat.class,
                            list -> assertThat(list.names()).containsExactly("zookeeper"));
            assertThat(flags(client)).containsExactly(0b1111_1111, 0b1111_0110);
            assertThat(client.isConnected()).isTrue();
        }
    }

    @Test
    void disabledExtensionsAreUnknownOpcodes() {
        started(3);
        for (Request request : List.of(REMOVE, LIST, create("/t"), new Request.Malformed(OpCode.TRY_REMOVE, "short"))) {
            TestClient client = ensemble.connectedClient("c", 1);
            assertThat(ensemble.errorOf(client, request)).isEqualTo(ErrorCode.UNIMPLEMENTED);
            assertThat(client.isConnected()).isFalse();
        }
        TestClient client = ensemble.connectedClient("c", 1);
        assertThat(ensemble.errorOf(client, multi(REMOVE))).isEqualTo(ErrorCode.MARSHALLING_ERROR);
        assertThat(ensemble.errorOf(client, FLAGS)).isEqualTo(ErrorCode.NO_NODE);
        assertThat(client.isConnected()).isTrue();
    }

    /// Such a leader might run ZooKeeper, which would never reply.
    @Test
    void leaderWithoutExtensionsLeavesOnlyExtensionReads() {
        started(1, 2);
        TestClient client = ensemble.connectedClient("c", 1);
        assertThat(flags(client)).containsExactly(0b1100_0101, 0b1011_0110);
        assertThat(ensemble.errorOf(client, LIST)).isEqualTo(ErrorCode.OK);
        assertThat(ensemble.errorOf(client, new Request.CheckNotExists("/a", -1)))
                .isEqualTo(ErrorCode.OK);
        assertThat(ensemble.errorOf(client, multi(new Request.CheckNotExists("/a", -1))))
                .isEqualTo(ErrorCode.MARSHALLING_ERROR);
        assertThat(client.isConnected()).isTrue();
        assertThat(ensemble.errorOf(client, REMOVE)).isEqualTo(ErrorCode.UNIMPLEMENTED);
        assertThat(client.isConnected()).isFalse();
    }

    /// ZooKeeper and ClickHouse Keeper encode a failed part of a multi-read differently.
    @Test
    void readingTheFeatureFlagsSwitchesTheMultiReadFormat() {
        started(1, 2, 3);
        TestClient client = ensemble.connectedClient("c", 2);
        Request missing = Requests.getData("/missing", true);
        Request reads = Requests.multiRead(missing);
        Request more = Requests.multiRead(
                LIST, Requests.exists("/t", true), new Request.Watchable(OpCode.GET_CHILDREN2, "/", false));
        assertThat(ensemble.call(client, reads).body())
                .isEqualTo(new Response.Multi(List.of(Response.Result.failed(ErrorCode.NO_NODE))));
        assertThat(ensemble.errorOf(client, more)).isEqualTo(ErrorCode.MARSHALLING_ERROR);
        assertThat(ensemble.errorOf(client, Requests.exists("/keeper/feature_flags", false)))
                .isEqualTo(ErrorCode.OK);
        assertThat(ensemble.errorOf(client, more))
                .as("the flags have not been read yet")
                .isEqualTo(ErrorCode.MARSHALLING_ERROR);

        assertThat(flags(client)).isNotNull();
        assertThat(ensemble.call(client, reads).body())
                .isEqualTo(new Response.MultiRead(
                        List.of(new Response.Result(OpCode.GET_DATA, ErrorCode.NO_NODE, new Response.Empty()))));
        assertThat(((Response.MultiRead) ensemble.call(client, more).body()).results())
                .extracting(Response.Result::error)
                .containsExactly(ErrorCode.OK, ErrorCode.NO_NODE, ErrorCode.OK);
        assertThat(ensemble.errorOf(client, create("/t"))).isEqualTo(ErrorCode.OK);
        assertThat(client.received)
                .as("the watch set by a part of the multi-read")
                .filteredOn(ServerMessage.Notification.class::isInstance)
                .hasSize(1);
    }

    @Test
    void featureFlagsFollowTheCurrentLeader() {
        started(1, 2);
        assertThat(flags(ensemble.connectedClient("c", 1))).containsExactly(0b1100_0101, 0b1011_0110);
        ensemble.crash(3);
        ensemble.await(() -> ensemble.leader() != null && ensemble.status(1).serving(), 20);
        assertThat(flags(ensemble.connectedClient("c", 1))).containsExactly(0b1111_1111, 0b1111_0110);
        // Server 3 restarts with extensions enabled.
        ensemble.writes = WITH;
        ensemble.start(3);
        ensemble.awaitAllServing();
        assertThat(ensemble.errorOf(ensemble.connectedClient("c", 3), REMOVE)).isEqualTo(ErrorCode.OK);
    }
}
