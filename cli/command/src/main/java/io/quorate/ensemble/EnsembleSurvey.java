package io.quorate.ensemble;

import io.quorate.client.ServerAddress;
import io.quorate.command.Sentences;
import io.quorate.conditions.DedicatedLeader;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.probe.Concurrently;
import io.quorate.probe.Hosts;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The members of an ensemble and their state at one time, found from the addresses of some of them.
///
/// @param contacts without the servers of other ensembles
/// @param config null if no server is in sync
record EnsembleSurvey(List<Contact> contacts, @Nullable EnsembleConfig config) {
    /// Blocks until all servers have replied or timed out.
    ///
    /// @param named the server in question; if it is given by address, it decides which ensemble is meant
    static EnsembleSurvey of(List<ServerAddress> listed, @Nullable ServerName named, ServerSessions sessions)
            throws InterruptedException {
        Set<ServerAddress> given = new LinkedHashSet<>();
        if (named instanceof ServerName.ByAddress(ServerAddress address, boolean hasPort)) {
            List<ServerAddress> onHost = listed.stream()
                    .filter(one -> !hasPort && Hosts.areSame(one.host(), address.host()))
                    .toList();
            given.addAll(onHost.isEmpty() ? List.of(address) : onHost);
        }
        given.addAll(listed);
        List<Contact> contacts = new ArrayList<>(contact(given, sessions));
        if (contacts.stream().noneMatch(contact -> contact.server().isRunning())) {
            contacts.addAll(contact(LocalServers.peersOf(given), sessions));
        }
        contacts.addAll(contact(of(contacts).missingAddresses(sessions.probe().requiresTls()), sessions));
        return of(contacts).withDedicatedLeader(sessions.probe());
    }

    private EnsembleSurvey withDedicatedLeader(Probe probe) {
        List<RunningServer> servers = DedicatedLeader.identify(
                contacts.stream().map(Contact::server).toList(),
                probe,
                follower -> config == null ? 0 : config.voters());
        List<Contact> completed = new ArrayList<>(contacts);
        for (int i = 0; i < servers.size(); i++) {
            if (servers.get(i).isDedicatedLeader()) {
                completed.set(i, Contact.ofDedicatedLeader(servers.get(i), contacts));
            }
        }
        return new EnsembleSurvey(completed, config);
    }

    private static List<Contact> contact(Collection<ServerAddress> addresses, ServerSessions sessions)
            throws InterruptedException {
        return Concurrently.ask(addresses, address -> Contact.make(address, sessions));
    }

    /// The first server that is in sync defines the ensemble.
    static EnsembleSurvey of(List<Contact> contacts) {
        EnsembleConfig first = contacts.stream()
                .flatMap(contact -> Stream.ofNullable(contact.config()))
                .findFirst()
                .orElse(null);
        return new EnsembleSurvey(
                contacts.stream()
                        .filter(contact -> areOneEnsemble(first, contact.config()))
                        .toList(),
                first);
    }

    /// The lines need not be equal: a server's own line may have a wildcard address. Of two servers, that leaves no
    /// common host.
    static boolean areOneEnsemble(@Nullable EnsembleConfig one, @Nullable EnsembleConfig other) {
        if (one == null || other == null) {
            return true;
        }
        return one.members().keySet().equals(other.members().keySet())
                && one.members().values().stream().allMatch(member -> {
                    var here = member.address();
                    var there = Objects.requireNonNull(other.member(member.server()))
                            .address();
                    return Hosts.isWildcard(here.host())
                            || Hosts.isWildcard(there.host())
                            || (here.quorumPort() == there.quorumPort() && Hosts.areSame(here.host(), there.host()));
                });
    }

    Collection<Member> members() {
        return config == null ? List.of() : config.members().values();
    }

    /// Where the members that were not asked yet should be.
    private Set<ServerAddress> missingAddresses(boolean tls) {
        if (config == null) {
            return Set.of();
        }
        Contact known = contacts.stream().filter(Contact::isInSync).findFirst().orElseThrow();
        var addresses = new MemberAddresses(config, known.address(), tls);
        return members().stream()
                .filter(member -> contactOf(member.server()).isEmpty())
                .flatMap(member -> addresses.of(member).stream())
                .filter(address -> contacts.stream().noneMatch(one -> Hosts.areSame(one.address(), address)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Empty if the server is not a member, or could be one of several.
    Optional<ServerId> idOf(Contact contact) {
        SessionId session = contact.session();
        if (!session.equals(SessionId.NONE)) {
            // A session id has only the last byte of a server id.
            Predicate<Member> made = member -> session.isMadeBy(member.server());
            return only(made).or(() -> only(made.and(member -> isAt(member, contact.address()))));
        }
        if (contact.server().is("standalone")) {
            return Optional.empty();
        }
        return only(member -> hasAddress(member, contact.address()))
                .or(() -> only(member -> isAt(member, contact.address())
                        && contacts.stream().noneMatch(other -> other.session().isMadeBy(member.server()))));
    }

    private static boolean hasAddress(Member member, ServerAddress address) {
        return MemberAddresses.listed(member).stream().anyMatch(own -> Hosts.areSame(own, address));
    }

    /// Whether the member's line has this client address, or this host and no client address.
    private static boolean isAt(Member member, ServerAddress address) {
        return member.hasClientAddress() ? hasAddress(member, address) : isOn(member, address);
    }

    private static boolean isOn(Member member, ServerAddress machine) {
        return Hosts.areSame(member.address().host(), machine.host());
    }

    private Optional<ServerId> only(Predicate<Member> condition) {
        List<Member> found = members().stream().filter(condition).toList();
        return found.size() == 1 ? Optional.of(found.getFirst().server()) : Optional.empty();
    }

    /// Prefers an address at which the server is in sync.
    Optional<Contact> contactOf(ServerId id) {
        return contacts.stream()
                .filter(contact -> idOf(contact).equals(Optional.of(id)))
                .reduce((best, next) -> next.isInSync() && !best.isInSync() ? next : best);
    }

    /// The contact at the address that the user has named.
    Optional<Contact> contactOf(ServerName.ByAddress name) {
        List<Contact> found = contacts.stream()
                .filter(contact -> name.hasPort()
                        ? contact.address().equals(name.address())
                        : Hosts.areSame(contact.address().host(), name.address().host()))
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /// Empty if no member, or more than one, has this name.
    Optional<ServerId> idOf(ServerName name) {
        return switch (name) {
            case ServerName.ById(ServerId id) -> only(member -> member.server().equals(id));
            case ServerName.ByAddress named ->
                only(member -> !named.hasPort() && isOn(member, named.address()))
                        .or(() -> contactOf(named).flatMap(this::idOf));
        };
    }

    /// For a name that {@link #idOf(ServerName)} does not find.
    String notFound(ServerName name) {
        String ids = Sentences.list(members().stream().map(Member::server));
        return switch (name) {
            case ServerName.ById ignored -> "The ensemble has no " + name + "; its servers are " + ids + ".";
            case ServerName.ByAddress ignored ->
                name + " is not the address of one member of the ensemble; name the server by its id: " + ids + ".";
        };
    }

    /// The voters that are in sync.
    List<ServerId> inSync() {
        return members().stream()
                .filter(Member::votes)
                .map(Member::server)
                .filter(id -> contactOf(id)
                        .filter(contact -> contact.flushes() && !contact.reportsOutOfSync(id))
                        .isPresent())
                .toList();
    }

    /// A former leader may not have noticed yet that it is one, but it completes no session.
    Optional<Contact> leader() {
        return contacts.stream()
                .filter(contact -> contact.server().is("leader"))
                .filter(contact -> contact.isInSync()
                        || contact.flushes()
                        || !contact.obstacle().isEmpty())
                .findFirst();
    }

    /// The server in question, if it is standalone.
    Optional<Contact> standalone(@Nullable ServerName name) {
        Optional<Contact> meant = name instanceof ServerName.ByAddress address
                ? contactOf(address)
                : contacts.stream()
                        .filter(contact -> contact.server().isRunning())
                        .findFirst();
        return meant.filter(contact -> contact.server().is("standalone"));
    }

    /// Why a running server cannot be checked, and what to do, in whole sentences.
    Optional<String> obstacle() {
        return contacts.stream()
                .filter(contact -> !contact.obstacle().isEmpty())
                .filter(contact -> idOf(contact).filter(inSync()::contains).isEmpty())
                .map(contact -> contact.address() + " cannot be checked: " + contact.obstacle())
                .findFirst();
    }

    /// What is wrong with each server that is not in sync, as one clause.
    String problems() {
        return Sentences.list(contacts.stream()
                .filter(contact -> !contact.flushes())
                .filter(contact -> idOf(contact).filter(inSync()::contains).isEmpty())
                .map(contact -> contact.address() + " " + contact.problem()));
    }
}
