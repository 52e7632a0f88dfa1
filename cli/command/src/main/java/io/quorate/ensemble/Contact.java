package io.quorate.ensemble;

import io.quorate.admin.conditions.ConditionJson;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.client.Client;
import io.quorate.client.ConnectionState;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.client.ServerAddress;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.Credentials;
import io.quorate.conditions.ConditionQuery;
import io.quorate.conditions.ObservedState;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.ZnodePath;
import io.quorate.probe.ClosedException;
import io.quorate.probe.RunningServer;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one client port shows.
///
/// A server is in sync if it opens a session and completes a `sync` in time. Both pass through the leader and wait
/// for all earlier txns, so a server that is frozen, lags or has lost its leader fails, even if it replies to `srvr`.
///
/// @param session its id begins with that of the server; `NONE` if no session was opened
/// @param config the members of the ensemble; null unless the server is a member and in sync
/// @param obstacle why this command cannot check the running server, and what to do; empty if it can
/// @param flushes whether it is in sync and its disk works; only then does it count for a quorum
record Contact(
        RunningServer server, SessionId session, @Nullable EnsembleConfig config, String obstacle, boolean flushes) {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int POLL_MILLIS = 100;
    private static final String CONFIG = "/zookeeper/config";
    private static final ConditionQuery CONDITIONS = new ConditionQuery();

    /// Blocks until the server has replied or timed out.
    static Contact make(ServerAddress address, ServerSessions sessions) throws InterruptedException {
        RunningServer server = RunningServer.askBriefly(address, sessions.probe(), TIMEOUT_MILLIS);
        if (!server.isServing() || server.is("read-only") || server.is("standalone")) {
            String obstacle = server.refusal()
                    .map(refusal -> refusal.reason() + ". " + refusal.remedy())
                    .orElse("");
            return new Contact(withRejoining(server, sessions), SessionId.NONE, null, obstacle, false);
        }
        Client client = Client.open(
                sessions.settings(address).withRequestTimeout(Duration.ofMillis(TIMEOUT_MILLIS)), ignored -> {});
        Contact contact = null;
        try {
            contact = inSession(server, client, sessions.credentials());
            return contact;
        } finally {
            if (contact != null && contact.isInSync()) {
                client.close();
            } else {
                // A server that lags would delay the answer once more.
                Thread.ofVirtual().name("close-session").start(client::close);
            }
        }
    }

    /// Adds the conditions if they explain why the server does not serve. A dedicated leader is
    /// identified later.
    private static RunningServer withRejoining(RunningServer server, ServerSessions sessions) {
        RunningServer asked = server.isLooking() ? CONDITIONS.ask(server, sessions.probe()) : server;
        return ConditionQuery.reports(asked, ConditionKind.REJOINING) && !asked.isDedicatedLeader() ? asked : server;
    }

    private static Contact inSession(RunningServer server, Client client, @Nullable Credentials credentials)
            throws InterruptedException {
        ConnectionState state = client.awaitConnected(TIMEOUT_MILLIS);
        String obstacle = "";
        try {
            if (state.isConnected()) {
                if (credentials != null) {
                    Client.await(credentials.sendWith(client));
                }
                boolean flushes = syncAndAwaitDisk(client);
                byte[] text = Client.await(client.getData(CONFIG, false)).data();
                EnsembleConfig config = ConfigLines.parse(text == null ? "" : new String(text, StandardCharsets.UTF_8));
                return new Contact(server, client.sessionId(), config, "", flushes);
            }
            obstacle = state == ConnectionState.AUTH_FAILED ? obstacle(Failure.AUTH_FAILED) : "";
        } catch (RequestException e) {
            obstacle = obstacle(e.failure());
        } catch (MalformedConfigException e) {
            obstacle = "its " + CONFIG + " is invalid: " + e.getMessage() + ".";
        }
        return new Contact(server, client.sessionId(), null, obstacle, false);
    }

    /// Returns false if the server's disk makes no progress in time.
    private static boolean syncAndAwaitDisk(Client client) throws InterruptedException {
        for (int poll = 0; poll < TIMEOUT_MILLIS / POLL_MILLIS; poll++) {
            try {
                Client.await(client.sync(ZnodePath.DISK_PROBE));
                return true;
            } catch (RequestException e) {
                if (e.failure() != Failure.NO_NODE) {
                    throw e;
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
        return false;
    }

    private static String obstacle(@Nullable Failure failure) {
        return switch (failure) {
            case SESSION_CLOSED_REQUIRE_AUTH -> "it closes the session. " + ClientConfiguration.AUTHENTICATION_ADVICE;
            case AUTH_FAILED -> "it rejects the login. Check the credentials in the client configuration.";
            case NO_AUTH ->
                "this client may not read " + CONFIG + ". Set " + ClientConfiguration.AUTH_VARIABLE
                        + "=USER:PASSWORD to a user who may.";
            case NO_NODE -> "it has no " + CONFIG + ", which needs ZooKeeper 3.5 or later.";
            case null, default -> "";
        };
    }

    /// A dedicated leader opens no session. It counts for a quorum if a follower has completed a `sync` through it.
    ///
    /// @param leader was asked after `all`, so a former leader has a lower zxid than the followers
    static Contact ofDedicatedLeader(RunningServer leader, List<Contact> all) {
        List<RunningServer> followers =
                all.stream().filter(Contact::isInSync).map(Contact::server).toList();
        boolean flushes = !followers.isEmpty()
                && leader.zxid()
                        .map(RunningServer.highestZxid(followers)::isAtMost)
                        .orElse(true)
                && !ConditionQuery.reports(leader, ConditionKind.DISK_STALLED);
        return new Contact(leader, SessionId.NONE, null, "", flushes);
    }

    ServerAddress address() {
        return server.address();
    }

    /// A dedicated leader reports this of itself as soon as its disk falls behind.
    boolean reportsOutOfSync(ServerId voter) {
        return ConditionJson.votersOutOfSync(server.reply(ConditionJson.WORD)).contains(voter.toString());
    }

    boolean isInSync() {
        return config != null;
    }

    /// Why it does not count for a quorum, as the rest of a sentence that begins with its name.
    String problem() {
        if (!obstacle.isEmpty()) {
            return "cannot be checked";
        }
        if (isInSync()) {
            return "completes no flush within " + TIMEOUT_MILLIS / 1000 + " s";
        }
        return switch (ObservedState.of(server)) {
            case DEDICATED_LEADER ->
                ConditionQuery.reports(server, ConditionKind.DISK_STALLED)
                        ? "completes no flush"
                        : "leads with leaderServes=no, and none of its followers was found";
            case CLOSES_CONNECTIONS -> ClosedException.REASON + " (see maxClientCnxns)";
            case REFUSES_TLS, TIMED_OUT, DOWN -> "does not reply";
            case STANDALONE -> "is standalone";
            case READ_ONLY, LOOKING ->
                ConditionQuery.reports(server, ConditionKind.REJOINING)
                        ? "is rejoining, or waits for a voter that is; with a voter down, that can take twice initLimit"
                        : "has no leader";
            case LEADER, FOLLOWER, OBSERVER -> "completes no sync within " + TIMEOUT_MILLIS / 1000 + " s";
            case NOT_WHITELISTED, UNRECOGNIZED -> "serves no clients";
        };
    }
}
