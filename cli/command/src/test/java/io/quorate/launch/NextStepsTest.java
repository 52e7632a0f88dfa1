package io.quorate.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.launch.ServerStatus.State;
import java.nio.file.Path;
import java.util.List;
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
                        "Type 'kill 3' and Enter to kill the leader. Ctrl-C stops all servers.");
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
        news.onElectionLog("now votes for 2, as 2 says: the histories are equal and its id is larger than 1");
        news.onElectionLog("2 of 3 votes for 2: a majority; waits briefly for a better vote");
        assertThat(news.next(statuses(State.LOOKING, State.LOOKING, State.STOPPED)))
                .isEmpty();
        assertThat(news.next(inEpoch(4, State.FOLLOWING, State.LEADING, State.STOPPED)))
                .hasValue("Server 2 leads now, in epoch 4: the histories are equal and its id is larger than 1.");
        assertThat(news.next(inEpoch(4, State.FOLLOWING, State.LEADING, State.FOLLOWING)))
                .isEmpty();
        assertThat(news.next(inEpoch(5, State.FOLLOWING, State.LEADING, State.FOLLOWING)))
                .hasValue("Server 2 leads now, in epoch 5: a majority voted for it.");
    }
}
