package io.quorate.runtime.http;

import io.quorate.admin.recipes.RecipeReply;
import io.quorate.admin.users.AccessReport;
import io.quorate.admin.users.TeamUsage;
import io.quorate.auth.AuthSettings;
import io.quorate.auth.DigestScheme;
import io.quorate.model.Identity;
import io.quorate.model.SessionId;
import io.quorate.model.users.Policy;
import io.quorate.model.users.User;
import io.quorate.protocol.client.AdminCall;
import io.quorate.replica.SessionsAndWatches;
import io.quorate.replica.roles.Replica;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.runtime.rules.RuleException;
import io.quorate.runtime.rules.RuleStore;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The super user's calls about users and protected subtrees. Each method blocks.
public record AccessCalls(LiveServerStats stats) {
    static final Set<String> COMMANDS = Set.of("access", "access_end", "credentials_end", "teams");

    byte[] answer(AdminCall call, List<Identity> caller, RuleStore rules) {
        try {
            Map<String, String> parameters = AdminCallRunner.parameters(call.query());
            return RecipeReply.of(
                    switch (call.command()) {
                        case "teams" -> usage();
                        case "access_end" -> endHolders(parameters.getOrDefault("path", ""), rules);
                        case "credentials_end" -> endOwners(parameters.getOrDefault("ids", ""), rules);
                        default -> report(caller);
                    });
        } catch (RuleException | IllegalArgumentException e) {
            return RecipeReply.failed(String.valueOf(e.getMessage()));
        }
    }

    public TeamUsage usage() {
        return TeamUsage.of(listing(stats.sessions()).tree().seal());
    }

    /// @param caller whose connection is left out
    private AccessReport report(List<Identity> caller) {
        SessionsAndWatches listing = listing(stats.sessionsAndWatches());
        Map<SessionId, List<Identity>> connected = connected();
        AuthSettings auth = stats.config().auth();
        Policy policy = listing.tree().policy();
        List<List<Identity>> others = new ArrayList<>(connected.values());
        others.remove(caller);
        return new AccessReport(
                stats.configured().serverId(),
                System.currentTimeMillis() - stats.uptimeMillis(),
                stats.denials().rows(),
                stats.logins().failures().rows(),
                AccessReport.connections(others, policy, auth),
                AccessReport.holders(connected, listing, auth),
                (int) listing.timeouts().keySet().stream()
                        .filter(policy.sessions()::isGuessable)
                        .count(),
                ports(stats.config()),
                auth.schemes().named(DigestScheme.NAME) instanceof DigestScheme digest ? digest.algorithm() : "");
    }

    private static SessionsAndWatches listing(@Nullable SessionsAndWatches listing) {
        if (listing == null || listing.tree().isOutline()) {
            throw new IllegalArgumentException("The server is starting or stopping. Try again.");
        }
        return listing;
    }

    private static AccessReport.Ports ports(ServerConfig config) {
        ServerConfig.PeerTls tls = config.peerTls();
        ServerConfig.PeerSasl sasl = config.peerSasl();
        return new AccessReport.Ports(
                config.membership().standalone(),
                sasl != null && sasl.required(),
                tls != null && (tls.encrypted() || tls.unified()),
                tls != null && tls.encrypted(),
                tls == null || tls.unified() || !tls.encrypted(),
                config.clientTls() != null,
                config.auth().required().stream().sorted().toList(),
                config.file() == null ? "" : config.file().toAbsolutePath().toString());
    }

    /// Returns the report before.
    private AccessReport endHolders(String root, RuleStore rules) throws RuleException {
        AccessReport report = report(List.of());
        cutOff(
                report.holders().stream()
                        .filter(holder -> holder.root().equals(root))
                        .map(holder -> new SessionId(
                                Long.parseUnsignedLong(holder.session().substring(2), 16))),
                rules);
        return report;
    }

    /// Ends the sessions that have ephemeral znodes and one of the credentials, and returns the report before.
    ///
    /// @param ids as `USER:ID`, with commas between them
    private AccessReport endOwners(String ids, RuleStore rules) throws RuleException {
        AccessReport report = report(List.of());
        List<Identity> credentials = Stream.of(ids.split(",", -1))
                .map(id -> new Identity(User.SCHEME, id))
                .toList();
        Tree tree = stats.appliedTree();
        cutOff(
                connected().entrySet().stream()
                        .filter(client -> !Collections.disjoint(client.getValue(), credentials))
                        .map(Map.Entry::getKey)
                        .filter(session -> !tree.ephemeralsOf(session).isEmpty()),
                rules);
        return report;
    }

    /// Closing a session would pass its locks on while their holder still works.
    private void cutOff(Stream<SessionId> sessions, RuleStore rules) throws RuleException {
        int maxTimeoutMillis =
                listing(stats.sessions()).timeouts().values().stream().reduce(0, Math::max);
        rules.cutOffAll(sessions.toList(), maxTimeoutMillis);
    }

    private Map<SessionId, List<Identity>> connected() {
        return Objects.requireNonNullElse(stats.ask(Replica::identities), Map.of());
    }
}
