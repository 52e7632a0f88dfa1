package io.quorate.ensemble;

import io.quorate.client.ServerAddress;
import io.quorate.command.CommandException;
import io.quorate.command.Sentences;
import io.quorate.command.ServerOption;
import io.quorate.conditions.DedicatedLeader;
import io.quorate.conditions.ObservedState;
import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.EnsembleTarget;
import io.quorate.model.ServerId;
import io.quorate.probe.Concurrently;
import io.quorate.probe.Hosts;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The servers of an ensemble, found from the addresses of some. Unlike an {@link EnsembleSurvey}, this normally
/// opens no session, so it writes nothing, needs no login, and works without a leader.
///
/// @param servers the named ones first
/// @param config null if the members are unknown
public record Discovery(List<FoundServer> servers, @Nullable EnsembleConfig config) {
    /// Blocks until all servers have replied or timed out.
    public static Discovery of(EnsembleTarget target) throws InterruptedException {
        return of(target, false);
    }

    /// @param needsIds whether a session with each server is worth its id
    public static Discovery of(EnsembleTarget target, boolean needsIds) throws InterruptedException {
        Probe probe = target.client().probe();
        List<FoundServer> servers =
                new ArrayList<>(Concurrently.ask(target.addresses(), address -> FoundServer.ask(address, true, probe)));
        ServerConfig local = target.configured()
                .filter(ConfiguredServer::isEnsemble)
                .map(ConfiguredServer::config)
                .orElse(null);
        if (local != null
                && target.servers() == null
                && servers.getFirst().id() == null
                && servers.getFirst().state() != ObservedState.STANDALONE) {
            servers.set(0, servers.getFirst().withId(local.membership().self()));
        }
        if (needsIds || (local == null && servers.size() == 1)) {
            askInSessions(servers, target);
        }
        EnsembleConfig config = newestConfig(
                servers,
                local == null ? null : local.membership().configurations().current());
        if (config != null && servers.getFirst().state() != ObservedState.STANDALONE) {
            addMembers(servers, config, target, probe);
            config = newestConfig(servers, config);
        }
        long voters = config == null ? 0 : config.voters();
        List<RunningServer> replies = DedicatedLeader.identify(
                servers.stream().map(FoundServer::server).toList(), probe, follower -> voters);
        return new Discovery(
                IntStream.range(0, servers.size())
                        .mapToObj(i -> servers.get(i).withReplies(replies.get(i)))
                        .toList(),
                config);
    }

    private static void askInSessions(List<FoundServer> servers, EnsembleTarget target) throws InterruptedException {
        try {
            for (int i = 0; i < servers.size(); i++) {
                FoundServer found = servers.get(i);
                if (found.config() == null
                        && found.state().takesWrites()
                        && found.state() != ObservedState.STANDALONE) {
                    servers.set(i, found.askInSession(new ServerSessions(target)));
                }
            }
        } catch (CommandException ignored) {
            // The login fails. Four-letter words need none.
        }
    }

    /// A server without a leader may have missed a reconfiguration.
    private static @Nullable EnsembleConfig newestConfig(
            List<FoundServer> servers, @Nullable EnsembleConfig otherwise) {
        return servers.stream()
                .sorted(Comparator.comparing(found -> !found.server().isServing()))
                .flatMap(found -> Stream.ofNullable(found.config()))
                .findFirst()
                .orElse(otherwise);
    }

    private static void addMembers(List<FoundServer> servers, EnsembleConfig config, EnsembleTarget target, Probe probe)
            throws InterruptedException {
        var addresses = new MemberAddresses(
                config, servers.getFirst().address(), target.client().usesTls());
        Map<ServerId, ServerAddress> missing = new TreeMap<>();
        for (Member member : config.members().values()) {
            if (servers.stream().noneMatch(found -> member.server().equals(found.id()))) {
                addresses.of(member).ifPresent(address -> missing.put(member.server(), address));
            }
        }
        for (int i = 0; i < servers.size(); i++) {
            FoundServer named = servers.get(i);
            List<ServerId> there = missing.entrySet().stream()
                    .filter(entry -> Hosts.areSame(entry.getValue(), named.address()))
                    .map(Map.Entry::getKey)
                    .toList();
            there.forEach(missing::remove);
            if (named.id() == null && there.size() == 1) {
                servers.set(i, named.withId(there.getFirst()));
            }
        }
        // Servers without an id may be the missing members under other names.
        List<FoundServer> nameless =
                servers.stream().filter(found -> found.id() == null).toList();
        if (nameless.stream().filter(found -> found.server().answersAtAll()).count() < missing.size()) {
            Concurrently.ask(missing.entrySet(), member -> askMember(member.getKey(), member.getValue(), config, probe))
                    .stream()
                    .flatMap(Optional::stream)
                    .filter(found -> found.server().answersAtAll() || nameless.size() < missing.size())
                    .forEach(servers::add);
        }
    }

    /// Empty if another server has that address, as seen from here.
    private static Optional<FoundServer> askMember(
            ServerId id, ServerAddress address, EnsembleConfig config, Probe probe) {
        FoundServer found = FoundServer.ask(address, false, probe);
        Member own = found.config() == null ? null : found.config().member(id);
        boolean isOther = found.state() == ObservedState.STANDALONE
                || (found.id() != null && !id.equals(found.id()))
                || (own != null
                        && own.address().quorumPort()
                                != Objects.requireNonNull(config.member(id))
                                        .address()
                                        .quorumPort());
        return isOther ? Optional.empty() : Optional.of(found.withId(id));
    }

    public List<RunningServer> replies() {
        return servers.stream().map(FoundServer::server).toList();
    }

    public List<ServerAddress> addresses() {
        return servers.stream().map(FoundServer::address).toList();
    }

    /// Without the members that do not reply and were not named: a firewall may hide a healthy server's client port.
    public Discovery withinReach() {
        return new Discovery(
                servers.stream()
                        .filter(found -> found.isNamed() || found.server().answersAtAll())
                        .toList(),
                config);
    }

    /// The voters that are not {@link #withinReach}, unless the leader can tell whether they are in sync.
    public List<FoundServer> unconfirmedVoters(Probe probe) {
        List<FoundServer> unreached = servers.stream()
                .filter(found -> !found.isNamed() && !found.server().answersAtAll())
                .filter(found -> config != null && found.id() != null && config.isVoter(found.id()))
                .toList();
        boolean leaderTells = unreached.isEmpty()
                || replies().stream()
                        .filter(RunningServer::ordersWrites)
                        .anyMatch(leader -> leader.isQuorate()
                                || leader.askAlso("mntr", probe, FoundServer.TIMEOUT_MILLIS)
                                        .allows("mntr"));
        return leaderTells ? List.of() : unreached;
    }

    public Optional<FoundServer> serverOf(ServerId id) {
        return servers.stream().filter(found -> id.equals(found.id())).findFirst();
    }

    /// The members whose client addresses are unknown.
    public List<ServerId> notFound() {
        List<ServerId> ids = config == null
                ? List.of()
                : config.members().keySet().stream()
                        .filter(id -> serverOf(id).isEmpty())
                        .toList();
        return ids.size() > servers.stream().filter(found -> found.id() == null).count() ? ids : List.of();
    }

    /// Whether it was removed, or is not added yet.
    public boolean isOutside(FoundServer found) {
        return config != null && found.id() != null && config.member(found.id()) == null;
    }

    /// The host in the line of a member. A server's own line may have a wildcard instead.
    public Optional<String> hostOf(@Nullable ServerId id) {
        return id == null || config == null
                ? Optional.empty()
                : Optional.ofNullable(config.member(id))
                        .map(member -> member.address().host())
                        .map(host -> Hosts.isWildcard(host)
                                ? serverOf(id)
                                        .map(found -> found.address().host())
                                        .orElse(host)
                                : host);
    }

    /// Why no server is of use, and what to do.
    public CommandException failure(String problem) {
        List<String> advice = RunningServer.obstacles(replies());
        return new CommandException(
                !advice.isEmpty()
                        ? String.join("\n", advice)
                        : problem + ": "
                                + Sentences.list(replies().stream()
                                        .map(server -> server.name()
                                                + (server.isServing()
                                                        ? " needs a login, or conf in its 4lw.commands.whitelist"
                                                        : server.answersAtAll()
                                                                ? " has no leader"
                                                                : " does not reply")))
                                + ". Name a running server with --server HOST:PORT.");
    }

    /// The connect string for `shell` and `lock`. A string that the user has given stays as it is: it may lead through
    /// a tunnel, or to one server on purpose.
    ///
    /// @param outlastsRestarts whether the session needs the other members even if the first server serves now
    public static String connectString(EnsembleTarget target, boolean outlastsRestarts) throws InterruptedException {
        String first = target.text();
        if (target.servers() != null
                || (!outlastsRestarts
                        && RunningServer.askBriefly(
                                        ServerOption.parse(first),
                                        target.client().probe())
                                .getFirst()
                                .isServing())) {
            return first;
        }
        return of(target).withinReach().addresses().stream()
                .map(ServerAddress::toString)
                .collect(Collectors.joining(","));
    }

    /// The addresses at which an {@link EnsembleSurvey} begins. If the named servers serve, it finds the others itself.
    public static List<ServerAddress> entryPoints(EnsembleTarget target) throws InterruptedException {
        List<ServerAddress> named = target.addresses();
        boolean suffice = named.size() > 1
                || RunningServer.askBriefly(named, target.client().probe())
                        .getFirst()
                        .isServing();
        return suffice ? named : of(target).addresses();
    }
}
