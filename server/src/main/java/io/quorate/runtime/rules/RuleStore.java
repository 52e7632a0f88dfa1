package io.quorate.runtime.rules;

import io.quorate.admin.Fields;
import io.quorate.auth.AuthSettings;
import io.quorate.auth.IpScheme;
import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.replica.fairness.ClientNames;
import io.quorate.replica.fairness.ClientRule;
import io.quorate.runtime.audit.AuditLog;
import io.quorate.runtime.membership.MemberHost;
import io.quorate.runtime.membership.OwnSession;
import io.quorate.runtime.monitoring.LiveServerStats;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the rules to their znode, as the super user in a session of the server with itself. These are ordinary
/// writes, so a ZooKeeper leader commits them too. Thread-safe.
public record RuleStore(LiveServerStats stats, @Nullable AuditLog audit) {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.Clients");

    /// An attempt fails only if another operator's change succeeds.
    private static final int MAX_ATTEMPTS = 20;

    /// A session can outlast its timeout by a change of leader, and by the time without one.
    private static final int MIN_CUT_OFF_SECONDS = 300;

    /// Any client can cut off its own sessions, and must leave room for the operator's rules.
    private static final int MAX_CUT_OFF = 100;

    private interface Update {
        List<ClientRule> applyTo(List<ClientRule> stored) throws RuleException;
    }

    /// Blocks until the change is committed, and returns the fields of the reply.
    ///
    /// @param operator the identities with which the caller has authorized the request
    public Fields change(Map<String, String> parameters, String address, List<Identity> operator) throws RuleException {
        RuleChange change = RuleChange.parse(parameters);
        AuthSettings auth = stats.config().auth();
        String client = change.client();
        boolean seen =
                stats.clientLoads().stream().anyMatch(load -> load.client().equals(client));
        String scheme = client.substring(0, client.indexOf(':'));
        if (change.action() != null && !seen && auth.schemes().named(scheme) == null) {
            throw new RuleException(
                    400,
                    "No client can be named " + client + ": this server has no authentication scheme " + scheme + ".");
        }
        String user = ClientNames.of(operator, auth);
        // An address is shared with applications, so there can be a reason to refuse it.
        if (change.action() == ClientRule.Action.REFUSE && client.equals(user) && !scheme.equals(IpScheme.NAME)) {
            throw new RuleException(
                    409,
                    client
                            + " is your own login, so a refusal would lock out your tools. Limit it instead, or log in as another user.");
        }
        if (stats.status().isDedicatedLeader()) {
            throw new RuleException(
                    503, "A leader with leaderServes=no cannot store a rule. Send the request to a follower.");
        }
        boolean stored = false;
        try {
            store(before -> change.applyTo(before, System.currentTimeMillis()));
            stored = true;
        } catch (IOException e) {
            throw new RuleException(
                    503, "The change is not confirmed: " + e.getMessage() + ". List the rules, and try again.");
        } finally {
            LOG.info(
                    "The operator {} at {} {} the rules for client {}: {}",
                    user,
                    address,
                    stored ? "has changed" : "has tried to change",
                    client,
                    change.text());
            if (audit != null) {
                audit.clientRuleChanged(user, address, client, change.text(), stored);
            }
        }
        return new Fields().with("client", client).with("seen_here", seen);
    }

    /// Refuses a session on all servers, so that it expires. Blocks until the rule is committed.
    public void cutOff(SessionId session, int timeoutMillis) throws RuleException {
        cutOff(List.of(session), timeoutMillis, MAX_CUT_OFF);
    }

    /// The same for the super user, who may use all rules.
    public void cutOffAll(List<SessionId> sessions, int maxTimeoutMillis) throws RuleException {
        if (!sessions.isEmpty()) {
            cutOff(sessions, maxTimeoutMillis, ClientRule.MAX_RULES);
        }
    }

    private void cutOff(List<SessionId> sessions, int timeoutMillis, int maxCutOff) throws RuleException {
        int seconds = Math.max(MIN_CUT_OFF_SECONDS, 3 * (timeoutMillis / 1000));
        ClientRule.Action refuse = ClientRule.Action.REFUSE;
        try {
            store(before -> {
                Set<String> alive = new HashSet<>();
                stats.appliedTree().sessions().keys().forEach(one -> alive.add(ClientNames.ofSession(one)));
                List<ClientRule> after = before.stream()
                        .filter(rule -> !ClientNames.isSession(rule.client()) || alive.contains(rule.client()))
                        .toList();
                for (SessionId session : sessions) {
                    after = new RuleChange(ClientNames.ofSession(session), refuse, Set.of(refuse), 0, seconds)
                            .applyTo(after, System.currentTimeMillis());
                }
                if (after.stream()
                                .filter(rule -> ClientNames.isSession(rule.client()))
                                .count()
                        > maxCutOff) {
                    throw new RuleException(
                            409, maxCutOff + " sessions are cut off already. Try again when they have expired.");
                }
                return after;
            });
        } catch (IOException e) {
            throw new RuleException(
                    503, "It is unknown whether the session is cut off: " + e.getMessage() + ". Try again.");
        }
    }

    private void store(Update change) throws IOException, RuleException {
        try (OwnSession session = OwnSession.open(stats)) {
            try {
                for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                    if (tryToStore(change, session)) {
                        return;
                    }
                }
                throw new RuleException(409, "Too many changes of the rules are in progress. Try again.");
            } finally {
                MemberHost.end(session);
            }
        }
    }

    /// Returns false if the rules have changed meanwhile.
    private static boolean tryToStore(Update change, OwnSession session) throws IOException, RuleException {
        session.call(new Request.PathOnly(OpCode.SYNC, ClientRule.PATH));
        List<Request> writes = new ArrayList<>();
        if (protectAndRead(ZnodePath.CLIENT_RULES, session) == null) {
            writes.add(create(ZnodePath.CLIENT_RULES));
        }
        Response.Data stored = protectAndRead(ClientRule.PATH, session);
        if (stored != null && !ClientRule.isFromOperator(Acl.READ_ONLY, stored.stat())) {
            deleteChildren(ClientRule.PATH, session);
            writes.add(new Request.Delete(ClientRule.PATH, stored.stat().version()));
            stored = null;
        }
        byte[] before = stored == null ? null : stored.data();
        byte[] after = ClientRule.encode(change.applyTo(before == null ? List.of() : ClientRule.decode(before)));
        if (stored == null) {
            writes.add(create(ClientRule.PATH));
        }
        writes.add(new Request.SetData(
                ClientRule.PATH, after, stored == null ? 0 : stored.stat().version()));
        var reply = (Response.Multi) session.call(new Request.Multi(OpCode.MULTI, writes));
        for (Response.Result result : reply.results()) {
            if (result.error() == ErrorCode.BAD_VERSION || result.error() == ErrorCode.NODE_EXISTS) {
                return false;
            }
            if (result.error() != ErrorCode.OK) {
                throw new MemberHost.RejectedException(result.error().code());
            }
        }
        return true;
    }

    /// Returns null if the znode is missing. A ZooKeeper leader lets any client create it, with any ACL.
    private static Response.@Nullable Data protectAndRead(String path, OwnSession session) throws IOException {
        try {
            var current = (Response.AclAndStat) session.call(new Request.PathOnly(OpCode.GET_ACL, path));
            if (!current.acl().equals(Acl.READ_ONLY)) {
                session.call(new Request.SetAcl(path, List.copyOf(Acl.READ_ONLY), -1));
            }
            return (Response.Data) session.call(new Request.Watchable(OpCode.GET_DATA, path, false));
        } catch (MemberHost.RejectedException e) {
            if (e.is(ErrorCode.NO_NODE)) {
                return null;
            }
            throw e;
        }
    }

    private static void deleteChildren(String path, OwnSession session) throws IOException {
        List<String> paths = new ArrayList<>(List.of(path));
        for (int i = 0; i < paths.size(); i++) {
            String parent = paths.get(i);
            var children = (Response.Names) session.call(new Request.Watchable(OpCode.GET_CHILDREN, parent, false));
            children.names().forEach(name -> paths.add(parent + "/" + name));
        }
        for (String child : paths.subList(1, paths.size()).reversed()) {
            session.call(new Request.Delete(child, -1));
        }
    }

    /// At the memory limit, only empty znodes and small updates are accepted.
    private static Request create(String path) {
        return new Request.Create(OpCode.CREATE, path, new byte[0], List.copyOf(Acl.READ_ONLY), 0, 0);
    }
}
