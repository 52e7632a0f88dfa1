package io.quorate.simulation.client;

import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import org.jspecify.annotations.Nullable;

/// Owns a connection that uses a wrong session password. The history checker verifies that it is rejected.
final class WrongPasswordClient implements RecordedConnection.Listener {
    @Override
    public void onHandshake(RecordedConnection line, ServerMessage.Handshake handshake) {
        line.close();
    }

    @Override
    public void onReply(RecordedConnection line, @Nullable Request request, ServerMessage.Reply reply) {}

    @Override
    public void onEvent(RecordedConnection line, ServerMessage.Notification notification) {}

    @Override
    public void onConnectionLost(RecordedConnection line) {}
}
