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

    /// A znode that this client may not read exists.
    static boolean exists(Client client, String path) throws InterruptedException {
        return awaitUnless(Failure.NO_AUTH, client.exists(path, false))
                .map(Optional::isPresent)
                .orElse(true);
    }

    /// Whether the server has refused the request, so that it had no effect.
    static boolean isRejection(RequestException e) {
        return switch (e.failure()) {
            case NO_AUTH,
                    NO_NODE,
                    NODE_EXISTS,
                    NO_CHILDREN_FOR_EPHEMERALS,
                    INVALID_ACL,
                    QUOTA_EXCEEDED,
                    BAD_ARGUMENTS -> true;
            case null, default -> false;
        };
    }
}
