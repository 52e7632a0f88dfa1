package io.quorate.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ServerAddress;
import io.quorate.launch.ServerStatus.State;
import io.quorate.probe.RunningServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NextStepsTest {
    private static List<ServerStatus> statuses(State... states) {
        return Stream.of(states).map(state -> ServerStatus.of(state, "")).toList();
    }

    private static List<ServerStatus> inEpoch(long epoch, State... states) {
        return statuses(states).stream()
                .map(status -> status.withEpoch(OptionalLong.of(epoch)))
                .toList();
    }

    private static List<String> steps(boolean keyboard, State... states) throws Exception {
        return NextSteps.of(LocalEnsemble.plan(Path.of("data"), 3, 2181).servers(), statuses(states), keyboard);
    }

    @Test
    void theLeaderCanBeKilledAndStartedAgain() throws Exception {
        assertThat(steps(true, State.FOLLOWING, State.FOLLOWING, State.LEADING))
                .containsExactly(
                        "Console: http://127.0.0.1:8081/console/",
                        "Type 'kill 3' and Enter to kill the leader, or 'leader 1' to make it hand over."
                                + " Ctrl-C stops all servers.");
        assertThat(steps(true, State.FOLLOWING, State.LEADING, State.STOPPED).getLast())
                .startsWith("Type 'start 3' and Enter");
    }

    @Test
    void theConsoleIsThatOfAServerThatRuns() throws Exception {
        assertThat(steps(false, State.STOPPED, State.LEADING, State.FOLLOWING))
                .containsExactly("Console: http://127.0.0.1:8082/console/");
        assertThat(steps(false, State.DOWN, State.DOWN, State.STOPPED)).isEmpty();
    }

    @Test
    void aNewLeaderIsReportedOnceAndWithTheReason() {
        var news = new LeaderReporter();
        news.onElectionLog(1, "now votes for 2, as 2 says: the histories are equal and its id is larger than 1");
        news.onElectionLog(1, "2 of 3 votes for 2: a majority; waits briefly for a better vote");
        assertThat(news.next(statuses(State.LOOKING, State.LOOKING, State.STOPPED)))
                .isEmpty();
        assertThat(news.next(inEpoch(4, State.FOLLOWING, State.LEADING, State.STOPPED)))
                .hasValue("Server 2 leads now, in epoch 4: the histories are equal and its id is larger than 1.");
        assertThat(news.next(inEpoch(4, State.FOLLOWING, State.LEADING, State.FOLLOWING)))
                .isEmpty();
        assertThat(news.next(inEpoch(5, State.FOLLOWING, State.LEADING, State.FOLLOWING)))
                .hasValue("Server 2 leads now, in epoch 5: a majority voted for it.");
    }

    @Test
    void aHandOverIsNotReportedAsAnElection() {
        var news = new LeaderReporter();
        news.onElectionLog(1, "2 is the leader, according to the former leader");
        news.onElectionLog(3, "hands over the leadership to 2: its disk does not complete writes");
        assertThat(news.next(inEpoch(2, State.FOLLOWING, State.LEADING, State.FOLLOWING)))
                .hasValue(
                        "Server 2 leads now, in epoch 2: server 3 handed over, as its disk does not complete writes.");
        news.onElectionLog(2, "hands over the leadership to 1 after a reconfiguration");
        assertThat(news.next(inEpoch(3, State.LEADING, State.FOLLOWING, State.FOLLOWING)))
                .hasValue("Server 1 leads now, in epoch 3: server 2 handed over after a reconfiguration.");
    }

    @Test
    void eachHoldIsReportedOnceWithItsOwnNumbers() {
        var news = new HoldReporter(1);
        assertThat(hold(news, 1, 0, 0, 0)).isEmpty();
        assertThat(hold(news, 2, 2, 0, 41)).hasValue("Server 1 kept its 2 clients; they waited 41 ms.");
        assertThat(hold(news, 2, 2, 0, 41)).isEmpty();
        assertThat(hold(news, 3, 3, 2, 141)).hasValue("Server 1 kept 1 of its 3 clients; it waited 100 ms.");
        assertThat(hold(news, 4, 3, 3, 5141)).hasValue("Server 1 had to disconnect 1 client.");
        news.onStart();
        assertThat(hold(news, 5, 1, 0, 7)).hasValue("Server 1 kept its client; it waited 7 ms.");
    }

    private static Optional<String> hold(HoldReporter news, int epoch, int kept, int closed, int millis) {
        String reply = "zk_held_connections_kept\t%d\nzk_held_connections_closed\t%d\nzk_sum_client_hold_time\t%d\n"
                .formatted(kept, closed, millis);
        return news.next(
                inEpoch(epoch, State.FOLLOWING).getFirst(),
                () -> new RunningServer(ServerAddress.parse("zk1"), Map.of("mntr", reply), ""));
    }
}
