package io.quorate.launch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reports which server has become the leader and why, based on the servers' logs and replies.
final class LeaderReporter {
    private static final Pattern VOTE = Pattern.compile("now votes for (\\d+), as \\d+ says: (.*)");
    private static final Pattern HAND_OVER = Pattern.compile("hands over the leadership to (\\d+)(.*)");

    /// Why a server may become the leader, by its id.
    private final Map<Integer, String> reasons = new HashMap<>();

    private int leader;
    private long epoch;

    /// @param sentence what `server` has logged about an election
    void onElectionLog(int server, String sentence) {
        Matcher vote = VOTE.matcher(sentence);
        if (vote.matches()) {
            reasons.put(Integer.parseInt(vote.group(1)), vote.group(2));
        }
        Matcher handOver = HAND_OVER.matcher(sentence);
        if (handOver.matches()) {
            reasons.put(
                    Integer.parseInt(handOver.group(1)),
                    "server " + server + " handed over" + handOver.group(2).replaceFirst("^:", ", as"));
        }
    }

    /// A sentence, if there is a leader that was not reported yet.
    ///
    /// @param statuses in the order of the servers' ids
    Optional<String> next(List<ServerStatus> statuses) {
        for (int id = 1; id <= statuses.size(); id++) {
            ServerStatus status = statuses.get(id - 1);
            if (status.state() != ServerStatus.State.LEADING || status.epoch().isEmpty()) {
                continue;
            }
            long now = status.epoch().getAsLong();
            if (id == leader && now == epoch) {
                return Optional.empty();
            }
            leader = id;
            epoch = now;
            String reason = reasons.getOrDefault(id, "a majority voted for it");
            reasons.clear();
            return Optional.of("Server " + id + " leads now, in epoch " + now + ": " + reason + ".");
        }
        return Optional.empty();
    }
}
