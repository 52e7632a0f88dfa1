package io.quorate.acceptance.addresses;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Server addresses: IPv6, several addresses per server, and host names that resolve late or change.
final class AddressesTest extends OnTestbed {
    private static final String USUAL = "127.0.0.1";

    @Test
    void serversAndClientsUseIpv6() throws Exception {
        Ensemble ensemble = testbed.ensemble(List.of(QUORATE, APACHE, QUORATE), Map.of("clientPortAddress", "::"));
        for (Member member : ensemble.members()) {
            setAddresses(member, "[::1]:$2");
        }
        ensemble.start();
        write(ensemble, "[::1]", "/six");
        replaceLeader(ensemble);
        write(ensemble, "[::1]", "/seven");
    }

    /// The peers know two addresses of each server, but it listens only on the second.
    @Test
    void oneOfSeveralAddressesIsEnough() throws Exception {
        Ensemble ensemble = testbed.ensemble(List.of(QUORATE, APACHE, QUORATE), Map.of("multiAddress.enabled", "true"));
        for (Member member : ensemble.members()) {
            // ZooKeeper does not read this key from its file.
            member.setProperty("zookeeper.multiAddress.enabled", "true");
            setAddresses(member, "127.0.0.1:$2|127.0.0.2:$2");
            String own = "server." + member.id() + "=127.0.0.1:[0-9:]*[|]";
            String text = Files.readString(member.config());
            Files.writeString(member.config(), text.replaceFirst(own, "server." + member.id() + "="));
        }
        // ZooKeeper dials only the dead address, and servers that have a leader dial no absent member.
        Member apache = ensemble.member(2);
        apache.start();
        Eventually.holds(
                "ZooKeeper looks for a leader",
                () -> apache.logLines().stream().anyMatch(line -> line.contains("New election")));
        ensemble.allExcept(apache).forEach(Member::start);
        ensemble.awaitServing();
        for (int i = 0; i < 2; i++) {
            write(ensemble, USUAL, "/with-leader-" + i);
            replaceLeader(ensemble);
        }
    }

    /// Server 1 reaches nobody, and keeps looking for a leader.
    @Test
    void membersOnOneHostMayShareTheQuorumPort() throws Exception {
        Ensemble ensemble = testbed.ensemble(QUORATE);
        Member outsider = ensemble.member(1);
        int shared = Ports.reserve();
        for (Member member : ensemble.members()) {
            String text =
                    Files.readString(member.config()).replaceAll("(server\\.\\d=" + USUAL + "):\\d+", "$1:" + shared);
            // The others do not know the outsider's election port, and it does not know theirs.
            String unknown = member == outsider ? "[23]" : "1";
            Files.writeString(
                    member.config(),
                    Pattern.compile("(server\\." + unknown + "=[0-9.]+:\\d+):\\d+")
                            .matcher(text)
                            .replaceAll(_ -> "$1:" + Ports.reserve()));
        }
        outsider.start();
        Eventually.holds("it runs", () -> outsider.ask("ruok").equals("imok"));

        ensemble.allExcept(outsider).forEach(Member::start);

        ensemble.allExcept(outsider).forEach(Member::awaitServing);
    }

    /// The JDK reads its hosts file again whenever a cached name has expired.
    @Test
    @Tag("long")
    void hostNamesMayResolveLateAndChange() throws Exception {
        Ensemble ensemble = testbed.ensemble(QUORATE);
        for (Member member : ensemble.members()) {
            setAddresses(member, "h$1:$2");
        }
        Path names = testbed.directory().resolve("hosts");
        name(names, Map.of("h2", USUAL, "h3", USUAL));
        start(ensemble.member(2), names);
        start(ensemble.member(3), names);
        ensemble.awaitServing();

        // At first, server 1 cannot resolve its own name.
        start(ensemble.member(1), names);
        Eventually.holds(
                "server 1 logs that its name does not resolve",
                () -> ensemble.member(1).logLines().stream().anyMatch(line -> line.contains("the name is not known")));
        name(names, Map.of("h1", USUAL, "h2", USUAL, "h3", USUAL));
        ensemble.awaitServing();

        Map<String, String> places = new HashMap<>(Map.of("h1", USUAL, "h2", USUAL, "h3", USUAL));
        for (int id = 1; id <= 3; id++) {
            Member moving = ensemble.member(id);
            moving.stop();
            String _ = places.put("h" + id, "127.0.0." + (10 + id));
            name(names, places);
            start(moving, names);
            ensemble.awaitServing();
            assertThat(ensemble.running()).hasSize(3);
        }
        write(ensemble, USUAL, "/moved");
    }

    /// The address of a deleted pod can pass to a server of another ensemble.
    @Test
    @Tag("long")
    void theLastAddressOfADeletedNameIsNotDialedWithoutAnElection() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, Map.of("leaderTimeoutMillis", "8000"));
        Path names = testbed.directory().resolve("hosts");
        name(names, Map.of("h1", USUAL, "h2", USUAL, "h3", USUAL));
        for (Member member : ensemble.members()) {
            setAddresses(member, "h$1:$2");
            start(member, names);
        }
        ensemble.awaitServing();
        Member deleted = ensemble.followers().getFirst();
        deleted.stop();
        Files.writeString(names, Files.readString(names).replace(USUAL + " h" + deleted.id() + "\n", ""));
        for (Member member : ensemble.running()) {
            Eventually.passes(
                    "the name is gone, and the first election is long over",
                    () -> assertThat(member.logAfter(0)).contains("no longer resolves", "voter_missing has begun"));
        }

        try (var stranger = new ServerSocket(deleted.electionPort(), 1, InetAddress.ofLiteral(USUAL))) {
            // Longer than two rounds of pings.
            stranger.setSoTimeout(12_000);
            assertThatThrownBy(stranger::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    // ----

    /// Rewrites the `server.N` lines. In `addresses`, `$1` is the id and `$2` is `quorum port:election port`.
    private static void setAddresses(Member reader, String addresses) throws IOException {
        String text = Files.readString(reader.config());
        Files.writeString(
                reader.config(), text.replaceAll("server\\.(\\d)=" + USUAL + ":(.*)", "server.$1=" + addresses));
    }

    private static void replaceLeader(Ensemble ensemble) {
        Fault.STOP.hit(ensemble.leader(), ensemble, ensemble::awaitServing);
        ensemble.awaitServing();
    }

    private static void name(Path file, Map<String, String> places) throws IOException {
        Path written = file.resolveSibling("hosts.new");
        Path _ = Files.writeString(
                written,
                places.entrySet().stream()
                        .map(place -> place.getValue() + " " + place.getKey() + "\n")
                        .collect(Collectors.joining("", USUAL + " localhost\n", "")));
        Path _ = Files.move(written, file, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    }

    private static void start(Member member, Path names) {
        member.startWith("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + names);
    }

    private static void write(Ensemble ensemble, String host, String path) throws Exception {
        for (Member member : ensemble.running()) {
            try (StockClient client = StockClient.connect(host + ":" + member.clientPort(), 30_000)) {
                client.create(path + "-" + member.id());
            }
        }
    }
}
