package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Http;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import io.quorate.harness.TcpProxy;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/// What can happen to one server. `KILL` and `FREEZE` need a process, and faults of the network need proxies.
public enum Disruption {
    STOP,
    KILL,
    FREEZE,
    /// A leader is asked to hand over.
    HANDOVER,
    /// Clients can still reach the server.
    PARTITION,
    CANNOT_SEND,
    CANNOT_RECEIVE,
    /// The connections to its peers and those of all clients break in the middle of a message.
    RESETS,
    SLOW_LINKS;

    private static final Duration LINK_DELAY = Duration.ofMillis(40);
    private static final long LINK_BYTES_PER_SECOND = 500_000;

    /// Lets the disruption last until `meanwhile` returns. Does not wait for the recovery.
    public void hit(Member target, Ensemble ensemble, Runnable meanwhile) {
        List<Member> others =
                ensemble.running().stream().filter(member -> member != target).toList();
        switch (this) {
            case STOP -> target.stop();
            case KILL -> target.kill();
            case FREEZE -> target.freeze();
            case HANDOVER -> handOverTo(others.getFirst());
            case PARTITION -> ensemble.proxies().partition(List.of(target), others);
            case CANNOT_SEND -> others.forEach(other -> ensemble.proxies().stall(target, other));
            case CANNOT_RECEIVE -> others.forEach(other -> ensemble.proxies().stall(other, target));
            case RESETS -> {
                others.forEach(other -> ensemble.proxies().resetMidMessage(target, other));
                ensemble.running().stream().map(ensemble.proxies()::toClients).forEach(TcpProxy::resetMidMessage);
            }
            case SLOW_LINKS -> {
                others.forEach(other -> ensemble.proxies().delay(target, other, LINK_DELAY));
                others.forEach(other -> ensemble.proxies().throttle(target, other, LINK_BYTES_PER_SECOND));
            }
        }
        meanwhile.run();
        switch (this) {
            case STOP, KILL -> target.start();
            case FREEZE -> target.thaw();
            case HANDOVER -> {}
            case PARTITION, CANNOT_SEND, CANNOT_RECEIVE, RESETS, SLOW_LINKS ->
                ensemble.proxies().heal();
        }
    }

    /// Like {@link #hit}, but runs `meanwhile` only when another server has taken over.
    public void replace(Member leader, Ensemble ensemble, Runnable meanwhile) {
        hit(leader, ensemble, () -> {
            if (this != HANDOVER) {
                Ensemble.leaderAmong(ensemble.allExcept(leader));
            }
            meanwhile.run();
        });
    }

    /// Asks for a handover until `successor` leads. A leader refuses while the successor is not in sync.
    public static void handOverTo(Member successor) {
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
