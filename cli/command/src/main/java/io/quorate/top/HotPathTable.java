package io.quorate.top;

import io.quorate.command.PrintableText;
import io.quorate.probe.RunningServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The busiest paths as plain lines.
final class HotPathTable {
    private static final int MAX_PATHS = 10;
    private static final String TITLES = String.format(Locale.ROOT, "%10s  %10s  %s", "reads/s", "writes/s", "path");

    private HotPathTable() {}

    /// Empty if no server replies to `hotp`.
    static List<String> lines(List<RunningServer> servers) {
        List<HotPath> paths =
                HotPath.in(servers.stream().map(server -> server.answers().getOrDefault("hotp", "")));
        List<String> lines = new ArrayList<>();
        if (!paths.isEmpty()) {
            lines.addAll(List.of("", TITLES));
        }
        paths.stream()
                .limit(MAX_PATHS)
                .forEach(path -> lines.add(String.format(
                        Locale.ROOT,
                        "%,10.1f  %,10.1f  %s",
                        path.reads(),
                        path.writes(),
                        PrintableText.of(path.path()))));
        return lines;
    }
}
