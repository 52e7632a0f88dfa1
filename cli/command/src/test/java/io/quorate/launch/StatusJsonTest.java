package io.quorate.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ServerAddress;
import io.quorate.model.Zxid;
import io.quorate.probe.RunningServer;
import io.quorate.shell.format.JsonLine;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class StatusJsonTest {
    private static final ServerAddress ADDRESS = new ServerAddress("a", 1);

    @Test
    void aServerThatServes() {
        String reply =
                "Zookeeper version: 3.9.6, built on x\nConnections: 3\nOutstanding: 2\nZxid: 0x1f\nMode: follower\n";
        RunningServer server = new RunningServer(ADDRESS, Map.of("srvr", reply), "");

        assertThat(JsonLine.of(StatusJson.fields(server, new Zxid(0x20))))
                .isEqualTo(
                        "{\"server\":\"a:1\",\"state\":\"FOLLOWING\",\"serving\":true,\"zxid\":\"0x1f\",\"latest\":false,"
                                + "\"connections\":2,\"outstanding\":2,\"version\":\"3.9.6\"}");
    }

    @Test
    void aServerThatDoesNotReply() {
        assertThat(JsonLine.of(
                        StatusJson.fields(new RunningServer(ADDRESS, Map.of(), "Connection refused"), Zxid.ZERO)))
                .isEqualTo(
                        "{\"server\":\"a:1\",\"state\":\"DOWN\",\"serving\":false,\"reason\":\"connection refused\"}");
    }
}
