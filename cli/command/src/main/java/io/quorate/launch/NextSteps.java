package io.quorate.launch;

import io.quorate.launch.ServerStatus.State;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// What the user can open and type at the moment, shown below the table of servers.
final class NextSteps {
    private NextSteps() {}

    /// @param statuses in the order of the servers
    /// @param keyboard whether the user can type commands
    static List<String> of(List<LocalServer> servers, List<ServerStatus> statuses, boolean keyboard) {
        var lines = new ArrayList<String>();
        IntStream.range(0, servers.size())
                .filter(i -> runs(statuses.get(i)) && servers.get(i).adminPort() != 0)
                .mapToObj(i -> "Console: " + servers.get(i).console())
                .findFirst()
                .ifPresent(lines::add);
        if (keyboard) {
            lines.add(command(statuses) + "Ctrl-C stops all servers.");
        }
        return lines;
    }

    private static boolean runs(ServerStatus status) {
        return switch (status.state()) {
            case DOWN, NOT_STARTED, STOPPED -> false;
            default -> true;
        };
    }

    /// Start what was stopped, or kill the leader: both show an election.
    private static String command(List<ServerStatus> statuses) {
        int down = firstIn(statuses, State.STOPPED, State.DOWN);
        if (down > 0) {
            return "Type 'start " + down + "' and Enter to start server " + down + " again. ";
        }
        int leader = firstIn(statuses, State.LEADING);
        int follower = firstIn(statuses, State.FOLLOWING);
        String handOver = follower == 0 ? "" : ", or 'leader " + follower + "' to make it hand over";
        return leader == 0 ? "" : "Type 'kill " + leader + "' and Enter to kill the leader" + handOver + ". ";
    }

    /// The id of the first server in one of these states; 0 if there is none.
    private static int firstIn(List<ServerStatus> statuses, State... states) {
        return IntStream.rangeClosed(1, statuses.size())
                .filter(id -> List.of(states).contains(statuses.get(id - 1).state()))
                .findFirst()
                .orElse(0);
    }
}
