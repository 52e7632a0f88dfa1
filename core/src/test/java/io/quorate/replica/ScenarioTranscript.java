package io.quorate.replica;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.Vote;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.TestEnsemble.Server;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Turns the events and effects of replicas into the output of a scenario, with ZooKeeper's names for the packets.
///
/// A message is printed when it is sent, even if it never arrives. A disk write is printed when it is durable. The
/// output therefore shows whether a server sends a message before or after a write.
final class ScenarioTranscript {
    /// The kinds of lines that a scenario can hide.
    private enum Kind {
        NOTIFICATIONS,
        PACKETS,
        PINGS,
        DISKS,
        STATES,
        REPLIES
    }

    /// A message if it has receivers; otherwise a change on the server.
    private record Line(ServerId server, Set<String> receivers, String text) {
        Line(Server server, String text) {
            this(server.id, Set.of(), text);
        }

        String format() {
            String who = receivers.isEmpty() ? server.toString() : server + " -> " + String.join(",", receivers);
            return "%-12s %s".formatted(who, text);
        }
    }

    private record LinkEnd(ServerId server, LinkId link) {}

    private record RequestId(ConnectionId connection, int xid) {}

    private final Set<Kind> hidden = EnumSet.of(Kind.PINGS);
    private final Map<LinkEnd, ServerId> peers = new HashMap<>();
    private final Map<ConnectionId, String> clients = new HashMap<>();
    private final Map<RequestId, Request> requests = new HashMap<>();
    private final List<Line> lines = new ArrayList<>();
    private String connectingClient = "";

    /// Names the client of the next connection.
    void onConnect(String client) {
        connectingClient = client;
    }

    void show(String kind) {
        hidden.remove(Kind.valueOf(kind.toUpperCase(Locale.ROOT)));
    }

    void hide(String kind) {
        hidden.add(Kind.valueOf(kind.toUpperCase(Locale.ROOT)));
    }

    /// Returns the lines since the last call.
    List<String> drain() {
        List<String> output = lines.stream().map(Line::format).toList();
        lines.clear();
        return output;
    }

    void onCrash(Server server) {
        peers.keySet().removeIf(end -> end.server().equals(server.id));
    }

    void onEvent(Server server, Event event) {
        switch (event) {
            case Event.FromLearner(LinkId link, PeerMessage.LearnerInfo info) ->
                peers.put(new LinkEnd(server.id, link), info.server());
            case Event.ClientHandshake handshake -> clients.put(handshake.connection(), connectingClient);
            case Event.ClientRequest(ConnectionId connection, int xid, Request request, boolean _) ->
                requests.put(new RequestId(connection, xid), request);
            case Event.LinkLost(LinkId link) -> printLinkEnd(server, link, "loses its link to ");
            case Event.LogFlushed(Zxid zxid) -> print(Kind.DISKS, server, "disk: flushed " + zxid);
            case Event.EpochsSaved(long accepted, long current) ->
                print(Kind.DISKS, server, "disk: acceptedEpoch=" + accepted + " currentEpoch=" + current);
            case Event.LogTruncated(var tree, var _) ->
                print(Kind.DISKS, server, "disk: truncated the log after " + tree.zxid());
            case Event.SnapshotInstalled(Zxid zxid) -> print(Kind.DISKS, server, "disk: installed snapshot " + zxid);
            default -> {}
        }
    }

    void onEffect(Server server, Effect effect) {
        switch (effect) {
            case Effect.SendNotification(ServerId to, ElectionNotification notification) ->
                printMessage(Kind.NOTIFICATIONS, server, to.toString(), describe(notification));
            case Effect.ConnectToLeader(LinkId link, ServerId leader, long _) ->
                peers.put(new LinkEnd(server.id, link), leader);
            case Effect.SendToPeer(LinkId link, PeerMessage message) -> {
                boolean ping = message instanceof PeerMessage.LeaderPing
                        || message instanceof PeerMessage.LearnerPing
                        || message instanceof PeerMessage.Renew
                        || message instanceof PeerMessage.Renewed
                        || message instanceof PeerMessage.Expiries
                        || message instanceof PeerMessage.FormerExpiries
                        || message instanceof PeerMessage.InSync;
                printMessage(ping ? Kind.PINGS : Kind.PACKETS, server, peer(server, link), describe(message));
            }
            case Effect.SendSnapshot(LinkId link, var tree, var _) ->
                printMessage(Kind.PACKETS, server, peer(server, link), "(the tree at " + tree.zxid() + ")");
            case Effect.CloseLink(LinkId link) -> printLinkEnd(server, link, "closes its link to ");
            case Effect.SendToClient(ConnectionId connection, ServerMessage message) ->
                printReply(server, connection, message);
            case Effect.CloseConnection(ConnectionId connection, var _, var _) ->
                print(Kind.REPLIES, server, "disconnects client " + client(connection));
            case Effect.StateChanged(var state, String detail) ->
                // The detail is ZooKeeper's peer state, such as "following - broadcast".
                print(
                        Kind.STATES,
                        server,
                        "is " + state + detail.substring(state.name().length()));
            case Effect.Reconfigured(EnsembleConfig config) ->
                print(Kind.STATES, server, "activates config " + describe(config));
            case Effect.HoldEnded(long _, int kept, int closed, int resent) ->
                print(
                        Kind.STATES,
                        server,
                        "ends its hold: kept=%d closed=%d resentWrites=%d".formatted(kept, closed, resent));
            case Effect.SaveRejoin(var reason) -> print(Kind.STATES, server, "saves rejoin=" + reason);
            case Effect.HistoryChosen(var holder, var last) ->
                print(Kind.STATES, server, "accepts the history of %s up to %s".formatted(holder, last));
            case Effect.SessionExpired _ -> print(Kind.STATES, server, "expires a session");
            default -> {}
        }
    }

    void printStatus(Server server) {
        String text = "is down";
        if (server.replica != null) {
            Status status = server.replica.status();
            text = "is %s, currentEpoch=%d logged=%s applied=%s"
                    .formatted(status.state(), status.epoch(), server.disk.last(), status.zxid());
        }
        lines.add(new Line(server, text));
    }

    void printLog(Server server) {
        for (LoggedTxn txn : server.disk.history(Zxid.ZERO, server.disk.last())) {
            lines.add(new Line(server, "log: " + describe(txn)));
        }
    }

    private void printReply(Server server, ConnectionId connection, ServerMessage message) {
        if (message instanceof ServerMessage.Handshake(var response)) {
            String text = response.timeoutMillis() == 0 ? "session expired" : "session established";
            printMessage(Kind.REPLIES, server, client(connection), text);
        } else if (message instanceof ServerMessage.Notification event) {
            printMessage(Kind.REPLIES, server, client(connection), "watch event " + event.type() + " " + event.path());
        } else if (message instanceof ServerMessage.Reply(int xid, Zxid zxid, ErrorCode error, var _)) {
            Request request = requests.remove(new RequestId(connection, xid));
            if (request != null && request.op() != OpCode.PING) {
                String text = "reply to %s: %s zxid=%s".formatted(describe(request.op(), request.path()), error, zxid);
                printMessage(Kind.REPLIES, server, client(connection), text);
            }
        }
    }

    private void printLinkEnd(Server server, LinkId link, String text) {
        ServerId peer = peers.remove(new LinkEnd(server.id, link));
        if (peer != null) {
            print(Kind.STATES, server, text + peer);
        }
    }

    private void print(Kind kind, Server server, String text) {
        if (!hidden.contains(kind)) {
            lines.add(new Line(server, text));
        }
    }

    /// Consecutive copies of a message to different receivers share one line.
    private void printMessage(Kind kind, Server server, String receiver, String text) {
        if (hidden.contains(kind)) {
            return;
        }
        Line last = lines.isEmpty() ? null : lines.getLast();
        if (last != null
                && last.server().equals(server.id)
                && last.text().equals(text)
                && !last.receivers().contains(receiver)) {
            last.receivers().add(receiver);
        } else {
            lines.add(new Line(server.id, new TreeSet<>(Set.of(receiver)), text));
        }
    }

    private String peer(Server server, LinkId link) {
        return String.valueOf(peers.get(new LinkEnd(server.id, link)));
    }

    private String client(ConnectionId connection) {
        return String.valueOf(clients.get(connection));
    }

    private static String describe(ElectionNotification notification) {
        Vote vote = notification.vote();
        String candidate = vote.leader().value() == Long.MIN_VALUE
                ? "leader=none"
                : "leader=%s peerEpoch=%d zxid=%s".formatted(vote.leader(), vote.peerEpoch(), vote.zxid());
        String flag = notification.suspectsLeader() ? " suspectsLeader" : "";
        return "notification %s round=%d %s%s".formatted(notification.state(), vote.round(), candidate, flag);
    }

    private static String describe(PeerMessage message) {
        return switch (message) {
            case PeerMessage.LearnerInfo info ->
                (info.observer() ? "OBSERVERINFO" : "FOLLOWERINFO") + " acceptedEpoch=" + info.acceptedEpoch();
            case PeerMessage.LeaderInfo info -> "LEADERINFO newEpoch=" + info.newEpoch();
            case PeerMessage.AckEpoch ack ->
                "ACKEPOCH currentEpoch=" + ack.currentEpoch().orElse(-1) + " lastZxid=" + ack.lastZxid();
            case PeerMessage.Diff(Zxid zxid) -> "DIFF " + zxid;
            case PeerMessage.Trunc(Zxid zxid) -> "TRUNC " + zxid;
            case PeerMessage.Snap snap -> "SNAP " + snap.zxid();
            case PeerMessage.NewLeader newLeader -> "NEWLEADER " + newLeader.zxid();
            case PeerMessage.UpToDate _ -> "UPTODATE";
            case PeerMessage.Proposal(LoggedTxn txn) -> "PROPOSAL " + describe(txn);
            case PeerMessage.Ack(Zxid zxid) -> "ACK " + zxid;
            case PeerMessage.Commit(Zxid zxid) -> "COMMIT " + zxid;
            case PeerMessage.Inform(LoggedTxn txn) -> "INFORM " + describe(txn);
            case PeerMessage.CommitAndActivate(Zxid zxid, ServerId leader) ->
                "COMMITANDACTIVATE " + zxid + " leader=" + leader;
            case PeerMessage.InformAndActivate(LoggedTxn txn, ServerId leader) ->
                "INFORMANDACTIVATE " + describe(txn) + " leader=" + leader;
            case PeerMessage.Forward(var _, var _, Request request, var _) ->
                "REQUEST " + describe(request.op(), request.path());
            case PeerMessage.Synced _ -> "SYNC";
            case PeerMessage.LeaderPing _ -> "PING";
            case PeerMessage.LearnerPing ping ->
                "PING activeSessions=" + ping.touched().size();
            case PeerMessage.Revalidate _ -> "REVALIDATE";
            case PeerMessage.Revalidated(var _, boolean valid) -> "REVALIDATE valid=" + valid;
            case PeerMessage.HandOver(ServerId successor) -> "HANDOVER successor=" + successor;
            case PeerMessage.HandOverRequest(ServerId successor) -> "HANDOVERREQUEST successor=" + successor;
            case PeerMessage.HandOverRefused(String reason) -> "HANDOVERREFUSED " + reason;
            case PeerMessage.Renew _ -> "RENEW";
            case PeerMessage.Flushed(Zxid zxid) -> "FLUSHED " + zxid;
            case PeerMessage.Renewed _ -> "RENEWED";
            case PeerMessage.Expiries _, PeerMessage.FormerExpiries _ -> "EXPIRIES";
            case PeerMessage.LastMove(Zxid zxid) -> "LASTMOVE " + zxid;
            case PeerMessage.InSync(List<ServerId> voters, Zxid _) -> "INSYNC " + voters;
            case PeerMessage.Unrecognized(int type) -> "packet of type " + type;
        };
    }

    private static String describe(LoggedTxn logged) {
        String detail = switch (logged.txn()) {
            case Txn.Create create -> create.path();
            case Txn.CloseSession(List<String> ephemerals) -> "deleting " + ephemerals;
            case Txn.Failed(ErrorCode error) -> error.toString();
            default -> null;
        };
        return logged.zxid() + " " + describe(logged.txn().type(), detail);
    }

    private static String describe(OpCode op, @Nullable String detail) {
        String name = switch (op) {
            case CREATE_SESSION -> "createSession";
            case CLOSE_SESSION -> "closeSession";
            default -> op.name().toLowerCase(Locale.ROOT);
        };
        return detail == null ? name : name + " " + detail;
    }

    private static String describe(EnsembleConfig config) {
        return new Zxid(config.version()) + " with voters " + config.voterIds();
    }
}
