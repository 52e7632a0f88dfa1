package io.quorate.launch;

import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Output to a file or pipe: messages, and one line whenever the state or epoch of a server or a next step changes.
final class PlainScreen implements Screen {
    private final PrintStream out;
    private final Map<String, String> shown = new HashMap<>();
    private List<String> steps = List.of();

    PlainScreen(PrintStream out) {
        this.out = out;
    }

    @Override
    public synchronized void print(String line) {
        out.println(line);
        out.flush();
    }

    @Override
    public synchronized void showServers(List<ServerTable.Row> rows, List<String> nextSteps) {
        for (ServerTable.Row row : rows) {
            ServerStatus status = row.status();
            String epoch =
                    status.epoch().isPresent() ? ", epoch " + status.epoch().getAsLong() : "";
            String text = status.state().name().replace('_', ' ') + epoch;
            if (status.state() != ServerStatus.State.NOT_STARTED && !text.equals(shown.put(row.name(), text))) {
                print("server " + row.name() + ": " + text + " (" + row.address() + ")");
            }
        }
        nextSteps.stream().filter(line -> !steps.contains(line)).forEach(this::print);
        steps = List.copyOf(nextSteps);
    }
}
