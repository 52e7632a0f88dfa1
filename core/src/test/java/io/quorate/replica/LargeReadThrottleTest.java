package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.operation.ReadSettings;
import io.quorate.operation.ResponseMemory;
import io.quorate.operation.WriteSettings;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.client.ServerMessage;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// While response memory is exhausted, large reads and later requests of the same client are deferred. Other
/// clients are not affected.
final class LargeReadThrottleTest {
    private static final Request LISTING = Requests.multiRead(new Request.Watchable(OpCode.GET_CHILDREN, "/", false));

    private final TestEnsemble ensemble = new TestEnsemble(1, 5);
    private final TestClient client = ensemble.client("c");
    private final TestClient other = ensemble.client("o");
    private boolean memoryAvailable = true;

    @BeforeEach
    void aServerWithTwoClients() {
        ResponseMemory memory = new ResponseMemory() {
            @Override
            public boolean isThere() {
                return memoryAvailable;
            }

            @Override
            public void taken(long bytes) {
                memoryAvailable = false;
            }
        };
        ReadSettings reads = new ReadSettings(0, Long.MAX_VALUE, 1024, memory);
        ensemble.service = new ServiceSettings(true, false, NewSessions.GLOBAL, false, Audit.NOTHING, reads, true);
        ensemble.writes = new WriteSettings(false, false, true);
        ensemble.startServing();
        ensemble.connect(client, 1);
        ensemble.connect(other, 1);
    }

    @Test
    void deferredRequestsKeepTheirOrder() {
        memoryAvailable = false;
        int listing = client.send(LISTING);
        client.create("/a", 0);
        int after = client.send(LISTING);
        client.ping();
        ensemble.run(100);
        assertThat(client.replies()).extracting(ServerMessage.Reply::xid).containsExactly(-2);

        memoryAvailable = true;
        ensemble.run(100);
        assertThat(client.replies())
                .extracting(ServerMessage.Reply::xid)
                .containsExactly(-2, listing, listing + 1, after);
        assertThat(client.inFlight()).isZero();
    }

    @Test
    void otherClientsAreNotDeferred() {
        memoryAvailable = false;
        client.send(LISTING);
        other.send(new Request.Watchable(OpCode.GET_CHILDREN, "/", false));
        other.create("/b", 0);
        ensemble.run(100);
        assertThat(other.inFlight()).isZero();
        assertThat(client.replies()).isEmpty();
    }

    private void createManyChildren() {
        client.create("/many", 0);
        for (int i = 0; i < 1000; i++) {
            client.create("/many/" + i, 0);
        }
        ensemble.run(1000);
    }

    private static List<Request> longLists() {
        Request children = new Request.Watchable(OpCode.GET_CHILDREN, "/many", false);
        return List.of(
                children,
                Requests.multiRead(children),
                new Request.FilteredList(OpCode.LIST_WITH_STATS_AND_DATA, "/many", false, 0, true, true),
                new Request.ListRecursive("/", -1),
                new Request.Multi(
                        OpCode.MULTI_READ,
                        Collections.nCopies(1000, new Request.Watchable(OpCode.GET_DATA, "/many", false))));
    }

    @ParameterizedTest
    @MethodSource("longLists")
    void longListsBetweenWritesWaitToo(Request list) {
        createManyChildren();
        ensemble.stuckDisks.add(1L);
        for (int i = 0; i < 100; i++) {
            client.create("/many/more-" + i, 0);
            client.send(list);
        }
        ensemble.run(100);

        memoryAvailable = false;
        ensemble.stuckDisks.clear();
        ensemble.run(100);
        assertThat(client.inFlight()).isGreaterThan(80);

        memoryAvailable = true;
        ensemble.run(1000);
        assertThat(client.inFlight()).isZero();
    }

    @Test
    void shortListsDoNotDelayTheWritesBehindThem() {
        ensemble.stuckDisks.add(1L);
        for (int i = 0; i < 100; i++) {
            client.create("/few-" + i, 0);
            client.send(LISTING);
        }
        ensemble.run(100);
        memoryAvailable = false;
        ensemble.stuckDisks.clear();
        ensemble.run(100);

        assertThat(client.inFlight()).isZero();
    }

    @Test
    void aLongListOfChildrenWaits() {
        createManyChildren();
        memoryAvailable = false;
        int list = client.send(new Request.Watchable(OpCode.GET_CHILDREN, "/many", false));
        other.send(new Request.Watchable(OpCode.GET_CHILDREN, "/", false));
        ensemble.run(100);
        assertThat(client.replies()).extracting(ServerMessage.Reply::xid).doesNotContain(list);
        assertThat(other.replies()).hasSize(1);
        memoryAvailable = true;
        ensemble.run(100);
        assertThat(client.replies()).extracting(ServerMessage.Reply::xid).contains(list);
    }

    @Test
    void disconnectDiscardsDeferredRequests() {
        memoryAvailable = false;
        client.send(LISTING);
        ensemble.run(10);
        client.disconnect();
        ensemble.run(10);
        memoryAvailable = true;
        ensemble.run(100);
        assertThat(client.replies()).isEmpty();
    }
}
