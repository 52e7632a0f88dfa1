package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Http;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;

/// The ways in which an ensemble loses its leader.
public enum LeaderChange {
    STOP,
    /// Needs a leader that is a process.
    KILL,
    REQUEST,
    /// Needs a leader that is a process.
    FREEZE,
    /// Needs an ensemble with proxies.
    PARTITION;

    /// Blocks until another server leads.
    void replace(Member leader, Ensemble ensemble) {
        List<Member> others = ensemble.allExcept(leader);
        switch (this) {
            case STOP -> leader.stop();
            case KILL -> leader.kill();
            case REQUEST -> moveTo(others.getFirst());
            case FREEZE -> leader.freeze();
            case PARTITION -> ensemble.proxies().partition(List.of(leader), others);
        }
        if (this != REQUEST) {
            Member _ = Ensemble.leaderAmong(others);
        }
    }

    /// Lets the former leader join again.
    void undo(Member former, Ensemble ensemble) {
        switch (this) {
            case STOP, KILL -> former.start();
            case REQUEST -> {}
            case FREEZE -> former.thaw();
            case PARTITION -> ensemble.proxies().heal();
        }
    }

    /// Asks for a handover until `successor` leads. A leader refuses while the successor is not in sync.
    public static void moveTo(Member successor) {
        Eventually.passes(successor + " takes over", () -> {
            HttpResponse<String> response =
                    Http.send(Http.request(successor.adminPort(), "/commands/leader_change?server=" + successor.id())
                            .header("Authorization", "digest operator:secret")
                            .POST(BodyPublishers.noBody()));
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            assertThat(successor.mode()).contains(Mode.LEADER);
        });
    }
}
