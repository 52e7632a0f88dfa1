package io.quorate.acceptance.harness;

import io.quorate.harness.FrameSocket;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import java.io.IOException;
import java.util.List;

/// A connection that also sends the frames of Quorate's codec.
public final class FrameConnection extends FrameSocket {
    public FrameConnection(int port, int timeoutMillis) throws IOException {
        super(port, timeoutMillis);
    }

    public void send(JuteWriter frame) throws IOException {
        send(List.of(frame.toByteArray()));
    }

    public void send(ConnectRequest handshake) throws IOException {
        var frame = new JuteWriter();
        ClientCodec.writeConnectRequest(handshake, frame);
        send(frame);
    }
}
