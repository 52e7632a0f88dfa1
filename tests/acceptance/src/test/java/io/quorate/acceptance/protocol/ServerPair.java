package io.quorate.acceptance.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.load.Parallel;
import io.quorate.protocol.client.Request;
import java.util.Arrays;
import java.util.List;

/// One ZooKeeper server and one Quorate server.
record ServerPair(Member apache, Member quorate) {
    /// Tries a feature on one server, and returns the text of the table cell.
    interface Trial extends Parallel.Step<Member, String> {}

    Row row(String name, Object number, Trial trial) throws Exception {
        List<String> cells = Parallel.map(List.of(apache, quorate), trial);
        return new Row(name, number.toString(), cells.getFirst(), cells.getLast());
    }

    /// Sends the requests in one session and reports the last reply. The others must succeed.
    static Trial asking(Request... requests) {
        return server -> {
            try (RawClient client = new RawClient(server)) {
                for (Request before : Arrays.copyOf(requests, requests.length - 1)) {
                    assertThat(client.outcome(before))
                            .as("%s at %s", before, server)
                            .isEqualTo(RawClient.SUCCESS);
                }
                return client.outcome(requests[requests.length - 1]);
            }
        };
    }
}
