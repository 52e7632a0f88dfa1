package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import io.quorate.model.ErrorCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class CrowdTest {
    @Test
    void aDisconnectedSessionMovesOnAndSetsItsWatchesAgain() throws Exception {
        var requests = new CopyOnWriteArrayList<Request>();
        try (var first = ScriptedServer.hangingUpAfter(2);
                var second = ScriptedServer.start((_, xid, request) -> {
                    requests.add(request);
                    return ScriptedServer.correctReply(xid, request);
                });
                var crowd = new Crowd(List.of(first.address(), second.address()), 1, 2, 1000)) {
            Eventually.holds("the session has moved", () -> !requests.isEmpty());

            assertThat(crowd.awaitConnected()).isEqualTo(new Crowd.Result(1, 0, Map.of()));
            assertThat(requests.getFirst())
                    .isInstanceOfSatisfying(
                            Request.SetWatches.class,
                            watches -> assertThat(watches.data())
                                    .containsExactly("/large/000000/000000000", "/large/000000/000000001"));
        }
    }

    @Test
    void aRefusedRequestIsAnError() throws Exception {
        try (var server = ScriptedServer.start((_, xid, _) ->
                        new ServerMessage.Reply(xid, new Zxid(1), ErrorCode.BAD_ARGUMENTS, new Response.Empty()));
                var crowd = new Crowd(List.of(server.address()), 1, 0, 0)) {
            assertThat(crowd.awaitConnected().errors().keySet())
                    .singleElement()
                    .asString()
                    .contains("CREATE");
        }
    }
}
