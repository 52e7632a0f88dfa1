package io.quorate.acceptance.protocol;

import io.quorate.acceptance.harness.Member;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// One ZooKeeper server and one Quorate server.
record ServerPair(Member apache, Member quorate) {
    /// Tries a feature on one server, and returns the text of the table cell.
    interface Trial {
        String with(Member server) throws Exception;
    }

    Row row(String name, String number, Trial trial) throws Exception {
        List<String> cells = inParallel(List.of(() -> trial.with(apache), () -> trial.with(quorate)));
        return new Row(name, number, cells.getFirst(), cells.getLast(), "");
    }

    /// Trials mostly wait: for TTLs, and for clients to reconnect or close.
    static <T> List<T> inParallel(List<Callable<T>> tasks) throws Exception {
        try (var threads = Executors.newCachedThreadPool()) {
            List<T> results = new ArrayList<>();
            for (Future<T> result : threads.invokeAll(tasks)) {
                results.add(result.get());
            }
            return results;
        }
    }

    /// Sends the requests in one session and reports the last reply. The others must succeed.
    static Trial asking(List<Request> requests) {
        return server -> {
            try (RawClient client = new RawClient(server)) {
                for (Request before : requests.subList(0, requests.size() - 1)) {
                    String seen = client.outcome(before);
                    if (!seen.equals(RawClient.SUCCESS)) {
                        throw new AssertionError(before + " at " + server + ": " + seen);
                    }
                }
                return client.outcome(requests.getLast());
            }
        };
    }

    static Trial asking(Request... requests) {
        return asking(new ArrayList<>(List.of(requests)));
    }
}
