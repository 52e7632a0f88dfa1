package io.quorate.simulation.history;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.ZnodeVersion;
import java.util.List;
import java.util.Objects;

/// A scripted history. Txns are committed in epoch 1, and replies are correct unless a test falsifies them.
final class ScriptedHistory {
    static final SessionId S1 = new SessionId(0x1000);
    static final SessionId S2 = new SessionId(0x2000);

    final Reference reference = new Reference();
    private final HistoryChecker historyChecker;
    private long now;
    private int counter;

    ScriptedHistory(boolean live) {
        historyChecker =
                live ? HistoryChecker.live(reference, false, reference::at) : HistoryChecker.offline(reference);
    }

    static Zxid zxid(int counter) {
        return Zxid.of(1, counter);
    }

    HistoryChecker historyChecker() {
        return historyChecker;
    }

    // ---- txns

    /// @return the zxid of the txn
    Zxid commit(SessionId session, int cxid, Txn txn) {
        TxnHeader header = new TxnHeader(session, cxid, zxid(++counter), 5);
        reference.commit(header, txn);
        historyChecker.committed(header, txn);
        return header.zxid();
    }

    Zxid create(SessionId session, int cxid, String path) {
        int cversion = Objects.requireNonNull(reference.at(reference.last()).find("/"))
                        .stat()
                        .cversion()
                + 1;
        return commit(session, cxid, new Txn.Create(OpCode.CREATE, path, data(0), Acl.OPEN, false, cversion, 0));
    }

    Zxid setData(SessionId session, int cxid, String path, int version) {
        return commit(session, cxid, new Txn.SetData(OpCode.SET_DATA, path, data(version), version));
    }

    static byte[] data(int version) {
        return new byte[] {(byte) version};
    }

    // ---- clients

    /// Opens a new session. The client has the same number as the connection.
    void openSession(long connection, SessionId session) {
        connecting(connection, SessionId.NONE, Zxid.ZERO);
        commit(session, 0, new Txn.CreateSession(4000));
        connected(connection, session);
    }

    void connecting(long connection, SessionId session, Zxid seen) {
        connecting(connection, session, session.password(), seen);
    }

    void connecting(long connection, SessionId session, byte[] password, Zxid seen) {
        ConnectRequest request = new ConnectRequest(0, seen, 4000, session, password, true, false);
        historyChecker.record(
                new ClientEvent.Connecting(connection, ++now, (int) connection, new ServerId(connection), request));
    }

    void connected(long connection, SessionId session) {
        historyChecker.record(new ClientEvent.Connected(
                connection, ++now, new ConnectResponse(4000, session, session.password(), true, false)));
    }

    void resume(long connection, SessionId session, Zxid seen) {
        connecting(connection, session, seen);
        connected(connection, session);
    }

    void send(long connection, int xid, Request request) {
        historyChecker.record(new ClientEvent.RequestSent(connection, ++now, xid, request));
    }

    void reply(long connection, int xid, Zxid zxid, ErrorCode error, Response body) {
        historyChecker.record(
                new ClientEvent.ReplyReceived(connection, ++now, new ServerMessage.Reply(xid, zxid, error, body)));
    }

    void reply(long connection, int xid, Zxid zxid, Response body) {
        reply(connection, xid, zxid, ErrorCode.OK, body);
    }

    void event(long connection, EventType type, String path, Zxid zxid) {
        historyChecker.record(
                new ClientEvent.EventReceived(connection, ++now, new ServerMessage.Notification(type, path, zxid)));
    }

    void disconnect(long connection) {
        historyChecker.record(new ClientEvent.Lost(connection, ++now));
    }

    // ---- common requests and replies

    void sendCreate(long connection, int xid, String path) {
        send(connection, xid, new Request.Create(OpCode.CREATE, path, data(0), List.copyOf(Acl.OPEN), 0, 0));
    }

    void sendSetData(long connection, int xid, String path, int version) {
        send(connection, xid, new Request.SetData(path, data(version), -1));
    }

    /// The client creates a znode and receives the reply.
    Zxid created(long connection, SessionId session, int xid, String path) {
        sendCreate(connection, xid, path);
        Zxid zxid = create(session, xid, path);
        reply(connection, xid, zxid, new Response.Path(path));
        return zxid;
    }

    /// The client sets data and receives the reply.
    Zxid changed(long connection, SessionId session, int xid, String path, int version) {
        sendSetData(connection, xid, path, version);
        Zxid zxid = setData(session, xid, path, version);
        replyStat(connection, xid, zxid, path);
        return zxid;
    }

    void replyStat(long connection, int xid, Zxid zxid, String path) {
        reply(connection, xid, zxid, new Response.StatOnly(at(zxid, path).clientStat()));
    }

    void sendGetData(long connection, int xid, String path, boolean watch) {
        send(connection, xid, new Request.Watchable(OpCode.GET_DATA, path, watch));
    }

    void replyData(long connection, int xid, Zxid zxid, String path) {
        ZnodeVersion znode = at(zxid, path);
        reply(connection, xid, zxid, new Response.Data(znode.data(), znode.clientStat()));
    }

    /// A read of the state after a txn.
    void reads(long connection, int xid, Zxid zxid, String path, boolean watch) {
        sendGetData(connection, xid, path, watch);
        replyData(connection, xid, zxid, path);
    }

    private ZnodeVersion at(Zxid zxid, String path) {
        return Objects.requireNonNull(reference.at(zxid).find(path));
    }
}
