package io.quorate.migrate;

import io.quorate.doctor.checks.ClockCheck;
import io.quorate.doctor.findings.Findings;
import io.quorate.migrate.MigrationPlan.Planned;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import io.quorate.probe.ServerEntry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the machines of the servers: their clocks, whether they reach the ports of the other servers, and
/// whether the new server can run there. The plan contains the commands for that; the report lists checks without
/// a command.
record MachineCheck(MigrationPlan plan, Direction direction, EnsembleStatus ensemble, Findings findings) {
    private static final int CONNECT_MILLIS = 2_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// A script that prints the time, then `misses` for each unreachable port. It is passed in single quotes,
    /// so it must not contain any.
    private static final String PROBE_SCRIPT = "date +%s; command -v bash >/dev/null && command -v timeout >/dev/null"
            + " && for port in PORTS; do"
            + " timeout 3 bash -c \"exec 3<>/dev/tcp/$port\" 2>/dev/null || echo \"misses $port\"; done; true";

    void examine() throws IOException, InterruptedException {
        new CommandCheck(plan, direction, ensemble, findings).examine();
        if (!plan.isLocal()) {
            clocksAndPorts();
        }
    }

    private void clocksAndPorts() throws IOException, InterruptedException {
        Map<String, Duration> ahead = new TreeMap<>();
        List<String> unasked = new ArrayList<>();
        for (Planned server : plan.servers()) {
            String shell = plan.command(server, MigrationPlan.SHELL);
            if (shell == null) {
                unasked.add(server.name());
                continue;
            }
            Instant before = Instant.now();
            OperatorCommands.Output output =
                    OperatorCommands.ask(shell + " '" + PROBE_SCRIPT.replace("PORTS", portsFor(server)) + "'", TIMEOUT);
            List<String> lines = output.lines();
            // Shells may print a greeting first.
            Optional<String> time =
                    lines.stream().filter(line -> line.matches("\\d{1,12}")).findFirst();
            if (time.isEmpty()) {
                findings.warning(
                        server.name(),
                        "'" + shell + "' does not get there: it said '" + output.lastLine() + "'.",
                        "Correct the plan.");
                continue;
            }
            Instant there = Instant.ofEpochSecond(Long.parseLong(time.get()));
            // A time between the request and the reply is correct.
            Instant now = Instant.now();
            ahead.put(
                    server.name(),
                    there.isAfter(now)
                            ? Duration.between(now, there)
                            : there.isBefore(before) ? Duration.between(before, there) : Duration.ZERO);
            unreachablePorts(server, lines);
        }
        ClockCheck.evaluate(ahead, findings);
        if (!unasked.isEmpty()) {
            reachFromHere();
            findings.note(
                    "the plan",
                    "Nobody has looked whether clocks agree, and whether the servers reach one another, on the machines"
                            + " of " + String.join(", ", unasked) + ".",
                    "Add to the plan: " + MigrationPlan.SHELL + "=ssh {host}");
        }
    }

    private void unreachablePorts(Planned server, List<String> lines) {
        String missed = lines.stream()
                .filter(line -> line.startsWith("misses "))
                .map(line -> line.substring("misses ".length()).replace('/', ':'))
                .collect(Collectors.joining(", "));
        if (!missed.isEmpty()) {
            findings.warning(
                    server.name(),
                    "From its machine these ports of other servers cannot be reached: " + missed + ".",
                    "Look at the firewalls: it would not take part in elections, or not get in step.");
        }
    }

    /// Only plain names, as they come from other machines and go into a shell command.
    private String portsFor(Planned server) {
        return ports().filter(port -> port.server() != server.id())
                .map(port -> port.host() + "/" + port.number())
                .filter(port -> port.matches("[\\w.:-]+/\\d+"))
                .collect(Collectors.joining(" "));
    }

    private record Port(long server, String host, int number, String kind) {}

    /// Ports that should be open now. Only a leader's quorum port is.
    private Stream<Port> ports() {
        return ensemble.servers().stream()
                .flatMap(server -> server.members().stream()
                        .filter(member -> member.id() == server.id().orElse(-1))
                        .flatMap(member -> ports(server, member)));
    }

    private static Stream<Port> ports(RunningServer server, ServerEntry member) {
        String host = member.host().replaceAll("[\\[\\]]", "");
        Port election = new Port(member.id(), host, member.electionPort(), "election");
        Port quorum = new Port(member.id(), host, member.quorumPort(), "quorum");
        return server.is("leader") ? Stream.of(election, quorum) : Stream.of(election);
    }

    /// Tries to connect from this machine, if the plan has no command for the others.
    private void reachFromHere() {
        for (Port port : ports().toList()) {
            Probe.whyClosed(port.host(), port.number(), CONNECT_MILLIS)
                    .ifPresent(why -> findings.warning(
                            "server " + port.server(),
                            "Its " + port.kind() + " port " + port.host() + ":" + port.number()
                                    + " cannot be reached from this machine (" + why + ").",
                            "What counts is that the other servers reach it; look at their firewalls."));
        }
    }
}
