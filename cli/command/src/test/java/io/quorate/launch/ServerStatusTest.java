package io.quorate.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ServerAddress;
import io.quorate.launch.ServerStatus.State;
import io.quorate.model.Zxid;
import io.quorate.probe.RunningServer;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class ServerStatusTest {
    private static ServerStatus status(String reply) {
        return ServerStatus.of(new RunningServer(new ServerAddress("a", 1), Map.of("srvr", reply), ""));
    }

    private static final String LEADER = """
            Zookeeper version: 3.9.5-0123456789abcdef0123456789abcdef01234567, built on 2026-02-11 20:18 UTC
            Latency min/avg/max: 0/2.0/4
            Received: 5
            Sent: 4
            Connections: 3
            Outstanding: 0
            Zxid: 0x700000002
            Mode: leader
            Node count: 5
            Proposal sizes last/min/max: 32/32/48
            """;

    @Test
    void readsWhatCountsAndTheReleaseWithoutItsCommit() {
        assertThat(status(LEADER))
                .isEqualTo(new ServerStatus(
                        State.LEADING,
                        OptionalLong.empty(),
                        Optional.of(new Zxid(0x700000002L)),
                        OptionalLong.of(2),
                        "3.9.5"));
    }

    @Test
    void whoAsksIsNotCountedAsAClient() {
        assertThat(status(LEADER.replace("Connections: 3", "Connections: 1")).connections())
                .hasValue(0);
    }

    @Test
    void whoServesNobodyIsLooking() {
        assertThat(status("This ZooKeeper instance is not currently serving requests\n")
                        .state())
                .isEqualTo(State.LOOKING);
    }

    @Test
    void whatIsNoAnswerOfAServerIsShownAsItIs() {
        assertThat(status("HTTP/1.1 400 Bad Request\r\n"))
                .isEqualTo(ServerStatus.of(State.UNKNOWN, "HTTP/1.1 400 Bad Request"));
        assertThat(status("").state()).isEqualTo(State.UNKNOWN);
    }

    @Test
    void numbersThatAreNoneAreLeftOut() {
        ServerStatus status = status("Zxid: soon\nConnections: many\nMode: standalone\n");

        assertThat(status).isEqualTo(ServerStatus.of(State.STANDALONE, ""));
    }
}
