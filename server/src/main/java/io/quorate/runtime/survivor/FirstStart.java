package io.quorate.runtime.survivor;

import io.quorate.model.ServerId;
import io.quorate.model.ShellWord;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.voting.Answer;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.lifecycle.ComponentStartException;
import io.quorate.runtime.lifecycle.FailureKind;
import io.quorate.runtime.peers.MemberQuery;
import io.quorate.runtime.peers.PeerSecurityFactory;
import io.quorate.sasl.LoginFailure;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.RecoveryNote;
import io.quorate.storage.directory.RejoinMarker;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.election.ElectionPort;
import io.quorate.transport.tls.UnusableKeysException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Repeats the survey of `quorate recover` before a recovered server first leads. The lost servers may have returned
/// since, and the recovery would overrule them, with all their new writes. A refusal is durable: at a later start, such
/// as after a reboot of all machines, they may not reply.
public final class FirstStart {
    private FirstStart() {}

    /// Blocks until each member has replied or timed out. Returns at once for any other server.
    ///
    /// @throws ComponentStartException if this server must not start
    public static void check(ServerConfig config, DataDirectory directory) {
        if (config.membership().standalone() || directory.rejoinMarker() == RejoinMarker.SUPERSEDED) {
            return;
        }
        UnusedRecovery recovery = UnusedRecovery.in(directory).orElse(null);
        if (recovery == null) {
            return;
        }
        if (recovery.isRefused()) {
            throw refusal(config, recovery, "an earlier start has found that other servers have served without it");
        }
        try {
            List<ServerId> serving = serving(config, recovery);
            if (!serving.isEmpty()) {
                RecoveryNote.REFUSED.write(directory, recovery.epoch());
                throw refusal(config, recovery, "the servers " + serving + " serve without it, or have done so");
            }
        } catch (IOException e) {
            throw new StorageFailure(
                    StorageFailure.Kind.DIRECTORY, "cannot write to " + directory.snapshotDirectory(), e);
        } catch (UnusableKeysException | LoginFailure e) {
            throw new ComponentStartException(FailureKind.INVALID_CONFIGURATION, e);
        } catch (ExecutionException e) {
            throw new ComponentStartException(FailureKind.UNEXPECTED, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ComponentStartException(FailureKind.UNEXPECTED, e);
        }
    }

    private static List<ServerId> serving(ServerConfig config, UnusedRecovery recovery)
            throws UnusableKeysException, LoginFailure, InterruptedException, ExecutionException {
        ServerConfig.Membership membership = config.membership();
        var query = new MemberQuery(
                membership.configurations(),
                server -> !server.equals(membership.self()),
                membership.connectTimeoutMillis());
        PeerSecurity security = PeerSecurityFactory.of(config.peerTls(), config.peerSasl(), Set::of, _ -> {});
        try (ElectionPort port = query.open(security);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Map<ServerId, Future<Boolean>> replies = new TreeMap<>();
            for (ServerId server : query.servers()) {
                replies.put(
                        server,
                        threads.submit(() -> query.isReachable(server)
                                && query.ask(port, server)
                                        .filter(reply -> servesOtherWrites(server, reply, recovery))
                                        .isPresent()));
            }
            List<ServerId> serving = new ArrayList<>();
            for (Map.Entry<ServerId, Future<Boolean>> reply : replies.entrySet()) {
                if (reply.getValue().get()) {
                    serving.add(reply.getKey());
                }
            }
            return serving;
        }
    }

    /// Empty replacements that have elected each other yield to this server, unless a client has written to them.
    private static boolean servesOtherWrites(ServerId server, ElectionNotification reply, UnusedRecovery recovery) {
        Answer answer = Answer.of(server, reply);
        if (reply.state() == ServerState.LOOKING) {
            return answer != null && hasLaterEpoch(answer, recovery.lineage());
        }
        return answer == null
                || answer.isZooKeeper()
                || (answer.isUsed()
                        && answer.lineage().id() != recovery.lineage().id());
    }

    /// Such a server has had a leader that `quorate recover` did not know of.
    private static boolean hasLaterEpoch(Answer answer, Lineage recovered) {
        long epoch = answer.history().epoch();
        return answer.hasHistory()
                && recovered.replaces(answer.lineage(), epoch)
                && epoch > recovered.ancestry().seenEpoch();
    }

    /// With this exit code, systemd does not try again.
    private static ComponentStartException refusal(ServerConfig config, UnusedRecovery recovery, String finding) {
        String message =
                "This server does not start: it was recovered at epoch " + recovery.epoch() + ", but " + finding
                        + ". To keep their data, undo the recovery: run `" + undoCommand(config)
                        + "`, and start this server again. To keep the recovered data instead, stop those servers, and run"
                        + " `quorate recover " + configFile(config) + "` again.";
        return new ComponentStartException(FailureKind.INVALID_CONFIGURATION, new IllegalStateException(message));
    }

    /// The command that gives up the recovery on this stopped server.
    public static String undoCommand(ServerConfig config) {
        return "quorate rejoin " + config.membership().self() + " --config " + configFile(config);
    }

    private static String configFile(ServerConfig config) {
        return config.file() == null
                ? "ZOO_CFG"
                : ShellWord.quoted(config.file().toAbsolutePath());
    }
}
