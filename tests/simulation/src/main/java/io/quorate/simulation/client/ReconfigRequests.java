package io.quorate.simulation.client;

import io.quorate.model.ServerId;
import io.quorate.protocol.client.Request;
import io.quorate.simulation.world.Membership;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The reconfigurations that an operator can request. Server 0 means the leader at the time of the request.
public final class ReconfigRequests {
    private static final int OBSERVER_OFFSET = 100;

    private final Operator operator;
    private final Supplier<ServerId> leader;

    public ReconfigRequests(Operator operator, Supplier<ServerId> leader) {
        this.operator = operator;
        this.leader = leader;
    }

    public void addObserver(int server) {
        operator.reconfigure(() -> joinRequest(operator.operatorView().member(id(server), Member.Role.OBSERVER)));
    }

    public void addVoter(int server) {
        operator.reconfigure(() -> joinRequest(operator.operatorView().member(id(server), Member.Role.PARTICIPANT)));
    }

    public void remove(int server) {
        operator.reconfigure(() -> new Request.Reconfig(null, id(server).toString(), null, -1));
    }

    /// Gives the server a new address. A server that is not a member joins as an observer.
    public void move(int server) {
        ServerId id = id(server);
        operator.operatorView().move(id);
        operator.reconfigure(() -> {
            Member known = operator.operatorView().newest().member(id);
            return joinRequest(operator.operatorView().member(id, known == null ? Member.Role.OBSERVER : known.role()));
        });
    }

    /// Gives new ports to those of the servers that are members.
    public void ports(List<Integer> servers) {
        List<ServerId> ids = servers.stream().map(this::id).toList();
        ids.forEach(operator.operatorView()::changePorts);
        operator.reconfigure(() -> {
            EnsembleConfig known = operator.operatorView().newest();
            SortedMap<ServerId, Member> members = new TreeMap<>(known.members());
            members.replaceAll(
                    (id, member) -> ids.contains(id) ? operator.operatorView().member(id, member.role()) : member);
            EnsembleConfig config = new EnsembleConfig(members, known.groups(), 0);
            return new Request.Reconfig(null, null, config.lines().strip(), known.version());
        });
    }

    /// Replaces the member list, conditional on the version that the operator has seen. Another reconfiguration
    /// may come first.
    ///
    /// @param groups 0 for a simple majority
    /// @param servers server ids, with {@link #OBSERVER_OFFSET} added for observers
    public void members(int groups, List<Integer> servers) {
        long seen = operator.operatorView().newest().version();
        operator.reconfigure(() -> {
            SortedMap<ServerId, Member> members = new TreeMap<>();
            for (int number : servers) {
                ServerId id = id(number % OBSERVER_OFFSET);
                Member.Role role = number < OBSERVER_OFFSET ? Member.Role.PARTICIPANT : Member.Role.OBSERVER;
                members.put(id, operator.operatorView().member(id, role));
            }
            EnsembleConfig config = new EnsembleConfig(members, Membership.weighted(members, groups), 0);
            return new Request.Reconfig(null, null, config.lines().strip(), seen);
        });
    }

    private static Request.Reconfig joinRequest(Member member) {
        return new Request.Reconfig("server." + member.server() + "=" + member.specification(), null, null, -1);
    }

    private ServerId id(int server) {
        return server == 0 ? leader.get() : new ServerId(server);
    }
}
