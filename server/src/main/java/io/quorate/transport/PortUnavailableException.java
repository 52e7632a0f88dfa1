package io.quorate.transport;

import java.net.InetSocketAddress;

/// A required port cannot be bound. The message is one sentence for the operator.
public final class PortUnavailableException extends RuntimeException {
    /// @param purpose what the port is for: `clients`, `learners`, `elections`
    PortUnavailableException(String purpose, InetSocketAddress address, Throwable cause) {
        super("Cannot listen for %s on %s: %s".formatted(purpose, address, reason(address, cause)), cause);
    }

    private static String reason(InetSocketAddress address, Throwable cause) {
        return ListenSockets.resolved(address).isUnresolved()
                ? "the name is not known."
                : cause.getMessage() + ". Is another server running there?";
    }
}
