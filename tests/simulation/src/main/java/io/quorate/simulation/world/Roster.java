package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import io.quorate.zab.quorum.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What operators know: the newest configuration that any server has shown, and where they have put each server.
public final class Roster {
    private final World world;
    private final Map<String, EnsembleConfig> texts = new HashMap<>();
    private final Map<ServerId, Integer> moves = new HashMap<>();
    private final Map<ServerId, Integer> portChanges = new HashMap<>();
    private EnsembleConfig newest;

    Roster(World world) {
        this.world = world;
        newest = world.config();
    }

    /// Of all configurations that have been in force somewhere.
    public EnsembleConfig newest() {
        for (Machine machine : world.machines()) {
            if (machine.isUp()) {
                see(texts.computeIfAbsent(machine.status().configText(), Roster::parse));
            }
        }
        return newest;
    }

    /// Whether every member has a history. Who changes the ensemble while one waits for it may leave those who decide
    /// without one.
    public boolean areMembersWhole() {
        EnsembleConfig members = newest();
        return world.machines().stream().allMatch(machine -> machine.isWhole() || members.member(machine.id()) == null);
    }

    /// Operators have found this configuration somewhere, in force.
    void see(EnsembleConfig config) {
        if (config.version() > newest.version()) {
            newest = config;
        }
    }

    private static EnsembleConfig parse(String text) {
        try {
            return ConfigLines.parse(text);
        } catch (MalformedConfigException e) {
            throw new IllegalStateException("a server shows a configuration that cannot be read: " + text, e);
        }
    }

    /// A server as it is to be named in a reconfiguration.
    public Member member(ServerId server, Member.Role role) {
        return Membership.member(
                server.value(), role, moves.getOrDefault(server, 0), portChanges.getOrDefault(server, 0));
    }

    /// From now on the server is to have another address.
    public void move(ServerId server) {
        moves.merge(server, 1, Integer::sum);
    }

    /// From now on the server is to have other ports.
    public void changePorts(ServerId server) {
        portChanges.merge(server, 1, Integer::sum);
    }

    /// What an operator writes into the file of a server that has none: the members there are, and the server itself,
    /// which has no say before it is made a member.
    EnsembleConfig forStart(ServerId server) {
        EnsembleConfig known = newest();
        Member own = known.member(server);
        if (own != null || known.groups() != null) {
            return withObserver(known, server, own).withVersion(0);
        }
        SortedMap<ServerId, Member> members = new TreeMap<>(known.members());
        members.put(server, member(server, Member.Role.PARTICIPANT));
        return new EnsembleConfig(members, 0);
    }

    private EnsembleConfig withObserver(EnsembleConfig known, ServerId server, @Nullable Member own) {
        SortedMap<ServerId, Member> members = new TreeMap<>(known.members());
        members.put(server, own == null ? member(server, Member.Role.OBSERVER) : own);
        return new EnsembleConfig(members, known.groups(), 0);
    }
}
