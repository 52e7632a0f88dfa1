package io.quorate.launch;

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
        for (int id = 1; id <= statuses.size(); id++) {
            ServerStatus.State state = statuses.get(id - 1).state();
            if (state == ServerStatus.State.STOPPED || state == ServerStatus.State.DOWN) {
                return "Type 'start " + id + "' and Enter to start server " + id + " again. ";
            }
        }
        for (int id = 1; id <= statuses.size(); id++) {
            if (statuses.get(id - 1).state() == ServerStatus.State.LEADING) {
                return "Type 'kill " + id + "' and Enter to kill the leader" + handOver(statuses) + ". ";
            }
        }
        return "";
    }

    private static String handOver(List<ServerStatus> statuses) {
        return IntStream.rangeClosed(1, statuses.size())
                .filter(id -> statuses.get(id - 1).state() == ServerStatus.State.FOLLOWING)
                .mapToObj(id -> ", or 'leader " + id + "' to make it hand over")
                .findFirst()
                .orElse("");
    }
}
