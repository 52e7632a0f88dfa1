package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The servers of one candidate, each a process: one alone, or several that agree.
public final class Ensemble {
    private static final int START_ATTEMPTS = 3;
    private static final String HOST = "127.0.0.1";
    private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /// Time for the servers to load what they have and to agree on a leader, on a machine that has more to do.
    private static final Duration SERVING_WITHIN = Duration.ofMinutes(2);

    private static final Duration RESTING_WITHIN = Duration.ofMinutes(2);

    /// Who writes nothing for so long and needs less than a tenth of a processor is at rest.
    private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Candidate candidate;
    private final Stage stage;
    private final Children children;
    private final List<Server> servers;

    /// Null if the servers are not far apart.
    private final @Nullable FarNetwork network;

    private record Role(Server server, Srvr srvr) {
        boolean leads() {
            return srvr.mode().equals("leader") || srvr.mode().equals("standalone");
        }
    }

    private Ensemble(
            Candidate candidate, Stage stage, Children children, List<Server> servers, @Nullable FarNetwork network) {
        this.candidate = candidate;
        this.stage = stage;
        this.children = children;
        this.servers = List.copyOf(servers);
        this.network = network;
    }

    /// Starts the processes and waits until they serve. Somebody else may take a port between our look at it and a
    /// server's; so this is tried again with others.
    ///
    /// @throws EnsembleFailure if it does not succeed at last
    public static Ensemble start(Candidate candidate, Stage stage, Children children)
            throws IOException, EnsembleFailure {
        for (int attempt = 1; ; attempt++) {
            Ensemble ensemble = prepare(candidate, stage, children);
            ensemble.launch();
            try {
                ensemble.roles();
                return ensemble;
            } catch (EnsembleFailure e) {
                ensemble.discard();
                if (attempt == START_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /// Writes the configuration of new servers; no process runs yet.
    public static Ensemble prepare(Candidate candidate, Stage stage, Children children) throws IOException {
        Path directory = children.newDirectory(candidate.name());
        int portsOfServer = stage.isFarApart() ? 1 : 3;
        List<Integer> ports = children.ports().free(portsOfServer * stage.servers());
        // Servers that are far apart have addresses of their own, and the same ports.
        List<Integer> common = stage.isFarApart() ? children.ports().free(2) : List.of();
        FarNetwork network = stage.isFarApart() ? FarNetwork.between(stage.servers(), stage.distance(), common) : null;
        var lines = new ArrayList<String>();
        for (int id = 1; id <= stage.servers() && stage.servers() > 1; id++) {
            int first = portsOfServer * (id - 1);
            List<Integer> own = network == null ? ports.subList(first + 1, first + 3) : common;
            lines.add("server." + id + "=" + (network == null ? HOST : FarNetwork.host(id)) + ":" + own.getFirst() + ":"
                    + own.getLast() + (id > stage.servers() - stage.observers() ? ":observer" : ""));
        }
        if (!stage.snapshots()) {
            lines.add("snapCount=1000000000");
        }
        var servers = new ArrayList<Server>();
        for (int id = 1; id <= stage.servers(); id++) {
            int clientPort = ports.get(portsOfServer * (id - 1));
            var address = new InetSocketAddress(InetAddress.ofLiteral(HOST), clientPort);
            var files = new ServerFiles(id, directory.resolve("server-" + id));
            OwnSettings own = OwnSettings.of(candidate.settings(), address, children.ports(), files.directory());
            files.write(
                    clientPort,
                    Stream.concat(lines.stream(), own.lines().stream()).toList());
            if (network != null) {
                Files.writeString(files.hosts(), network.hosts(id));
            }
            servers.add(new Server(files, address, own.clients()));
        }
        return new Ensemble(candidate, stage, children, servers, network);
    }

    /// Starts a process for each server that has none, on what is in its directory. Does not wait.
    public void launch() throws IOException {
        for (Server server : servers) {
            if (!server.runs()) {
                server.start(candidate, stage.heapMegabytes(), children);
            }
        }
    }

    /// Kills all processes and waits until they are gone. What they wrote stays.
    public void end() {
        servers.forEach(Server::kill);
        servers.forEach(server -> server.awaitEnd(children));
    }

    /// The same for good, with all that they wrote.
    public void discard() {
        end();
        servers.forEach(server -> children.discard(server.files().directory()));
        if (network != null) {
            network.close();
        }
    }

    /// Kills one server and does not wait.
    ///
    /// @return where the others take clients
    public List<Endpoint> kill(Endpoint victim) {
        servers.stream().filter(server -> server.clients().equals(victim)).forEach(Server::kill);
        return servers.stream().filter(Server::runs).map(Server::clients).toList();
    }

    /// What the others have sent so far to the server that takes clients at `server`. Only known if they are far apart.
    public long bytesTo(Endpoint server) {
        FarNetwork between = network;
        return between == null
                ? 0
                : servers.stream()
                        .filter(one -> one.clients().equals(server))
                        .mapToLong(one -> between.bytesTo(one.files().id()))
                        .sum();
    }

    /// What the servers call their version. Waits until they serve.
    public String version() throws EnsembleFailure {
        return roles().getFirst().srvr().version();
    }

    /// Where clients connect, that of the leader last; waits until all serve. The order among the followers is that of
    /// their ids.
    public List<Endpoint> followersFirst() throws EnsembleFailure {
        return roles().stream()
                .sorted(Comparator.comparing(Role::leads))
                .map(role -> role.server().clients())
                .toList();
    }

    /// Where the leader takes clients, or the only server. Waits until all serve.
    public Endpoint leader() throws EnsembleFailure {
        return followersFirst().getLast();
    }

    /// Where clients connect, whether somebody listens there or not.
    public List<Endpoint> addresses() {
        return servers.stream().map(Server::clients).toList();
    }

    /// Where the first server that is a `follower` or an `observer` takes clients. Waits until all serve.
    public Endpoint first(String mode) throws EnsembleFailure {
        return roles().stream()
                .filter(role -> role.srvr().mode().equals(mode))
                .map(role -> role.server().clients())
                .findFirst()
                .orElseThrow(() -> new EnsembleFailure(candidate.name() + " has no " + mode));
    }

    private List<Role> roles() throws EnsembleFailure {
        long begin = System.nanoTime();
        while (true) {
            List<Role> roles = look();
            boolean oneLeads = roles.stream().filter(Role::leads).count() == 1;
            if (roles.size() == servers.size() && oneLeads) {
                return roles;
            }
            if (System.nanoTime() - begin > SERVING_WITHIN.toNanos()) {
                throw new EnsembleFailure(candidate.name() + " does not serve after " + SERVING_WITHIN.toSeconds()
                        + " s: " + roles.size() + " of " + servers.size() + " servers do." + logs());
            }
            LockSupport.parkNanos(LOOK_AGAIN_NANOS);
        }
    }

    private List<Role> look() throws EnsembleFailure {
        var roles = new ArrayList<Role>();
        for (Server server : servers) {
            if (!server.process().isAlive()) {
                throw new EnsembleFailure(
                        candidate.name() + "'s server " + server.files().id() + " has ended. Its last lines:\n"
                                + server.files().lastLines());
            }
            Optional<Srvr> srvr = Srvr.ask(server.address());
            srvr.ifPresent(answer -> roles.add(new Role(server, answer)));
        }
        return roles;
    }

    /// The last lines of all servers' logs, for telling what went wrong; nothing if the run is being ended from
    /// outside.
    public String logs() {
        if (children.closed()) {
            return "";
        }
        var text = new StringBuilder();
        for (Server server : servers) {
            text.append("\n--- ")
                    .append(candidate.name())
                    .append(", server ")
                    .append(server.files().id());
            text.append(", last lines:\n").append(server.files().lastLines());
        }
        return text.toString();
    }

    /// Waits until servers and disks do nothing more, two minutes at most: a snapshot of a large tree and the JVM's
    /// compiler take much longer than the last answer.
    public void awaitRest() throws IOException, EnsembleFailure {
        long end = System.nanoTime() + RESTING_WITHIN.toNanos();
        boolean rests = false;
        while (!rests && System.nanoTime() < end) {
            long written = writtenBytes();
            long cpuNanos = cpuNanos();
            LockSupport.parkNanos(REST_NANOS);
            rests = writtenBytes() == written && cpuNanos() - cpuNanos <= REST_NANOS / 10;
        }
        Disk.sync();
    }

    private long writtenBytes() throws IOException {
        long written = 0;
        for (Server server : servers) {
            written += Disk.writtenBytes(server.process());
        }
        return written;
    }

    /// What the processes have used so far.
    ///
    /// @throws EnsembleFailure if a process has ended, or the system does not tell
    public Usage usage() throws IOException, EnsembleFailure {
        long allocated = 0;
        for (Server server : servers) {
            allocated += server.inside().allocatedBytes();
        }
        return new Usage(cpuNanos(), allocated, writtenBytes(), Disk.flushes());
    }

    /// User and system time of the processes so far, without a look inside.
    public long cpuNanos() throws EnsembleFailure {
        return CpuTime.sum(servers.stream().map(Server::process).toList()).toNanos();
    }

    /// What is reachable on all heaps, after a full collection of each.
    public long liveBytes() throws IOException, EnsembleFailure {
        long live = 0;
        for (Server server : servers) {
            live += server.inside().liveBytes();
        }
        return live;
    }

    /// The memory of the machine that the processes occupy, summed: what they share counts for each.
    public long residentBytes() throws IOException {
        long resident = 0;
        for (Server server : servers) {
            resident += Memory.residentBytes(server.process());
        }
        return resident;
    }

    /// The same, but what processes share counts once: each has its part of it.
    public long proportionalBytes() throws IOException {
        long proportional = 0;
        for (Server server : servers) {
            proportional += Memory.proportionalBytes(server.process());
        }
        return proportional;
    }
}
