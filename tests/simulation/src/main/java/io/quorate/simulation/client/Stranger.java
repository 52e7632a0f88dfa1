package io.quorate.simulation.client;

import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import org.jspecify.annotations.Nullable;

/// Owns a connection that uses a wrong session password. The history checker verifies that it is rejected.
final class Stranger implements Line.Owner {
    @Override
    public void welcomed(Line line, ServerMessage.Handshake handshake) {
        line.close();
    }

    @Override
    public void answered(Line line, @Nullable Request request, ServerMessage.Reply reply) {}

    @Override
    public void notified(Line line, ServerMessage.Notification notification) {}

    @Override
    public void lost(Line line) {}
}
