package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.Endpoint;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;

/// One server of an ensemble: its directory, and the process that runs on it, if one does.
final class Server {
    private final ServerFiles files;
    private final InetSocketAddress address;
    private final Endpoint clients;
    private @Nullable Process process;
    private @Nullable Inside inside;
    private boolean killed;

    /// @param address of the port for anybody, which is asked for the role
    /// @param clients where those of the benchmark connect
    Server(ServerFiles files, InetSocketAddress address, Endpoint clients) {
        this.files = files;
        this.address = address;
        this.clients = clients;
    }

    void start(Candidate candidate, int heapMegabytes, Children children) throws IOException {
        awaitEnd(children);
        killed = false;
        ProcessBuilder builder = candidate.server(files, heapMegabytes);
        if (Files.exists(files.hosts())) {
            FarNetwork.know(files, builder);
        }
        process = children.start(builder.directory(files.directory().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(files.log().toFile())));
    }

    /// As `kill -9` does; does not wait.
    void kill() {
        if (process != null) {
            process.destroyForcibly();
        }
        killed = true;
        inside = null;
    }

    /// Waits until a killed process is gone.
    void awaitEnd(Children children) {
        if (process != null) {
            children.end(process);
        }
        process = null;
    }

    boolean runs() {
        return process != null && !killed;
    }

    ServerFiles files() {
        return files;
    }

    InetSocketAddress address() {
        return address;
    }

    Endpoint clients() {
        return clients;
    }

    ProcessHandle process() {
        if (process == null) {
            throw new IllegalStateException("server " + files.id() + " was killed");
        }
        return process.toHandle();
    }

    /// Its view of itself; asked for the first time, its JVM starts an agent.
    Inside inside() throws IOException, EnsembleFailure {
        Inside found = inside;
        if (found == null) {
            found = Inside.of(process());
            inside = found;
        }
        return found;
    }
}
