package io.quorate.zab.quorum;

import io.quorate.model.ServerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A server's active configuration and the last proposed one. While the proposed one is newer, it is unknown
/// whether it is committed, so every decision needs a quorum in both.
///
/// @param current the active configuration (ZooKeeper's quorum verifier)
/// @param lastSeen the proposed configuration, or the same as `current`
public record Configurations(EnsembleConfig current, EnsembleConfig lastSeen) {
    public Configurations {
        if (lastSeen.version() < current.version()) {
            lastSeen = current;
        }
    }

    public static Configurations of(EnsembleConfig current) {
        return new Configurations(current, current);
    }

    /// Whether a proposed configuration is not active yet.
    public boolean isChanging() {
        return lastSeen.version() > current.version();
    }

    /// Whether `servers` form a quorum in both configurations.
    public boolean isQuorum(Collection<ServerId> servers) {
        return current.isQuorum(servers) && (!isChanging() || lastSeen.isQuorum(servers));
    }

    /// Whether `servers` form a quorum in at least one of the configurations.
    public boolean isQuorumOfEither(Collection<ServerId> servers) {
        return current.isQuorum(servers) || lastSeen.isQuorum(servers);
    }

    /// Whether `server` is a voter in either configuration.
    public boolean isVoter(ServerId server) {
        return current.isVoter(server) || lastSeen.isVoter(server);
    }

    /// Whether every quorum includes `server`. If so, a txn that it lacks cannot have been committed.
    public boolean isIndispensable(ServerId server) {
        return areIndispensable(List.of(server), current) && areIndispensable(List.of(server), lastSeen);
    }

    /// Whether the proposed configuration cannot have been committed, given that `servers` do not have it: the
    /// active configuration has no quorum without them.
    public boolean isGivenUpWithout(Collection<ServerId> servers) {
        return isChanging() && areIndispensable(servers, current);
    }

    private static boolean areIndispensable(Collection<ServerId> servers, EnsembleConfig config) {
        return !config.isQuorum(config.voterIds().stream()
                .filter(voter -> !servers.contains(voter))
                .toList());
    }

    /// The voters of both configurations, in ascending order.
    public List<ServerId> voterIds() {
        List<ServerId> voters = new ArrayList<>(current.voterIds());
        for (ServerId voter : lastSeen.voterIds()) {
            if (!voters.contains(voter)) {
                voters.add(voter);
            }
        }
        voters.sort(null);
        return voters;
    }

    /// The entry for `server` in the active configuration, or else in the proposed one.
    public @Nullable Member member(ServerId server) {
        Member member = current.member(server);
        return member == null ? lastSeen.member(server) : member;
    }

    /// The entry on whose ports `server` listens; null if it keeps its ports. A voter that a proposal adds may have
    /// to lead before the commit, so it moves at once, unless an active member still uses one of these ports.
    public @Nullable Member listeningEntryOf(ServerId server) {
        Member entry = member(server);
        if (entry == null || current.member(server) != null) {
            return entry;
        }
        List<String> wanted = portsOf(entry).toList();
        return current.members().values().stream()
                        .flatMap(Configurations::portsOf)
                        .anyMatch(wanted::contains)
                ? null
                : entry;
    }

    private static Stream<String> portsOf(Member member) {
        return member.addresses().stream()
                .flatMap(at -> Stream.of(at.host() + ":" + at.quorumPort(), at.host() + ":" + at.electionPort()));
    }

    /// The newer of the two configurations, which the leader sends to its learners.
    public EnsembleConfig newest() {
        return lastSeen;
    }

    public Configurations propose(EnsembleConfig config) {
        return new Configurations(current, config);
    }

    public Configurations activate(EnsembleConfig config) {
        return new Configurations(config, lastSeen.version() > config.version() ? lastSeen : config);
    }
}
