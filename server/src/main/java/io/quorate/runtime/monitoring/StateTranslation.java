package io.quorate.runtime.monitoring;

import io.quorate.admin.ServerStats.Configured;
import io.quorate.admin.ServerStats.Membership;
import io.quorate.admin.ServerStats.Peer;
import io.quorate.replica.Status;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.zab.quorum.Member;
import java.util.List;
import java.util.Objects;

/// Converts settings and members to the types of {@link io.quorate.admin}, which must not import theirs.
final class StateTranslation {
    private StateTranslation() {}

    static Configured configured(ServerConfig config, int clientPort, int secureClientPort) {
        ServerConfig.Membership membership = config.membership();
        ServerConfig.Timing timing = config.timing();
        Membership member = membership.standalone()
                ? null
                : new Membership(
                        timing.initLimitTicks(),
                        timing.syncLimitTicks(),
                        membership.own().address().electionPort(),
                        membership.own().address().quorumPort());
        return new Configured(
                clientPort,
                secureClientPort,
                config.directories().snapshots(),
                config.directories().logs(),
                timing.tickMillis(),
                config.clients().maxPerAddress(),
                timing.minSessionTimeoutMillis(),
                timing.maxSessionTimeoutMillis(),
                config.clients().backlog(),
                membership.self().value(),
                member);
    }

    static List<Peer> peers(Status status) {
        return status.standalone()
                ? List.of()
                : status.config().members().values().stream()
                        .map(StateTranslation::translate)
                        .toList();
    }

    private static Peer translate(Member member) {
        return new Peer(
                member.server().value(),
                member.address().host(),
                member.addresses().stream()
                        .map(address -> address.host() + ":" + address.quorumPort())
                        .toList(),
                member.addresses().stream()
                        .map(address -> address.host() + ":" + address.electionPort())
                        .toList(),
                Objects.requireNonNullElse(member.clientAddress(), ""),
                Objects.requireNonNullElse(member.secureClientAddress(), ""),
                member.votes());
    }
}
