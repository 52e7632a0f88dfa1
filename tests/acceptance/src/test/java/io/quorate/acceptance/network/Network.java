package io.quorate.acceptance.network;

import static java.util.stream.Collectors.toMap;

import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;

/// One host for each server, and a router between the hosts. Clients, name servers and a KDC run on the router.
///
/// The router forwards its loopback ports to the client ports, so {@link Member#address} is valid {@link #onRouter}.
public final class Network implements AutoCloseable {
    /// These are addresses of the router.
    public static final String FIRST_NAME_SERVER = "10.0.0.1";

    private static final String SECOND_NAME_SERVER = "10.0.0.2";
    public static final String KDC = "10.0.0.3";

    private static final String ON_HOST = """
            for file in hosts resolv.conf nsswitch.conf; do mount --bind "etc/$file" "/etc/$file"; done
            hostname host
            exec "$@"
            """;

    private final Namespace router;
    private final List<Namespace> hosts = new ArrayList<>();
    private final List<NameServer> nameServers = new ArrayList<>();

    public Network(Path directory) throws IOException {
        router = Namespace.create(directory);
    }

    /// Whether this process may create the namespaces.
    public static boolean isPermitted() {
        return Command.of("unshare", "--net", "--mount", "--uts", "true").run().exitCode() == 0;
    }

    public static String address(Member member) {
        return "10.0." + member.id() + ".2";
    }

    /// Gives each server its host. Call this once, before the servers start.
    public void connect(List<Member> members) throws IOException, ExecutionException, InterruptedException {
        String _ = router.run("""
                for address in %s %s %s; do ip address add $address dev lo; done
                echo 1 >/proc/sys/net/ipv4/ip_forward
                echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet
                nft 'add table clients
                  add chain clients ports { type nat hook output priority -100; }
                  add chain clients sources { type nat hook postrouting priority 100; }
                  add rule clients sources ct status dnat masquerade'
                """.formatted(FIRST_NAME_SERVER, SECOND_NAME_SERVER, KDC));
        firewall().install();
        for (Member member : members) {
            Namespace host = Namespace.create(member.directory());
            hosts.add(host);
            link(member, host);
            moveTo(member, host);
        }
        Map<String, String> addresses = members.stream().collect(toMap(Member::host, Network::address));
        for (String own : List.of(FIRST_NAME_SERVER, SECOND_NAME_SERVER)) {
            nameServers.add(router.call(() -> new NameServer(own, addresses)));
        }
    }

    private void link(Member member, Namespace host) {
        String gateway = "10.0." + member.id() + ".1";
        String _ = router.run(
                """
                ip link add host%1$d up type veth peer name eth0 netns %2$d
                ip address add %3$s/24 dev host%1$d
                nft add rule clients ports ip daddr 127.0.0.1 tcp dport %4$d dnat to %5$s
                """.formatted(member.id(), host.holder().pid(), gateway, member.clientPort(), address(member)));
        String _ = host.run("""
                ip address add %s/24 dev eth0
                ip link set eth0 up
                ip route add default via %s
                """.formatted(address(member), gateway));
    }

    /// The resolver has its default timeouts. A server needs DNS even for the name in its own `server.N` line.
    private static void moveTo(Member member, Namespace host) throws IOException {
        Path etc = Files.createDirectories(member.directory().resolve("etc"));
        Files.writeString(etc.resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 host\n");
        Files.writeString(etc.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files dns\n");
        Files.write(
                etc.resolve("resolv.conf"),
                List.of("nameserver " + FIRST_NAME_SERVER, "nameserver " + SECOND_NAME_SERVER));
        var launcher = new ArrayList<>(host.launcher());
        launcher.addAll(List.of("unshare", "--mount", "--uts", "sh", "-ec", ON_HOST, "sh"));
        member.launchThrough(launcher);
    }

    /// Runs a task that can reach the servers. So can the platform threads and the processes that the task starts.
    public <T> T onRouter(Callable<T> task) throws ExecutionException, InterruptedException {
        return router.call(task);
    }

    public Firewall firewall() {
        return new Firewall(router);
    }

    /// From now on, each lookup fails at once.
    public void failNameServers() {
        nameServers.forEach(NameServer::fail);
    }

    @Override
    public void close() {
        nameServers.forEach(NameServer::close);
        hosts.forEach(Namespace::close);
        router.close();
    }
}
