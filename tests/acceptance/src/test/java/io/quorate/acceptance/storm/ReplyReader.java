package io.quorate.acceptance.storm;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ClientCodec.ReplyFrame;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.util.ArrayDeque;
import java.util.Iterator;

/// Decodes the replies on one connection, which requires knowing their requests. Thread-safe.
final class ReplyReader {
    private record PendingRequest(int xid, OpCode op) {}

    private final ArrayDeque<PendingRequest> outstanding = new ArrayDeque<>();
    private boolean handshakeRead;

    synchronized void asked(int xid, Request request) {
        outstanding.add(new PendingRequest(xid, request.op()));
    }

    synchronized ServerMessage read(byte[] frame) {
        if (!handshakeRead) {
            handshakeRead = true;
            return new ServerMessage.Handshake(ClientCodec.readConnectResponse(frame));
        }
        ReplyFrame reply = ClientCodec.readReply(frame);
        if (reply.xid() == ClientCodec.NOTIFICATION_XID) {
            return ClientCodec.readNotification(reply.zxid(), reply.body());
        }
        // Takes the oldest request with this xid. The history checker verifies the order.
        OpCode op = OpCode.PING;
        for (Iterator<PendingRequest> it = outstanding.iterator(); it.hasNext(); ) {
            PendingRequest asked = it.next();
            if (asked.xid() == reply.xid()) {
                op = asked.op();
                it.remove();
                break;
            }
        }
        ErrorCode error = ErrorCode.of(reply.errorCode());
        Response body = error == ErrorCode.OK ? ClientCodec.readResponse(op, reply.body()) : new Response.Empty();
        return new ServerMessage.Reply(reply.xid(), reply.zxid(), error, body);
    }
}
