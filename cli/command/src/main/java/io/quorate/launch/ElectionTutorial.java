package io.quorate.launch;

import io.quorate.command.Sentences;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// Explains an election while servers are started one by one: of five, 1 and 2 find no majority, 3 leads, 4 and 5
/// follow. It explains the observed states and assumes none.
///
/// @param fresh whether the servers have no data yet
record ElectionTutorial(int total, boolean fresh) {
    /// Long enough for the user to see the state, and for a majority to form.
    private static final long PAUSE_MILLIS = 3_000;

    private static final long TIMEOUT_MILLIS = 20_000;

    private int majority() {
        return total / 2 + 1;
    }

    /// Whether the next server can be started.
    ///
    /// @param statuses of the servers started so far, in the order of their ids
    /// @param sinceMillis how long ago the last of them was started
    boolean settled(List<ServerStatus> statuses, long sinceMillis) {
        if (sinceMillis >= TIMEOUT_MILLIS) {
            return true;
        }
        if (statuses.size() < majority()) {
            return sinceMillis >= PAUSE_MILLIS
                    && statuses.stream().allMatch(status -> status.state() == ServerStatus.State.LOOKING);
        }
        return sinceMillis >= PAUSE_MILLIS
                && statuses.stream().allMatch(status -> status.state().serving());
    }

    /// Explains the state after `statuses.size()` servers were started.
    String explain(List<ServerStatus> statuses) {
        int started = statuses.size();
        OptionalInt leader = IntStream.rangeClosed(1, started)
                .filter(id -> statuses.get(id - 1).state().ordersWrites())
                .findFirst();
        if (total == 1) {
            return "One server is an ensemble of its own: it needs nobody's vote, and serves alone.";
        }
        if (leader.isPresent()) {
            return statuses.stream().allMatch(status -> status.state().serving())
                    ? withLeader(started, leader.getAsInt())
                    : "Server " + leader.getAsInt() + " leads, but not every server follows it yet;"
                            + " server.log of the others says why.";
        }
        if (started < majority()) {
            return withoutMajority(started);
        }
        return "No server leads yet, although " + started + " of " + total
                + " would be enough: their server.log says why.";
    }

    private String withoutMajority(int started) {
        String enough = started + (started == 1 ? " vote of " : " votes of ") + total + (started == 1 ? " is" : " are")
                + " not more than half (it takes " + majority() + ")";
        if (started == 1) {
            return "Server 1 votes for itself and nobody answers. " + enough + ", so it stays LOOKING.";
        }
        List<Integer> ids = IntStream.rangeClosed(1, started).boxed().toList();
        String choice = fresh
                ? "Nobody has any history, so the larger id decides, and all vote for server " + started + ". "
                : "The larger history decides, then the larger id, and all agree on one of them. ";
        return "Servers " + Sentences.enumerate(ids) + " have exchanged votes. " + choice + enough
                + ", so they stay LOOKING.";
    }

    private String withLeader(int started, int leader) {
        if (started == majority()) {
            String why = leader == started
                    ? "All vote for server " + leader
                            + (fresh ? ", the largest id among them" : ", by the larger history, then the larger id")
                    : "All vote for server " + leader + ", which has the larger history";
            return why + ". " + started + " votes of " + total + " are more than half: server " + leader
                    + " is LEADING, the others are FOLLOWING, and clients are served.";
        }
        if (started > leader) {
            return "Server " + started + " has a larger id than server " + leader
                    + ", but a majority has already chosen: it hears who leads, and follows.";
        }
        return "Server " + started + " hears that server " + leader + " leads, and follows.";
    }
}
