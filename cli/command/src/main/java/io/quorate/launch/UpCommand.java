package io.quorate.launch;

import io.quorate.command.CommandException;
import io.quorate.command.Subcommand;
import io.quorate.command.TerminalWriter;
import io.quorate.runtime.http.AdminToken;
import io.quorate.storage.RealDisk;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Starts an ensemble on this machine and shows its state, until Ctrl-C.
@Command(
        name = "up",
        description = {
            "Starts an ensemble on this machine, with a process for each server, and shows its state.",
            "Configurations and data are kept for the next start. Ctrl-C stops all servers."
        })
public final class UpCommand extends Subcommand {
    @Option(
            names = "--servers",
            paramLabel = "N",
            description = "The number of servers, 1 to 9 (default: those in the directory, or 3).")
    private @Nullable Integer servers;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = {
                "The directory for server-1, server-2 ... (default: 'data' in the directory of Quorate,",
                "or ~/.local/share/quorate if you cannot write there)."
            })
    private @Nullable Path data;

    @Option(
            names = "--port",
            paramLabel = "BASE",
            description = {
                "The client port of server 1; the other servers use the next ones (default: as before, or 2181).",
                "Quorum and election ports are 700 and 1700 higher."
            })
    private @Nullable Integer port;

    @Option(
            names = "--one-by-one",
            description = "Start the servers one by one and explain each state: a tutorial on leader election.")
    private boolean oneByOne;

    @Override
    protected int run() throws InterruptedException {
        Path directory = directory();
        try {
            return up(new EnsembleFiles(directory));
        } catch (IOException e) {
            throw new CommandException("Cannot use " + directory + ": " + e + ".");
        }
    }

    private Path directory() {
        if (data != null) {
            return data;
        }
        Path beside = Path.of(System.getProperty("quorate.home", "."), "data");
        if (EnsembleFiles.isWritable(beside)) {
            return beside;
        }
        Path own = ownDirectory();
        warn(beside + " cannot be written by this user, so the ensemble is in " + own
                + "; --data chooses another place.");
        return own;
    }

    /// The XDG directory for a user's data.
    private static Path ownDirectory() {
        String shared = System.getenv().getOrDefault("XDG_DATA_HOME", "");
        Path parent =
                shared.isEmpty() ? Path.of(System.getProperty("user.home", "."), ".local", "share") : Path.of(shared);
        return parent.resolve("quorate");
    }

    private int up(EnsembleFiles files) throws IOException, InterruptedException {
        LocalEnsemble ensemble = files.choose(Optional.ofNullable(servers), Optional.ofNullable(port));
        files.checkWritable(ensemble);
        // Nothing is created before all checks have passed.
        if (Files.exists(ensemble.directory().resolve("up.lock"))) {
            lock(files, ensemble).close();
        }
        checkNoneLeftOver(ensemble);
        PortCheck.check(ensemble);
        ensemble = PortCheck.withFreeAdminPorts(ensemble);
        Files.createDirectories(ensemble.directory());
        FileChannel lock = lock(files, ensemble);
        try (lock) {
            files.write(ensemble);
            writeTokens(ensemble.servers());
            return new UpRun(ensemble, screen(), oneByOne).run();
        }
    }

    /// The servers share one token, as a browser has one cookie for all ports of a host.
    private static void writeTokens(List<LocalServer> servers) throws IOException {
        String secret = servers.stream()
                .flatMap(server -> server.token().stream())
                .findFirst()
                .orElseGet(AdminToken::newSecret);
        for (LocalServer server : servers) {
            if (!Files.exists(server.tokenFile())) {
                AdminToken.write(server.tokenFile(), secret, new RealDisk());
            }
        }
    }

    /// An `up` that was killed could not stop its servers.
    private static void checkNoneLeftOver(LocalEnsemble ensemble) {
        String pids = ensemble.servers().stream()
                .flatMap(server -> ServerProcess.findLeftOver(server).stream())
                .map(process -> Long.toString(process.pid()))
                .collect(Collectors.joining(" "));
        if (!pids.isEmpty()) {
            throw new CommandException("Servers of an earlier start still run in " + ensemble.directory()
                    + ": end them with 'kill " + pids + "', then try again.");
        }
    }

    private static FileChannel lock(EnsembleFiles files, LocalEnsemble ensemble) throws IOException {
        Path file = ensemble.directory().resolve("up.lock");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        if (channel.tryLock() == null) {
            channel.close();
            throw alreadyUp(files);
        }
        return channel;
    }

    private static CommandException alreadyUp(EnsembleFiles files) {
        // The running ensemble uses the ports in its files, regardless of --port.
        LocalEnsemble running = files.choose(Optional.empty(), Optional.empty());
        OptionalInt free = PortCheck.propose(running);
        return new CommandException("The ensemble in " + running.directory()
                + " is already up, started by another 'quorate up': connect to " + running.connectString()
                + ", or start one more with --data DIR --port "
                + (free.isPresent() ? Integer.toString(free.getAsInt()) : "PORT") + ".");
    }

    private static Screen screen() {
        var out = new PrintStream(new FileOutputStream(FileDescriptor.out), false, TerminalWriter.charset());
        boolean colours = TerminalWriter.wantsColours();
        boolean dumb = "dumb".equals(System.getenv("TERM"));
        return TerminalWriter.isTerminal() && !dumb ? new LiveScreen(out, colours) : new PlainScreen(out);
    }
}
