package io.quorate.admin.users;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.CertificateScheme;
import io.quorate.model.Identity;
import io.quorate.model.SessionId;
import io.quorate.model.users.Denial;
import io.quorate.model.users.Policy;
import io.quorate.replica.SessionsAndWatches;
import io.quorate.replica.fairness.ClientNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// What one server knows of the use of credentials and protected subtrees. Only for the super user.
///
/// @param since when the server started, and with it its logs
/// @param oldSessions how many sessions of the ensemble have a password that follows from their id
/// @param digestAlgorithm of the scheme `digest`; empty if that is turned off
public record AccessReport(
        long server,
        long since,
        AccessLog.Rows denials,
        AccessLog.Rows failedLogins,
        List<Connections> connections,
        List<Holder> holders,
        int oldSessions,
        Ports ports,
        String digestAlgorithm) {
    /// The connections that have all this in common.
    ///
    /// @param credentials as `USER:ID`
    public record Connections(
            String client, String address, List<String> credentials, boolean certificate, long count) {}

    /// A connected session that has ephemeral znodes or watches in a subtree, but no grant for them.
    public record Holder(String root, String session, String client, String address, long ephemerals, long watches) {}

    /// @param peerLogin whether other servers must log in
    /// @param acceptsPeerTls whether other servers may connect with TLS
    /// @param acceptsPlainPeers whether they may connect without
    /// @param requiredSchemes a client needs a login in one of them; sorted
    /// @param configFile the path of `zoo.cfg`; empty if there is none
    public record Ports(
            boolean standalone,
            boolean peerLogin,
            boolean acceptsPeerTls,
            boolean sendsPeerTls,
            boolean acceptsPlainPeers,
            boolean acceptsClientTls,
            List<String> requiredSchemes,
            String configFile) {
        /// Whether anybody can connect as a server, and so read and change everything.
        public boolean areOpen() {
            return !standalone && !peerLogin && acceptsPlainPeers;
        }
    }

    public static List<Connections> connections(
            Collection<List<Identity>> connected, Policy policy, AuthSettings auth) {
        Map<Connections, Long> counts = new LinkedHashMap<>();
        for (List<Identity> identities : connected) {
            var key = new Connections(
                    ClientNames.of(identities, auth),
                    identities.getFirst().id(),
                    identities.stream()
                            .filter(one -> policy.userOf(one) != null)
                            .map(Identity::id)
                            .toList(),
                    identities.stream().anyMatch(one -> one.scheme().equals(CertificateScheme.NAME)),
                    0);
            counts.merge(key, 1L, Long::sum);
        }
        List<Connections> all = new ArrayList<>();
        counts.forEach((key, count) ->
                all.add(new Connections(key.client, key.address, key.credentials, key.certificate, count)));
        return all;
    }

    public static List<Holder> holders(
            Map<SessionId, List<Identity>> connected, SessionsAndWatches listing, AuthSettings auth) {
        Policy policy = listing.tree().policy();
        Map<List<String>, Holder> holders = new LinkedHashMap<>();
        BiConsumer<SessionId, @Nullable Denial> add = (session, denial) -> {
            if (denial != null) {
                var one = new Holder(
                        denial.root(),
                        session.toString(),
                        ClientNames.of(denial.identities(), auth),
                        denial.identities().getFirst().id(),
                        denial.isWrite() ? 1 : 0,
                        denial.isWrite() ? 0 : 1);
                holders.merge(
                        List.of(one.root, one.session),
                        one,
                        (a, b) -> new Holder(
                                a.root,
                                a.session,
                                a.client,
                                a.address,
                                a.ephemerals + b.ephemerals,
                                a.watches + b.watches));
            }
        };
        connected.forEach((session, identities) -> listing.tree()
                .ephemeralsOf(session)
                .keys()
                .forEach(path -> add.accept(session, policy.denial(path, true, identities))));
        for (SessionsAndWatches.Watch watch : listing.watches()) {
            List<Identity> identities = connected.get(watch.session());
            if (identities != null) {
                add.accept(watch.session(), policy.denial(watch.path(), false, identities));
            }
        }
        return List.copyOf(holders.values());
    }
}
