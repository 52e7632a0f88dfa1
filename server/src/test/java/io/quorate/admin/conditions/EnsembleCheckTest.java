package io.quorate.admin.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.FixedServerStats;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Rejoining;
import io.quorate.replica.Status;
import io.quorate.zab.quorum.ConfigLines;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class EnsembleCheckTest {
    private static List<ServerId> ids(long... ids) {
        return LongStream.of(ids).mapToObj(ServerId::new).toList();
    }

    /// As server 1 sees it.
    private static List<String> found(int voters, ServerState state, List<ServerId> inSync, List<ServerId> connected)
            throws Exception {
        String members = IntStream.rangeClosed(1, voters)
                .mapToObj(id -> "server.%d=h%d:1:2:participant\n".formatted(id, id))
                .collect(Collectors.joining());
        Status any = FixedServerStats.LEADER;
        Status status = new Status(
                state,
                any.phase(),
                state != ServerState.LOOKING,
                false,
                false,
                null,
                null,
                1,
                any.zxid(),
                any.counts(),
                any.learners(),
                0,
                ConfigLines.parse(members + "version=0"),
                any.pastDigests(),
                false,
                inSync,
                Rejoining.NONE,
                any.memory(),
                false);
        return sentences(new EnsembleCheck(
                        new ServerId(1),
                        () -> status,
                        () -> connected,
                        List::of,
                        Optional::empty,
                        () -> null,
                        List::of,
                        false)
                .evaluate());
    }

    static List<String> sentences(List<Condition> conditions) {
        return conditions.stream()
                .map(condition -> condition.kind() + ": " + condition.description())
                .toList();
    }

    @Test
    void healthyEnsemblesAndStandaloneServersHaveNone() throws Exception {
        assertThat(found(3, ServerState.FOLLOWING, ids(1, 2, 3), ids(2, 3))).isEmpty();
        assertThat(new EnsembleCheck(
                                new ServerId(1),
                                () -> FixedServerStats.STANDALONE,
                                List::of,
                                List::of,
                                Optional::empty,
                                () -> null,
                                List::of,
                                false)
                        .evaluate())
                .isEmpty();
    }

    @Test
    void nothingIsKnownUnderALeaderThatRunsZooKeeper() throws Exception {
        assertThat(found(3, ServerState.FOLLOWING, ids(), ids(2))).isEmpty();
    }

    @Test
    void oneOfThreeLeavesNoSpareVoterButOneOfFiveDoes() throws Exception {
        assertThat(found(3, ServerState.LEADING, ids(1, 2), ids(2)))
                .containsExactly(
                        "no_spare_voter: The ensemble has no spare voter: only 2 of 3 voters are in sync.",
                        "voter_missing: Server 3 is down or unreachable.");
        assertThat(found(5, ServerState.LEADING, ids(1, 2, 3, 5), ids(2, 3, 4, 5)))
                .containsExactly("server_lagging: Server 4 does not keep up with the writes.");
    }

    @Test
    void twoVotersNeverHaveASpareOne() throws Exception {
        assertThat(found(2, ServerState.LEADING, ids(1, 2), ids(2)))
                .containsExactly(
                        "no_spare_voter: The ensemble has no spare voter: with the voters 1, 2, one failure can stop it.");
    }

    @Test
    void aServerWithoutALeaderCountsTheVotersItReaches() throws Exception {
        assertThat(found(5, ServerState.LOOKING, ids(), ids(4, 9)))
                .containsExactly(
                        "not_serving: This server has no leader and serves no clients: 2 of 5 voters can be reached.");
    }

    @Test
    void rejoiningWithoutAQuorumNamesTheRecovery() {
        assertThat(new RejoiningCheck(() -> Rejoining.NONE, () -> null).evaluate())
                .isEmpty();
        assertThat(sentences(
                        new RejoiningCheck(() -> new Rejoining(Rejoin.NONE, ids(3), false), () -> null).evaluate()))
                .containsExactly("rejoining: Server 3 is rejoining: it waits for the leader's data.");
        Condition stuck = new RejoiningCheck(() -> new Rejoining(Rejoin.EMPTY, ids(2, 3), true), () -> null)
                .evaluate()
                .getFirst();
        assertThat(stuck.kind()).isEqualTo("rejoining_without_quorum");
        assertThat(stuck.advice().toString()).contains("quorate recover");
    }
}
