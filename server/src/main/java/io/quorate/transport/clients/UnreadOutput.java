package io.quorate.transport.clients;

import java.util.function.LongSupplier;

/// Exposes how many bytes clients have not read yet, for back-pressure. Thread-safe.
public final class UnreadOutput {
    private UnreadOutput() {}

    public static LongSupplier of(ClientListener clients) {
        return clients.waitingOutput()::get;
    }
}
