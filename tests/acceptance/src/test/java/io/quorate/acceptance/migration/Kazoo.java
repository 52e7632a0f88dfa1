package io.quorate.acceptance.migration;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.InteractiveProcess;
import io.quorate.acceptance.harness.Programs;
import io.quorate.harness.Command;
import java.nio.file.Path;
import java.time.Duration;

/// Kazoo clients in one Python process: a writer, lock holders and a watcher. It exits at the first wrong result.
record Kazoo(InteractiveProcess program) implements AutoCloseable {
    static Kazoo start(Ensemble ensemble, int sessionMillis, Path directory) {
        Command command =
                Programs.inPython("kazoo_traffic.py", ensemble.connectString(), Integer.toString(sessionMillis));
        return new Kazoo(InteractiveProcess.with(command, directory));
    }

    /// @param command one of those that the script lists
    String ask(String command) {
        program.send(command);
        return program.next().orElseThrow();
    }

    Duration takeLongestStall() {
        return Duration.ofMillis(Long.parseLong(ask("stall")));
    }

    @Override
    public void close() {
        program.close();
    }
}
