package io.quorate.test.server;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Holds the traffic of one connection while its client is cut off, and delivers it late, as TCP does after an
/// outage. The server's closing of the connection is held, too.
///
/// The socket is still read, to answer pings and to notice when the client gives up. Frames are held before they
/// are encrypted, so that ping replies can overtake them on a TLS connection.
final class ClientGate {
    /// Beyond this, the held traffic is discarded, and the connection is closed when the fault ends.
    static final long MAX_HELD_BYTES = 8 << 20;

    /// About the memory that a held frame takes besides its bytes.
    private static final int FRAME_OVERHEAD_BYTES = 100;

    private static final ServerMessage PING_REPLY =
            new ServerMessage.Reply(ClientCodec.PING_XID, Zxid.ZERO, ErrorCode.OK, new Response.Empty());

    private final ClientChannel channel;
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private @Nullable Isolation isolation;
    private long heldBytes;
    private boolean hasLostTraffic;
    private boolean hasSentConnectResponse;

    ClientGate(ClientChannel channel) {
        this.channel = channel;
    }

    boolean isShut() {
        return isolation != null;
    }

    void shut(Isolation how) {
        isolation = how;
        if (how == Isolation.DISCONNECTED || (how == Isolation.UNNOTICED && !hasSentConnectResponse)) {
            channel.close();
            return;
        }
        if (!hasSentConnectResponse) {
            loseTraffic();
        } else if (how == Isolation.UNNOTICED) {
            // The reply to the client's last ping may be held.
            sendPingReply();
        }
        channel.resume();
    }

    /// Shuts a new connection, whose connect request no server will see.
    ///
    /// @param timeoutMillis the negotiated timeout of the session
    void shut(Isolation how, ConnectRequest request, int timeoutMillis) {
        if (how == Isolation.UNNOTICED) {
            var response = new ConnectResponse(
                    timeoutMillis, request.session(), request.password(), request.hasReadOnlyFlag(), false);
            send(ClientChannel.frame(new ServerMessage.Handshake(response)));
        }
        loseTraffic();
        shut(how);
    }

    /// Delivers the held traffic in both directions.
    void open() {
        isolation = null;
        heldBytes = 0;
        if (hasLostTraffic) {
            channel.close();
        }
        while (!held.isEmpty()) {
            held.remove().run();
        }
    }

    /// Passes a request on to the server by running `deliver`, now or when the gate opens.
    void receive(OpCode op, int bytes, Runnable deliver) {
        if (isolation != Isolation.UNNOTICED) {
            pass(bytes, deliver);
        } else if (op == OpCode.CLOSE_SESSION) {
            // A client that never times out would wait for this reply forever, and a failing test would hang.
            channel.close();
        } else {
            // Not only for pings: a client that keeps sending requests does not ping.
            sendPingReply();
            if (op != OpCode.PING) {
                pass(bytes, deliver);
            }
        }
    }

    private void sendPingReply() {
        channel.send(ClientChannel.frame(PING_REPLY));
    }

    void send(ByteBuffer bytes) {
        pass(bytes.remaining(), () -> {
            hasSentConnectResponse = true;
            channel.send(bytes);
        });
    }

    /// Closes the connection after all earlier output.
    void finish() {
        pass(0, channel::finish);
    }

    private void pass(int bytes, Runnable deliver) {
        if (isolation == null) {
            deliver.run();
        } else if (!hasLostTraffic) {
            held.add(deliver);
            heldBytes += bytes + FRAME_OVERHEAD_BYTES;
            if (heldBytes > MAX_HELD_BYTES) {
                loseTraffic();
            }
        }
    }

    private void loseTraffic() {
        hasLostTraffic = true;
        held.clear();
    }
}
