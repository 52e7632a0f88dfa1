package io.quorate.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import io.quorate.model.ServerId;
import io.quorate.runtime.InProcessEnsemble;
import io.quorate.runtime.InProcessEnsemble.Member;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `leader_change` and `/can-stop` in an ensemble. {@link AdminPortsTest} has the invalid requests.
@Timeout(120)
final class FailoverRoutesTest {
    @TempDir
    Path directory;

    @Test
    void anyServerChangesTheLeader() throws Exception {
        try (var ensemble = new InProcessEnsemble(directory)) {
            Member former = ensemble.leader();
            Member asked = ensemble.followers().getFirst();
            Member wanted = ensemble.followers().getLast();

            assertThat(changeLeader(asked, wanted))
                    .startsWith("HTTP/1.1 200")
                    .contains("\"leader_id\" : " + wanted.id(), "\"previous_leader_id\" : " + former.id());
            assertThat(asked.server().status().leader()).isEqualTo(new ServerId(wanted.id()));
            assertThat(asked.server().status().serving()).isTrue();
            Eventually.holds("the handover is counted", () -> former.metric("handover_count") == 1);

            assertThat(changeLeader(asked, wanted))
                    .startsWith("HTTP/1.1 200")
                    .contains("\"previous_leader_id\" : " + wanted.id());
            assertThat(wanted.metric("handover_count")).isZero();
        }
    }

    @Test
    void withoutOneServerNoOtherCanStopAndItCannotLead() throws Exception {
        try (var ensemble = new InProcessEnsemble(directory)) {
            Member leader = ensemble.leader();
            Member follower = ensemble.followers().getFirst();
            Member stopped = ensemble.followers().getLast();
            assertThat(follower.http("GET /can-stop"))
                    .startsWith("HTTP/1.1 200")
                    .contains("\"can_stop\" : true", "\"server_id\" : " + follower.id(), "[ 1, 2, 3 ]");

            stopped.server().close();
            Eventually.holds("the follower knows of the loss", () -> follower.metric("voters_in_sync") == 2);

            assertThat(follower.metric(stopped.id() + "_voter_in_sync")).isZero();
            assertThat(follower.metric(leader.id() + "_voter_in_sync")).isEqualTo(1);
            assertThat(follower.http("GET /can-stop?server=" + leader.id()))
                    .startsWith("HTTP/1.1 409")
                    .contains("\"can_stop\" : false", "server " + stopped.id() + " is not in sync");
            assertThat(follower.http("GET /can-stop?server=" + stopped.id())).startsWith("HTTP/1.1 200");
            assertThat(changeLeader(follower, stopped))
                    .startsWith("HTTP/1.1 409")
                    .contains("server " + stopped.id() + " is not in sync");
        }
    }

    private static String changeLeader(Member asked, Member wanted) throws IOException {
        return asked.http(
                "POST /commands/leader_change?server=" + wanted.id(), "Authorization: Bearer " + asked.token());
    }
}
