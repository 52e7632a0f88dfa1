package io.quorate.simulation.fuzz;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ClientCodec.ReplyFrame;
import io.quorate.protocol.client.ClientCodec.RequestFrame;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.util.Arrays;

/// Fuzz targets for the client protocol. An input is one frame without its length prefix.
final class ClientTargets {
    private ClientTargets() {}

    static void handshake(byte[] frame) throws Exception {
        ConnectRequest request = GuardedDecoder.decodeOrNull(frame, () -> ClientCodec.readConnectRequest(frame));
        if (request != null) {
            byte[] written = ZooKeeperRecords.encoded(out -> ClientCodec.writeConnectRequest(request, out));
            DeepEquality.check(request, ClientCodec.readConnectRequest(written));
        }
        ConnectResponse response = GuardedDecoder.decodeOrNull(frame, () -> ClientCodec.readConnectResponse(frame));
        if (response != null) {
            byte[] written = written(new ServerMessage.Handshake(response));
            DeepEquality.check(response, ClientCodec.readConnectResponse(written));
        }
    }

    static void request(byte[] frame) throws Exception {
        RequestFrame request = GuardedDecoder.decodeOrNull(frame, () -> ClientCodec.readRequest(frame));
        if (request != null) {
            byte[] written =
                    ZooKeeperRecords.encoded(out -> ClientCodec.writeRequest(request.xid(), request.request(), out));
            DeepEquality.check(request, ClientCodec.readRequest(written));
        }
    }

    /// The first byte is the opcode of the request, because a reply does not contain it.
    static void reply(byte[] input) throws Exception {
        OpCode op = input.length == 0 ? null : OpCode.of(input[0]);
        if (op == null) {
            return;
        }
        byte[] frame = Arrays.copyOfRange(input, 1, input.length);
        ServerMessage message = GuardedDecoder.decodeOrNull(input, () -> read(op, frame));
        if (message != null) {
            DeepEquality.check(message, read(op, written(message)));
        }
    }

    private static ServerMessage read(OpCode op, byte[] frame) {
        ReplyFrame reply = ClientCodec.readReply(frame);
        if (reply.xid() == ClientCodec.NOTIFICATION_XID) {
            return ClientCodec.readNotification(reply.zxid(), reply.body());
        }
        ErrorCode error = ErrorCode.of(reply.errorCode());
        return error == ErrorCode.OK
                ? new ServerMessage.Reply(reply.xid(), reply.zxid(), error, ClientCodec.readResponse(op, reply.body()))
                : new ServerMessage.Reply(reply.xid(), reply.zxid(), error, new Response.Empty());
    }

    private static byte[] written(ServerMessage message) {
        return ZooKeeperRecords.encoded(out -> ClientCodec.writeMessage(message, out));
    }
}
