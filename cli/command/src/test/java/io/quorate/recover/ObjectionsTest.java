package io.quorate.recover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Holding;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.MalformedConfigException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// When server 1 of five may recover, by the replies of the others.
final class ObjectionsTest {
    private static MemberState reply(int id, ServerState state, long epoch, Zxid last, boolean rejoining) {
        var vote = new Vote(new ServerId(id), last, 1, epoch);
        var incomplete = new HistorySummary(
                HistorySummary.Condition.INCOMPLETE, epoch, last, Zxid.ZERO, false, true, epoch, Holding.upTo(last));
        PeerReport report = rejoining ? PeerReport.NONE.with(false, null, incomplete, Lineage.NONE) : PeerReport.NONE;
        return MemberState.of(
                new ServerId(id), new ElectionNotification(state, vote, 2, "", PeerCapabilities.NONE, false, report));
    }

    private static MemberState looking(int id, long epoch, Zxid last) {
        return reply(id, ServerState.LOOKING, epoch, last, false);
    }

    private static String objection(boolean mayVote, MemberState... others) throws MalformedConfigException {
        String lines = IntStream.rangeClosed(1, 5)
                .mapToObj(id -> "server.%d=zk%d:2888:3888".formatted(id, id))
                .collect(Collectors.joining("\n"));
        return Objections.to(
                        looking(1, 2, Zxid.of(2, 10)),
                        mayVote,
                        List.of(others),
                        Configurations.of(ConfigLines.parse(lines)))
                .orElse("");
    }

    @Test
    void aLeaderOrAServerThatMayHaveOneForbidsIt() throws Exception {
        assertThat(objection(true, reply(4, ServerState.FOLLOWING, 2, Zxid.ZERO, false)))
                .startsWith("The ensemble has a leader, according to server 4.");
        assertThat(objection(true, MemberState.of(new ServerId(4), MemberState.Kind.SILENT)))
                .contains("add --lost 4");
    }

    @Test
    void serversThatWaitForFurtherVotersMakeNoQuorum() throws Exception {
        Zxid last = Zxid.of(2, 10);
        var waits = new HistorySummary(
                HistorySummary.Condition.INTACT, 2, last, Zxid.ZERO, false, true, 2, Holding.upTo(last));
        var reply = new ElectionNotification(
                ServerState.LOOKING,
                new Vote(new ServerId(3), Zxid.UNKNOWN, 1, 2),
                2,
                "",
                PeerCapabilities.NONE,
                false,
                PeerReport.NONE.with(false, null, waits, Lineage.shared(7)));

        assertThat(objection(true, looking(2, 2, last), MemberState.of(new ServerId(3), reply)))
                .isEmpty();
    }

    @Test
    void onlyServersWithIntactDataMakeAQuorum() throws Exception {
        MemberState second = looking(2, 2, Zxid.of(2, 10));
        MemberState third = looking(3, 1, Zxid.of(1, 99));
        assertThat(objection(true, second, third)).contains("the data of servers 1, 2 and 3 makes a quorum");
        assertThat(objection(false, second, third)).isEmpty();
        assertThat(objection(true, second, looking(3, 0, Zxid.ZERO), looking(4, 0, Zxid.UNKNOWN)))
                .isEmpty();
        assertThat(objection(true, second, reply(3, ServerState.LOOKING, 2, Zxid.of(2, 11), true)))
                .isEmpty();
    }

    private static MemberState reporting(int id, Lineage lineage, long epoch, long knownEpoch, String members) {
        Zxid last = Zxid.of(epoch, 3);
        var history = new HistorySummary(
                HistorySummary.Condition.INTACT, epoch, last, Zxid.ZERO, true, true, knownEpoch, Holding.upTo(last));
        var vote = new Vote(new ServerId(id), last, 1, epoch);
        PeerReport report = PeerReport.NONE.with(false, null, history, lineage);
        return MemberState.of(
                vote.leader(),
                new ElectionNotification(ServerState.LOOKING, vote, 2, members, PeerCapabilities.NONE, false, report));
    }

    @Test
    void aNewerServerOfAnotherHistoryForbidsNothing() throws Exception {
        assertThat(objection(true, reporting(2, Lineage.begin(Lineage.Origin.ONLY_VOTER, 5, 1), 5, 5, "")))
                .isEmpty();
    }

    @Test
    void anEpochThatAServerHasOnlyAcceptedCounts() {
        assertThat(reporting(2, Lineage.shared(7), 1, 200_000, "").highestEpoch())
                .isEqualTo(200_000);
    }

    @Test
    void aVoterThatWasNotAskedForbidsIt() throws Exception {
        String known = "server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\n";
        assertThat(objection(true, reporting(2, Lineage.shared(7), 1, 1, known + "server.6=zk6:2888:3888")))
                .contains("it lacks server 6, which server 2 lists", "server.6=zk6:2888:3888");
        assertThat(objection(true, reporting(2, Lineage.shared(7), 1, 1, known + "server.6=zk6:2888:3888:observer")))
                .isEmpty();
    }

    @Test
    void theSurvivorWithTheNewestHistoryIsNamed() throws Exception {
        assertThat(objection(true, looking(2, 2, Zxid.of(2, 11)))).contains("Stop server 2, and run");
        assertThat(objection(false, looking(2, 2, Zxid.of(2, 11)), looking(3, 3, Zxid.of(2, 9))))
                .startsWith("Server 3 has a newer history");
    }
}
