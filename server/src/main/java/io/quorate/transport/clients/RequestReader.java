package io.quorate.transport.clients;

import io.quorate.model.OpCode;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.replica.Event;
import io.quorate.transport.accounts.RequestScheduler.Sender;
import io.quorate.transport.clients.statistics.CloseReason;

/// Reads the requests of a session, frame by frame, while the global limits allow it. Runs on the connection's
/// event loop.
record RequestReader(ClientListener listener) {

    /// Returns whether a complete request was consumed.
    boolean read(ClientConnection connection, IncomingFrames incoming) {
        int length = incoming.length();
        int max = listener.settings().requests().maxFrameBytes();
        if (length < 0) {
            connection.close(CloseReason.FRAME_LENGTH, "length " + length + ", expected 0 to " + max);
            return false;
        }
        if (length > max) {
            connection.close(
                    CloseReason.REQUEST_TOO_LARGE,
                    "session " + connection.session() + " sent " + length + " bytes, but jute.maxbuffer is " + max);
            return false;
        }
        boolean whole = incoming.isComplete(length);
        if (!hasRoomFor(connection, length, whole) || !whole) {
            return false;
        }
        dispatch(connection, connection.delivery().requestBatch().frame(incoming, length));
        return true;
    }

    private void dispatch(ClientConnection connection, JuteReader frame) {
        int length = frame.remaining();
        ClientCodec.RequestFrame request;
        try {
            request = ClientCodec.readRequest(frame);
        } catch (MalformedException e) {
            connection.close(CloseReason.BAD_REQUEST, String.valueOf(e.getMessage()));
            return;
        }
        if (request.request() instanceof Request.Malformed(OpCode op, String reason)
                && (op == OpCode.AUTH || op == OpCode.SASL)) {
            // As in ZooKeeper, malformed credentials get no reply.
            connection.close(CloseReason.BAD_REQUEST, op + ": " + reason);
            return;
        }
        OpCode operation = request.request().op();
        boolean late = connection.limits().begin(length, operation);
        if (late) {
            logRejection(connection, operation);
        }
        connection.onRequest(request.request(), operation, request.xid(), length);
        Sender sender = connection.account().sender();
        Request effective = late ? new Request.Throttled(operation) : request.request();
        connection
                .delivery()
                .requestBatch()
                .add(
                        new Event.ClientRequest(connection.id(), request.xid(), effective, connection.takeBacklog()),
                        sender,
                        operation.kind() == OpCode.Kind.WRITE,
                        length);
    }

    private void logRejection(ClientConnection connection, OpCode operation) {
        TransportSettings.Requests limits = listener.settings().requests();
        listener.warnings()
                .log(
                        "Rejected {} of session {} at {}: it waited longer than throttled_op_wait_time ({} ms). Raise"
                                + " that key or request_throttle_max_requests ({}), or reduce the load",
                        operation,
                        connection.session(),
                        connection.remote(),
                        limits.maxWaitMillis(),
                        limits.throttle());
    }

    /// Whether the next request may proceed. If not, its connection is queued or closed.
    private boolean hasRoomFor(ClientConnection connection, int length, boolean whole) {
        if (listener.requestThrottle().exceedsLarge(length)) {
            connection.close(
                    CloseReason.TOO_LARGE_REQUESTS,
                    "length " + length + " in addition to the requests in flight, expected at most "
                            + listener.settings().requests().large().maxBytes() + " together");
            return false;
        }
        if (!connection.limits().hasRoomFor(length, whole)) {
            connection.limits().enqueue(connection, length);
            return false;
        }
        return true;
    }
}
