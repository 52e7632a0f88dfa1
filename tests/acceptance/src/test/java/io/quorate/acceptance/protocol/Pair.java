package io.quorate.acceptance.protocol;

import io.quorate.acceptance.harness.Member;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;

/// One ZooKeeper server and one Quorate server.
record Pair(Member apache, Member quorate) {
    /// Tries a feature on one server, and returns the text of the table cell.
    interface Trial {
        String with(Member server) throws Exception;
    }

    Row row(String name, String number, Trial trial) throws Exception {
        return new Row(name, number, trial.with(apache), trial.with(quorate), "");
    }

    /// Sends the requests in one session and reports the last reply. The others must succeed.
    static Trial asking(List<Request> requests) {
        return server -> {
            try (Desk desk = new Desk(server)) {
                for (Request before : requests.subList(0, requests.size() - 1)) {
                    String seen = desk.seen(before);
                    if (!seen.equals(Desk.FINE)) {
                        throw new AssertionError(before + " at " + server + ": " + seen);
                    }
                }
                return desk.seen(requests.getLast());
            }
        };
    }

    static Trial asking(Request... requests) {
        return asking(new ArrayList<>(List.of(requests)));
    }
}
