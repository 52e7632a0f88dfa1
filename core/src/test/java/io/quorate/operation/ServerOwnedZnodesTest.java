package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.ALICE;
import static io.quorate.operation.InMemoryServer.LOCALHOST;
import static io.quorate.operation.InMemoryServer.SUPER;
import static io.quorate.operation.InMemoryServer.createRequest;
import static io.quorate.operation.InMemoryServer.delete;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The znodes that servers act on are closed to clients, although `/zookeeper` is open.
class ServerOwnedZnodesTest {
    private static final int EPHEMERAL_SEQUENTIAL = 3;

    private final InMemoryServer service = new InMemoryServer().as(LOCALHOST, ALICE);

    @ParameterizedTest
    @ValueSource(strings = {"/zookeeper/stopping-2-0000000000", "/zookeeper/quorate-clients"})
    void onlyTheSuperUserCreatesAndDeletesThem(String path) {
        service.assertWrite(createRequest(path, 0), ErrorCode.NO_AUTH);
        assertThat(service.results(createRequest(path, 0)).getFirst().error()).isEqualTo(ErrorCode.NO_AUTH);
        service.as(SUPER).create(path).as(LOCALHOST, ALICE);

        for (Request removal :
                List.of(delete(path), new Request.TryRemove(path, -1), new Request.RemoveRecursive(path, -1))) {
            service.assertWrite(removal, ErrorCode.NO_AUTH);
        }
        service.as(SUPER).assertWrite(delete(path), ErrorCode.OK);
    }

    @Test
    void aClientCannotEnterTheStopQueue() {
        Request entry = createRequest("/zookeeper/stopping-2-", EPHEMERAL_SEQUENTIAL);
        service.assertWrite(entry, ErrorCode.NO_AUTH);
        service.as(SUPER).assertWrite(entry, ErrorCode.OK);
    }

    @Test
    void otherNamesStayOpen() {
        service.create("/zookeeper/stopping").create("/stopping-2-0000000000");
        service.assertWrite(delete("/zookeeper/stopping"), ErrorCode.OK);
    }
}
