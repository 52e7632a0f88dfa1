package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Requests for which one kind of failure is a normal result.
public final class Calls {
    private Calls() {}

    /// Waits for the reply. Returns empty if the request fails with `expected`, and throws all other failures.
    public static <T> Optional<T> awaitUnless(Failure expected, CompletableFuture<T> call) throws InterruptedException {
        try {
            return Optional.of(Client.await(call));
        } catch (RequestException e) {
            if (e.is(expected)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
