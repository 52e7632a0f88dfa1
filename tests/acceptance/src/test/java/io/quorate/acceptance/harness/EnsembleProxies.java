package io.quorate.acceptance.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.harness.Command;
import io.quorate.harness.TcpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// The proxies of an ensemble. Each server reaches each other server through two proxies, for the quorum port and the
/// election port. One more proxy stands in front of each client port.
public final class EnsembleProxies implements AutoCloseable {
    private static final String HOSTS_PROPERTY = "jdk.net.hosts.file";

    /// In the directory of each server, which is its working directory.
    private static final String HOSTS_FILE = "hosts";

    /// The connections that `from` opens to `to`.
    private record Route(Member from, Member to) {}

    private record Pair(TcpProxy quorum, TcpProxy election) {
        Stream<TcpProxy> both() {
            return Stream.of(quorum, election);
        }
    }

    private final Map<Route, Pair> routes = new ConcurrentHashMap<>();
    private final Map<Member, TcpProxy> toClients = new LinkedHashMap<>();

    private EnsembleProxies(List<Member> members) {
        members.forEach(member -> toClients.put(member, TcpProxy.to(member.clientPort())));
    }

    /// Each proxy has a port of its own, so each server has other `server.N` lines.
    static EnsembleProxies byPort(List<Member> members) {
        var proxies = new EnsembleProxies(members);
        proxies.connect((from, to) -> new Pair(
                TcpProxy.to(to.quorumPort()), TcpProxy.to(to.electionPort(), () -> proxies.rewriteAddress(from, to))));
        return proxies;
    }

    /// Each server has its own hosts file, in which the names of its peers resolve to the address of its proxies.
    /// These use the same ports as the peers.
    static EnsembleProxies byName(List<Member> members) {
        members.forEach(member -> writeHostsFile(member, members));
        var proxies = new EnsembleProxies(members);
        proxies.connect((from, to) -> new Pair(
                TcpProxy.at(addressOfProxies(from), to.quorumPort()),
                TcpProxy.at(addressOfProxies(from), to.electionPort())));
        return proxies;
    }

    private void connect(BiFunction<Member, Member, Pair> factory) {
        for (Member to : toClients.keySet()) {
            for (Member from : toClients.keySet()) {
                if (from != to) {
                    routes.put(new Route(from, to), factory.apply(from, to));
                }
            }
        }
    }

    private static String addressOfProxies(Member from) {
        return "127.0.1." + from.id();
    }

    private static void writeHostsFile(Member reader, List<Member> members) {
        try {
            String machine =
                    Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
            var lines = new ArrayList<>(List.of("127.0.0.1 localhost " + machine));
            for (Member member : members) {
                lines.add((member == reader ? "127.0.0.1" : addressOfProxies(reader)) + " " + member.host());
            }
            Files.write(Files.createDirectories(reader.directory()).resolve(HOSTS_FILE), lines);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the hosts file of " + reader, e);
        }
        reader.asProcess().setProperty(HOSTS_PROPERTY, HOSTS_FILE);
    }

    /// Lets a command resolve names as `member` does, in an ensemble from {@link
    /// Testbed#reconfigurableProxiedEnsemble}.
    public static Command beside(Member member, Command command) {
        return command.in(member.directory()).with("JAVA_TOOL_OPTIONS", "-D" + HOSTS_PROPERTY + "=" + HOSTS_FILE);
    }

    /// The first message of an election connection has the sender's own address, and a connection back to it would
    /// bypass the proxies. All test ports have five digits, so the message keeps its length.
    private TcpProxy.Interceptor rewriteAddress(Member from, Member to) {
        String own = "127.0.0.1:" + from.electionPort();
        String proxied = route(to, from).election().address();
        var first = new AtomicBoolean(true);
        return (direction, bytes) -> direction == TcpProxy.Direction.TO_TARGET && first.getAndSet(false)
                ? ISO_8859_1.encode(ISO_8859_1.decode(bytes).toString().replace(own, proxied))
                : bytes;
    }

    /// The `server.N` line of `member` in the configuration of `reader`.
    String line(Member reader, Member member) {
        Pair pair = routes.get(new Route(reader, member));
        return pair == null
                ? member.line()
                : member.line(pair.quorum().port(), pair.election().port());
    }

    /// The proxy in front of the client port of `member`.
    public TcpProxy toClients(Member member) {
        return Objects.requireNonNull(toClients.get(member));
    }

    /// The proxy through which `from` reaches the quorum port of `to`.
    public TcpProxy toQuorumPort(Member from, Member to) {
        return route(from, to).quorum();
    }

    /// See {@link TcpProxy#disableRetries}.
    public void disableRetries() {
        all().forEach(TcpProxy::disableRetries);
    }

    /// See {@link TcpProxy#hideRefusals}.
    public void hideRefusals() {
        all().forEach(TcpProxy::hideRefusals);
    }

    /// See {@link TcpProxy#dropNewConnections}.
    public void dropNewConnections(Member a, Member b) {
        between(a, b).forEach(TcpProxy::dropNewConnections);
    }

    /// Holds back everything that `from` sends to `to`, whichever of them opened the connection.
    public void stall(Member from, Member to) {
        route(from, to).both().forEach(proxy -> proxy.stall(TcpProxy.Direction.TO_TARGET));
        route(to, from).both().forEach(proxy -> proxy.stall(TcpProxy.Direction.TO_CLIENT));
    }

    /// Partitions the network between two groups of servers.
    public void partition(List<Member> one, List<Member> other) {
        one.forEach(a -> other.forEach(b -> between(a, b).forEach(TcpProxy::stall)));
    }

    /// Resets all connections between two servers, each in the middle of a message.
    public void resetMidMessage(Member a, Member b) {
        between(a, b).forEach(TcpProxy::resetMidMessage);
    }

    /// Adds latency between two servers.
    public void delay(Member a, Member b, Duration oneWay) {
        between(a, b).forEach(proxy -> proxy.delay(oneWay));
    }

    /// Limits the bandwidth of each connection between two servers.
    public void throttle(Member a, Member b, long bytesPerSecond) {
        between(a, b).forEach(proxy -> {
            proxy.useSmallBuffers();
            proxy.throttle(bytesPerSecond);
        });
    }

    /// Ends all faults, delays and limits.
    public void heal() {
        all().forEach(TcpProxy::heal);
    }

    private Pair route(Member from, Member to) {
        return Objects.requireNonNull(routes.get(new Route(from, to)));
    }

    private Stream<TcpProxy> between(Member a, Member b) {
        return Stream.concat(route(a, b).both(), route(b, a).both());
    }

    private Stream<TcpProxy> all() {
        return Stream.concat(
                toClients.values().stream(), routes.values().stream().flatMap(Pair::both));
    }

    @Override
    public void close() {
        all().forEach(TcpProxy::close);
    }
}
