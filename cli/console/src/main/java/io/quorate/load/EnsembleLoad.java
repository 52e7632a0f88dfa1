package io.quorate.load;

import io.quorate.admin.Fields;
import io.quorate.admin.LoadReport;
import io.quorate.admin.LoadReport.Member;
import io.quorate.client.ServerAddress;
import io.quorate.load.ServerLoad.State;
import io.quorate.metrics.ClientLoad;
import io.quorate.probe.Concurrently;
import io.quorate.probe.Hosts;
import io.quorate.replica.fairness.ClientNames;
import io.quorate.replica.fairness.ClientRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The clients and rules of all servers together.
public record EnsembleLoad(List<ServerLoad> servers) {
    /// Asks one server.
    public interface Query {
        /// @param tls whether the address is that of a TLS port
        ServerLoad ask(ServerAddress address, boolean tls);
    }

    /// Asks the members that are missing from `known`, and blocks until they have replied or timed out.
    ///
    /// @param tls whether `known` has the addresses of TLS ports
    public static EnsembleLoad complete(List<ServerLoad> known, boolean tls, Query query) throws InterruptedException {
        Map<Long, ServerLoad> byId = new TreeMap<>();
        List<ServerLoad> nameless = new ArrayList<>();
        for (ServerLoad server : known) {
            if (server.id() == null) {
                nameless.add(server);
            } else {
                byId.putIfAbsent(server.id(), server);
            }
        }
        List<Member> missing = new EnsembleLoad(known)
                .reports()
                .limit(1)
                .flatMap(report -> report.members().stream())
                .filter(member -> !byId.containsKey(member.id()))
                .toList();
        int usualPort = byId.values().stream()
                .flatMap(server -> Stream.ofNullable(server.address()))
                .mapToInt(ServerAddress::port)
                .findFirst()
                .orElse(0);
        List<ServerLoad> all = new ArrayList<>(byId.values());
        Query once = (address, secure) -> known.stream()
                .filter(server -> server.isAt(address))
                .findFirst()
                .orElseGet(() -> query.ask(address, secure));
        all.addAll(Concurrently.ask(missing, member -> ask(member, usualPort, tls, once)));
        nameless.removeIf(one -> all.stream().anyMatch(other -> other.isAt(one.address())));
        // A server that does not report does not tell its id either. It must not be listed twice.
        if (all.stream().filter(server -> server.state() == State.NO_ADDRESS).count() <= nameless.size()) {
            all.removeIf(server -> server.state() == State.NO_ADDRESS);
        }
        all.sort(Comparator.comparingLong(server -> Objects.requireNonNull(server.id())));
        all.addAll(nameless);
        return new EnsembleLoad(all);
    }

    /// @param usualPort many configurations name no client ports, and have the same one on all machines; 0 if unknown
    private static ServerLoad ask(Member member, int usualPort, boolean prefersTls, Query query) {
        boolean tls = !member.secureClientAddress().isEmpty()
                && (prefersTls || member.clientAddress().isEmpty());
        String text = tls ? member.secureClientAddress() : member.clientAddress();
        ServerLoad unknown = new ServerLoad(member.id(), null, State.NO_ADDRESS, null);
        // The line often has the plain port only, and `secureClientPort` the other.
        boolean guesses = text.isEmpty() || (prefersTls && !tls && usualPort != 0);
        if (guesses && usualPort == 0) {
            return unknown;
        }
        ServerAddress address = guesses ? new ServerAddress(member.host(), usualPort) : ServerAddress.parse(text);
        ServerLoad found = query.ask(
                Hosts.isWildcard(address.host()) ? new ServerAddress(member.host(), address.port()) : address,
                guesses ? prefersTls : tls);
        return found.id() == null || found.id() == member.id()
                ? new ServerLoad(member.id(), found.address(), found.state(), found.report())
                : unknown;
    }

    public Stream<LoadReport> reports() {
        return servers.stream().flatMap(server -> Stream.ofNullable(server.report()));
    }

    /// The most expensive first, and the sum of the rest last.
    public List<ClientLoad> clients() {
        return LoadReport.sums(reports().flatMap(report -> report.clients().stream()), ClientLoad::client);
    }

    /// The ids of the servers that list this client.
    public List<Long> serversOf(String client) {
        return reports()
                .filter(report ->
                        report.clients().stream().anyMatch(load -> load.client().equals(client)))
                .map(LoadReport::serverId)
                .toList();
    }

    /// With the sums of their counts, the oldest first.
    public Map<ClientRule, Long> rules() {
        // Each server lists all rules, but some servers hide the logins in them.
        Map<ClientRule, ClientRule> named = new HashMap<>();
        reports()
                .flatMap(report -> report.rules().keySet().stream())
                .filter(rule -> !ClientNames.isHidden(rule.client()))
                .forEach(rule -> named.put(LoadReport.withoutLogin(rule), rule));
        Map<ClientRule, Long> rules = new LinkedHashMap<>();
        reports()
                .flatMap(report -> report.rules().entrySet().stream())
                .sorted(Comparator.comparingLong(rule -> rule.getKey().sinceMillis()))
                .forEachOrdered(rule ->
                        rules.merge(named.getOrDefault(rule.getKey(), rule.getKey()), rule.getValue(), Long::sum));
        return rules;
    }

    public Fields fields() {
        List<Fields> clients = clients().stream()
                .map(load -> LoadReport.fields(load).with("servers", serversOf(load.client())))
                .toList();
        List<Fields> rules = new ArrayList<>();
        rules().forEach((rule, count) -> rules.add(LoadReport.fields(rule).with("count", count)));
        return new Fields()
                .with("clients", clients)
                .with("rules", rules)
                .with("servers", servers.stream().map(ServerLoad::fields).toList());
    }
}
