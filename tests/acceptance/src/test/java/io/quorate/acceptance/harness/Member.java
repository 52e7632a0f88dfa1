package io.quorate.acceptance.harness;

import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import io.quorate.harness.Mode;
import io.quorate.harness.Ports;
import io.quorate.harness.ServerFiles;
import io.quorate.harness.Srvr;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One server of an ensemble, with a directory for `zoo.cfg`, `data` and `server.log`. It can be restarted on the same
/// files, also as another flavor.
///
/// The server is embedded in the test's JVM unless the test needs a process ({@link #asProcess}). All servers are
/// processes with `-Dacceptance.processes=true`, with `-Dacceptance.java=HOME`, and in the long profile unless
/// `-Dacceptance.processes=false` is given.
public final class Member {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final int LAST_LINES = 80;
    private static final String STATE_CHANGED = "Peer state changed: ";

    private static final boolean ALL_FORKED =
            Boolean.parseBoolean(System.getProperty("acceptance.processes", System.getProperty("tests.long", "false")))
                    || System.getProperty("acceptance.java") != null;

    /// The interval of the leader's check for empty containers. ZooKeeper reads it only as a system property.
    private static final String CONTAINER_CHECK_INTERVAL = "znode.container.checkIntervalMs";

    private final ServerFiles files;
    private final Flavor flavor;
    private final String host;
    private final int clientPort = Ports.reserve();
    private final int quorumPort = Ports.reserve();
    private final int electionPort = Ports.reserve();
    private final int adminPort = Ports.reserve();
    private final List<String> configuration = new ArrayList<>();
    private @Nullable String containerCheckInterval;
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, String> properties = new HashMap<>();
    private List<String> launcher = List.of();
    private Path dataDirectory;
    private @Nullable RunningServer server;
    private @Nullable HangingDisk disk;
    private @Nullable Path release;
    private boolean forked = ALL_FORKED;
    private boolean changedFlavor;
    private volatile Flavor lastStarted;

    /// @param host the address at which its peers reach it
    Member(int id, Path directory, Flavor flavor, String host) {
        this.files = new ServerFiles(id, directory);
        this.host = host;
        this.flavor = flavor;
        this.lastStarted = flavor;
        this.dataDirectory = directory.resolve("data");
    }

    /// Writes `zoo.cfg` and `myid` before the first start.
    ///
    /// @param servers the `server.N` lines; empty for a standalone server
    void configure(List<String> servers, Map<String, String> settings) throws IOException {
        containerCheckInterval = settings.get(CONTAINER_CHECK_INTERVAL);
        new TreeMap<>(settings).forEach((key, value) -> configuration.add(key + "=" + value));
        configuration.add("clientPort=" + clientPort);
        if ("true".equals(settings.get("admin.enableServer"))) {
            configuration.add("admin.serverPort=" + adminPort);
        }
        configuration.addAll(servers);
        setDirectories(dataDirectory, dataDirectory);
    }

    /// Sets `dataDir` and `dataLogDir` for the next start. Existing files are not moved.
    ///
    /// @param data for snapshots and epochs
    /// @param log for the txn log
    public void setDirectories(Path data, Path log) throws IOException {
        dataDirectory = data;
        var lines = new ArrayList<>(configuration);
        if (!log.equals(data)) {
            lines.add("dataLogDir=" + log);
        }
        files.write(data, lines);
    }

    /// Its `server.N` line.
    public String line() {
        return line(quorumPort, electionPort);
    }

    /// Its `server.N` line with the ports of proxies.
    String line(int atQuorumPort, int atElectionPort) {
        return ServerFiles.serverLine(id(), host, atQuorumPort, atElectionPort);
    }

    /// Its `server.N` line for `reconfig`.
    ///
    /// @param role `participant` or `observer`
    public String specification(String role) {
        return line() + ":" + role + ";" + address();
    }

    public int id() {
        return files.id();
    }

    public Flavor flavor() {
        return flavor;
    }

    /// Whether the server has ever been started as another flavor.
    public boolean hasChangedFlavor() {
        return changedFlavor;
    }

    public int clientPort() {
        return clientPort;
    }

    public String host() {
        return host;
    }

    int quorumPort() {
        return quorumPort;
    }

    public int electionPort() {
        return electionPort;
    }

    public String address() {
        return "127.0.0.1:" + clientPort;
    }

    public Path directory() {
        return files.directory();
    }

    public Path config() {
        return files.config();
    }

    public Path dataDirectory() {
        return dataDirectory;
    }

    public DataFiles data() {
        return new DataFiles(dataDirectory);
    }

    /// The directory of txn logs, snapshots and epoch files.
    public Path versionTwo() {
        return data().versionTwo();
    }

    public Path log() {
        return files.log();
    }

    /// Adds a line to `zoo.cfg` for the next start.
    public void configure(String line) throws IOException {
        configuration.add(line);
        setDirectories(dataDirectory, dataDirectory);
    }

    /// Runs the server as a process from its next start on. Needed for signals, real crashes and the scripts.
    public Member asProcess() {
        forked = true;
        return this;
    }

    /// Undoes {@link #asProcess}.
    public void embed() {
        forked = ALL_FORKED;
    }

    /// Sets a system property of the server from its next start on. A property that the JDK itself reads needs {@link
    /// #asProcess}, too.
    public void setProperty(String name, String value) {
        properties.put(name, value);
    }

    /// Sets an environment variable from the next start on, and so runs the server as a process.
    public void setEnvironment(String variable, String value) {
        environment.put(variable, value);
    }

    /// Runs the server as a process of this program, from the next start on; see {@link Command#through}.
    public void launchThrough(List<String> launcher) {
        this.launcher = List.copyOf(launcher);
        forked = true;
    }

    void attach(HangingDisk disk) {
        this.disk = disk;
    }

    public HangingDisk disk() {
        return Objects.requireNonNull(disk, "create a HangingDisk for the server before its start");
    }

    /// Replaces this build with the release of Quorate that is unpacked in `home`, from the next start on.
    public void useRelease(Path home) {
        release = home;
    }

    public void start() {
        start(flavor);
    }

    public void start(Flavor flavor) {
        requireStopped();
        changedFlavor |= flavor != this.flavor;
        if (release != null && flavor == Flavor.QUORATE) {
            startFrom(release);
        } else if (forked || !environment.isEmpty() || !flavor.canBeEmbedded()) {
            fork(flavor, flavor.command(config()));
        } else {
            lastStarted = flavor;
            server = new EmbeddedServer(flavor, config(), log(), propertiesFor(flavor));
        }
    }

    /// Starts a process of the release of Quorate that is unpacked in `home`.
    public void startFrom(Path home) {
        requireStopped();
        fork(Flavor.QUORATE, Flavor.ofQuorate(home, config()));
    }

    /// Starts a process with one more environment variable.
    public void startWith(String variable, String value) {
        requireStopped();
        fork(flavor, flavor.command(config()).with(variable, value));
    }

    /// Starts a process that cannot write longer files, as if its disk were full. The limit includes `server.log`.
    public void startWithFileSizeLimit(int kib) {
        requireStopped();
        fork(flavor, flavor.command(config()).withLimits("ulimit -f " + kib));
    }

    private void requireStopped() {
        if (alive()) {
            throw new IllegalStateException(this + " is running");
        }
    }

    private Map<String, String> propertiesFor(Flavor flavor) {
        var all = new HashMap<>(properties);
        if (containerCheckInterval != null && flavor != Flavor.QUORATE) {
            all.put(CONTAINER_CHECK_INTERVAL, containerCheckInterval);
        }
        return all;
    }

    private void fork(Flavor flavor, Command command) {
        lastStarted = flavor;
        var variables = new HashMap<>(environment);
        propertiesFor(flavor)
                .forEach((name, value) ->
                        variables.merge("JAVA_TOOL_OPTIONS", "-D" + name + "=" + value, (a, b) -> a + " " + b));
        variables.forEach(command::with);
        try {
            server = new RunningServer.Forked(
                    command.through(launcher).in(directory()).startWithLog(log()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + this, e);
        }
    }

    public boolean alive() {
        return server != null && server.alive();
    }

    /// Shuts the server down (SIGTERM) and waits for its exit.
    public void stop() {
        if (server != null) {
            server.terminate();
            awaitExit(server);
        }
    }

    /// Kills a process (SIGKILL) and waits for its exit. An embedded server is shut down instead, so a test of crash
    /// recovery needs {@link #asProcess}.
    public void kill() {
        if (server != null) {
            server.kill();
            awaitExit(server);
        }
    }

    /// Suspends the process (SIGSTOP). Its connections stay open, and the kernel still accepts data for it.
    public void freeze() {
        long pid = process().pid();
        Command.signal("STOP", pid);
        // The signal takes effect when its thread is scheduled. Until then, the other threads keep running.
        Eventually.holds(
                this + " is suspended",
                () -> Command.of("ps", "-o", "stat=", "-p", Long.toString(pid))
                        .run()
                        .succeeded()
                        .strip()
                        .startsWith("T"));
    }

    public void thaw() {
        Command.signal("CONT", process().pid());
    }

    public ProcessHandle process() {
        if (!(server instanceof RunningServer.Forked(Process process)) || !process.isAlive()) {
            throw new IllegalStateException(this + " is not a running process; call asProcess() before its start");
        }
        return process.toHandle();
    }

    /// Kills without waiting, so that several servers die at the same time; {@link #kill} must follow.
    void killWithoutWaiting() {
        if (server != null) {
            server.kill();
        }
    }

    private void awaitExit(RunningServer ending) {
        try {
            if (!ending.awaitExit(STOP_TIMEOUT)) {
                ending.kill();
                throw new AssertionError(
                        this + " did not stop within " + STOP_TIMEOUT.toSeconds() + " s\n" + lastLines());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for " + this + " to stop", e);
        }
    }

    /// Only valid after the server has exited.
    public int exitCode() {
        if (server == null) {
            throw new IllegalStateException(this + " was never started");
        }
        return server.exitCode();
    }

    /// The lines of `server.log`, from all starts so far.
    public List<String> logLines() throws IOException {
        return files.logLines();
    }

    /// The text of `server.log` without its first lines.
    public String logAfter(int lines) throws IOException {
        return logLines().stream().skip(lines).collect(Collectors.joining("\n"));
    }

    public String ask(String word) throws IOException {
        return FourLetterWord.ask(clientPort, word);
    }

    /// One value of `mntr`.
    public long metric(String name) throws IOException {
        return ask("mntr")
                .lines()
                .filter(line -> line.startsWith(name + "\t"))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(this + " does not report " + name));
    }

    /// The port of the HTTP admin server, if that is enabled.
    public int adminPort() {
        return adminPort;
    }

    /// A request as an operator. Quorate takes the token; ZooKeeper and earlier releases take any login while `/` is
    /// open.
    public HttpRequest.Builder asOperator(String path) throws IOException {
        Path token = dataDirectory.resolve("admin.token");
        HttpRequest.Builder request = Http.request(adminPort, path).header("Authorization", "digest operator:secret");
        return Files.exists(token)
                ? request.header(
                        "Cookie", "quorate-token=" + Files.readString(token).strip())
                : request;
    }

    /// Fetches a page from the HTTP admin server.
    public String page(String path) throws IOException {
        return Http.page(adminPort, path);
    }

    /// Blocks until the HTTP admin server responds, which can be shortly after clients are served.
    public void awaitAdminServer() {
        Eventually.holds(
                this + " answers HTTP requests", () -> !page("/commands/ruok").isEmpty());
    }

    /// Recent tree digests by zxid. Quorate reports them by a four-letter word, ZooKeeper by its admin server.
    public Map<Long, Long> digests() throws IOException {
        String response = flavor == Flavor.QUORATE ? ask("hash") : page("/commands/hash");
        Pattern one = flavor == Flavor.QUORATE
                ? Pattern.compile("(?m)^(\\p{XDigit}+): (-?\\d+)$")
                : Pattern.compile("\"zxid\" : (\\d+),\\s+\"digest\" : (-?\\d+),");
        int radix = flavor == Flavor.QUORATE ? 16 : 10;
        return one.matcher(response)
                .results()
                .collect(Collectors.toMap(
                        match -> Long.parseLong(match.group(1), radix), match -> Long.parseLong(match.group(2))));
    }

    /// Empty if the server is down or not serving.
    public Optional<Mode> mode() {
        return alive() ? Srvr.ask(clientPort).map(Srvr::mode) : Optional.empty();
    }

    public boolean is(Mode mode) {
        return mode().equals(Optional.of(mode));
    }

    /// ZooKeeper's leader answers the `sync` of its own clients at once, even if a follower has applied more txns.
    public boolean mayAnswerSyncEarly() {
        return lastStarted != Flavor.QUORATE && is(Mode.LEADER);
    }

    public void awaitMode(Mode mode) {
        Eventually.holds(this + " is " + mode, () -> is(mode));
    }

    /// Blocks until the server serves clients.
    public Mode awaitServing() {
        Optional<Mode> mode = awaitServingOrExit();
        if (mode.isEmpty()) {
            throw new AssertionError(this + " exited with code " + exitCode() + "\n" + lastLines());
        }
        return mode.get();
    }

    /// Blocks until the server serves clients or exits. Returns empty if it has exited.
    public Optional<Mode> awaitServingOrExit() {
        return Eventually.yields(this + " serves", () -> {
            Optional<Mode> mode = mode();
            return mode.isPresent() || !alive() ? Optional.of(mode) : Optional.empty();
        });
    }

    /// Blocks until the server exits by itself, and returns the exit code.
    public int awaitExit() {
        Eventually.holds(this + " exits", () -> !alive());
        return exitCode();
    }

    /// The role and phase that the server has logged last, for failure messages. ZooKeeper logs the same line.
    String lastState() throws IOException {
        if (!alive()) {
            return "down";
        }
        return logLines().reversed().stream()
                .filter(line -> line.contains(STATE_CHANGED))
                .map(line -> line.substring(line.indexOf(STATE_CHANGED) + STATE_CHANGED.length()))
                .findFirst()
                .orElse("running");
    }

    /// The end of `server.log`, for failure messages.
    public String lastLines() {
        return files.lastLines(LAST_LINES);
    }

    @Override
    public String toString() {
        return "server " + id() + " (" + flavor + ", " + address() + ", " + directory() + ")";
    }

    /// A file of Linux, such as `comm`, for each thread of the process.
    public List<String> readForEachThread(String file) throws IOException {
        List<String> contents = new ArrayList<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + process().pid() + "/task"))) {
            for (Path task : tasks.toList()) {
                try {
                    contents.add(Files.readString(task.resolve(file)));
                } catch (IOException _) {
                    // The thread has ended.
                }
            }
        }
        return contents;
    }
}
