package io.quorate.launch;

import io.quorate.command.CommandException;
import io.quorate.command.Sentences;
import io.quorate.launch.ServerStatus.State;
import io.quorate.probe.Concurrently;
import io.quorate.storage.directory.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/// A running ensemble: polls the servers and prints changes, until all have ended or the user quits.
final class UpRun {
    private static final long ROUND_MILLIS = 400;
    private static final long STOP_MILLIS = 10_000;

    /// Ctrl-C reaches all processes at once. Wait this long before reporting that a server has died.
    private static final long EXIT_GRACE_MILLIS = 500;

    private static final int LAST_LINES = 8;

    private final LocalEnsemble ensemble;
    private final Screen screen;
    private final boolean oneByOne;
    private final boolean hasKeyboard = Boolean.getBoolean("quorate.keyboard");
    private final ElectionTutorial tutorial;
    private final List<ServerProcess> processes;
    private final LeaderReporter leaderNews = new LeaderReporter();
    private final SampleClients sampleClients = new SampleClients();
    private final Queue<String> input = new ConcurrentLinkedQueue<>();

    /// Servers are only started under this lock, and never after `stopping` is set.
    private final Object startLock = new Object();

    private volatile boolean stopping;

    private int startedOneByOne;
    private long lastStartNanos;
    private boolean connectable;

    UpRun(LocalEnsemble ensemble, Screen screen, boolean oneByOne) {
        this.ensemble = ensemble;
        this.screen = screen;
        this.oneByOne = oneByOne;
        boolean fresh = ensemble.servers().stream()
                .noneMatch(server -> Files.exists(server.data().resolve(DataDirectory.VERSION_DIRECTORY)));
        tutorial = new ElectionTutorial(ensemble.servers().size(), fresh);
        processes = ensemble.servers().stream().map(ServerProcess::new).toList();
    }

    /// Returns 1 when all servers have ended, 0 when the user quits. The shutdown hook stops the remaining
    /// servers, as it does after a signal.
    int run() throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stopAll, "stop"));
        int count = processes.size();
        screen.print("Starting " + (count == 1 ? "one server" : count + " servers") + " in "
                + shown(ensemble.directory()) + (oneByOne ? ", one by one." : "."));
        if (oneByOne) {
            startNext();
        } else {
            processes.forEach(this::start);
        }
        if (hasKeyboard) {
            Keyboard.listen(input, screen);
        }
        while (!stopping) {
            for (String line = input.poll(); line != null; line = input.poll()) {
                if (Keyboard.isQuit(line)) {
                    return 0;
                }
                execute(Keyboard.parse(line, processes.size()));
            }
            round();
            if (noneLeft()) {
                screen.end();
                screen.print("No server is left.");
                return 1;
            }
            TimeUnit.MILLISECONDS.sleep(ROUND_MILLIS);
        }
        return 0;
    }

    private void start(ServerProcess process) {
        synchronized (startLock) {
            if (!stopping) {
                process.start();
                lastStartNanos = System.nanoTime();
            }
        }
    }

    private void startNext() {
        ServerProcess process = processes.get(startedOneByOne++);
        screen.print("");
        screen.print("Server " + process.server().id() + " starts.");
        start(process);
    }

    private boolean oneByOneGoesOn() {
        return oneByOne && startedOneByOne <= processes.size();
    }

    private boolean noneLeft() {
        // The user can restart servers that were stopped by a command.
        return processes.stream().noneMatch(process -> process.alive() || process.isStoppedByUser());
    }

    private void execute(Keyboard.Request request) throws InterruptedException {
        switch (request) {
            case Keyboard.Request.Start(int id) -> {
                ServerProcess process = processes.get(id - 1);
                if (process.isStoppedByUser() && !process.awaitEnd(STOP_MILLIS)) {
                    screen.print("server " + id + ": has not ended yet; type 'kill " + id + "' first");
                } else if (!process.alive()) {
                    screen.print("server " + id + ": starting");
                    start(process);
                }
            }
            case Keyboard.Request.Stop(int id, boolean force) -> {
                List<ServerStatus> statuses = statuses();
                if (statuses.get(id - 1).state() == State.LEADING) {
                    connectSampleClients(statuses, id);
                }
                screen.print("server " + id + ": " + (force ? "killing" : "stopping"));
                processes.get(id - 1).stop(force);
            }
            case Keyboard.Request.Lead(int id) -> handOverTo(id);
            case Keyboard.Request.Nothing(String answer) -> {
                if (!answer.isEmpty()) {
                    screen.print(answer);
                }
            }
        }
    }

    private void handOverTo(int id) throws InterruptedException {
        List<ServerStatus> statuses = statuses();
        State state = statuses.get(id - 1).state();
        if (state != State.FOLLOWING) {
            screen.print(
                    state.ordersWrites()
                            ? "Server " + id + " leads already."
                            : "Server " + id + " cannot take over: it does not follow a leader.");
            return;
        }
        connectSampleClients(statuses, 0);
        screen.print("server " + id + ": asking for the leadership");
        try {
            processes.get(id - 1).server().changeLeader(id);
        } catch (CommandException e) {
            screen.print(e.sentence());
        }
    }

    /// @param leaving the id of a server that is about to stop; 0 if there is none
    private void connectSampleClients(List<ServerStatus> statuses, int leaving) throws InterruptedException {
        List<LocalServer> idle = ensemble.servers().stream()
                .filter(server -> server.id() != leaving)
                .filter(server -> statuses.get(server.id() - 1).state().serving())
                .filter(server -> statuses.get(server.id() - 1).connections().orElse(0) == 0)
                .toList();
        if (!idle.isEmpty()) {
            screen.print("Connecting a sample client to " + (idle.size() == 1 ? "server " : "each of the servers ")
                    + Sentences.enumerate(idle.stream().map(LocalServer::id).toList())
                    + ", to show what clients notice.");
        }
        sampleClients.connect(idle);
    }

    private void round() throws InterruptedException {
        sampleClients.closeIfDue();
        List<ServerStatus> statuses = statuses();
        // In this order, the logs explain all that the replies show.
        for (ServerProcess process : processes) {
            printLog(process);
        }
        if (stopping) {
            return;
        }
        var rows = new ArrayList<ServerTable.Row>();
        for (int i = 0; i < statuses.size(); i++) {
            LocalServer server = processes.get(i).server();
            rows.add(new ServerTable.Row(Integer.toString(server.id()), server.address(), statuses.get(i)));
        }
        Optional<String> news = leaderNews.next(statuses);
        boolean explaining = oneByOneGoesOn();
        if (explaining) {
            explainElection(statuses);
        } else {
            news.ifPresent(this::explain);
            printHolds(statuses);
            if (!connectable
                    && statuses.stream().anyMatch(status -> status.state().ordersWrites())) {
                connectable = true;
                printHowToConnect();
            }
        }
        screen.showServers(
                rows,
                explaining || connectable
                        ? NextSteps.of(ensemble.servers(), statuses, hasKeyboard && connectable)
                        : List.of());
    }

    private void printHolds(List<ServerStatus> statuses) {
        for (int i = 0; i < statuses.size(); i++) {
            processes.get(i).askHolds(statuses.get(i)).ifPresent(this::explain);
        }
    }

    private void printLog(ServerProcess process) throws InterruptedException {
        int id = process.server().id();
        for (String line : process.log().newLines()) {
            LogFollower.electionMessage(line).ifPresent(sentence -> {
                leaderNews.onElectionLog(id, sentence);
                screen.print("server " + id + ": " + sentence);
            });
        }
        if (!process.hasJustDied()) {
            return;
        }
        TimeUnit.MILLISECONDS.sleep(EXIT_GRACE_MILLIS);
        if (!stopping) {
            process.markDied();
            screen.print("server " + id + ": ended by itself with exit code " + process.exitCode() + "; the end of "
                    + shown(process.server().log()) + ":");
            process.log().lastLines(LAST_LINES).forEach(line -> screen.print("    " + line));
        }
    }

    private List<ServerStatus> statuses() throws InterruptedException {
        return Concurrently.ask(processes, ServerProcess::askStatus);
    }

    private void explainElection(List<ServerStatus> statuses) {
        List<ServerStatus> started = statuses.subList(0, startedOneByOne);
        if (!tutorial.settled(started, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastStartNanos))) {
            return;
        }
        explain(tutorial.explain(started));
        if (startedOneByOne < processes.size()) {
            startNext();
        } else {
            startedOneByOne++;
        }
    }

    private void explain(String sentence) {
        screen.print("=> " + sentence);
    }

    private void printHowToConnect() {
        screen.print("");
        screen.print("Clients are served. Their connect string:");
        screen.print("    " + ensemble.connectString());
        screen.print("A shell, from another terminal:");
        screen.print("    " + System.getProperty("quorate.command", "quorate") + " shell --server "
                + ensemble.connectString());
    }

    /// Relative to the current directory if possible.
    private static Path shown(Path path) {
        Path here = Path.of("").toAbsolutePath();
        return path.startsWith(here) && !path.equals(here) ? here.relativize(path) : path;
    }

    private void stopAll() {
        synchronized (startLock) {
            stopping = true;
        }
        screen.end();
        List<ServerProcess> left =
                processes.stream().filter(ServerProcess::alive).toList();
        if (left.isEmpty()) {
            processes.forEach(ServerProcess::removePid);
            return;
        }
        screen.print("Stopping " + (left.size() == 1 ? "one server" : left.size() + " servers") + " ...");
        left.forEach(process -> process.stop(false));
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STOP_MILLIS);
        try {
            for (ServerProcess process : left) {
                if (!process.awaitEnd(TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()))) {
                    screen.print("server " + process.server().id() + ": does not end; killing it");
                    process.stop(true);
                    process.awaitEnd(STOP_MILLIS);
                }
            }
            screen.print("All servers have ended.");
        } catch (InterruptedException e) {
            left.forEach(process -> process.stop(true));
            Thread.currentThread().interrupt();
        }
        processes.forEach(ServerProcess::removePid);
    }
}
