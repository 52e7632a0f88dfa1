package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.harness.Command;
import io.quorate.harness.JvmMonitor;
import io.quorate.harness.ServerFiles;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// One server of an ensemble: its directory and, while it runs, its process.
final class Server {
    private static final int LAST_LINES = 15;

    final ServerFiles files;

    /// The port without TLS, for `srvr`.
    final int clientPort;

    final int httpPort;

    /// Where the benchmark's clients connect.
    final Endpoint clients;

    private final Command command;
    private @Nullable Process process;
    private @Nullable JvmMonitor jvmMonitor;
    private boolean killed;

    Server(ServerFiles files, int clientPort, int httpPort, Endpoint clients, Command command) {
        this.files = files;
        this.clientPort = clientPort;
        this.httpPort = httpPort;
        this.clients = clients;
        this.command = command;
    }

    void start(ServerProcesses processes) throws IOException {
        awaitExit(processes);
        killed = false;
        process = processes.start(command.in(files.directory()), files.log());
    }

    /// Sends SIGTERM and does not wait.
    void stop() {
        process().destroy();
    }

    /// Sends SIGSTOP.
    void freeze() {
        String _ = Command.of("bash", "-c", "kill -STOP " + process().pid())
                .in(files.directory())
                .run()
                .succeeded();
    }

    /// Sends SIGKILL and does not wait.
    void kill() {
        if (process != null) {
            process.destroyForcibly();
        }
        killed = true;
        jvmMonitor = null;
    }

    /// Waits until a killed process has exited.
    void awaitExit(ServerProcesses processes) {
        if (process != null) {
            processes.kill(process);
        }
        process = null;
    }

    boolean isRunning() {
        return process != null && !killed;
    }

    ProcessHandle process() {
        if (process == null) {
            throw new IllegalStateException("server " + files.id() + " was killed");
        }
        return process.toHandle();
    }

    String lastLines() {
        return files.lastLines(LAST_LINES);
    }

    /// The first call starts the management agent of the server's JVM.
    JvmMonitor jvmMonitor() throws IOException {
        if (jvmMonitor == null) {
            jvmMonitor = JvmMonitor.of(process());
        }
        return jvmMonitor;
    }
}
