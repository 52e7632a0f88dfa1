package io.quorate.client;

import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// A request that is waiting to be sent or waiting for its reply.
///
/// @param request the request, whose paths include the chroot
/// @param path the path as the caller gave it, for error messages
/// @param sizeBytes the size of the frame, once it has been sent
record Call(Request request, @Nullable String path, CompletableFuture<Response> answer, AtomicInteger sizeBytes) {
    /// The default size limit of servers.
    private static final int DEFAULT_LIMIT_BYTES = 0xfffff;

    static Call of(Request request, @Nullable String path) {
        return new Call(request, path, new CompletableFuture<>(), new AtomicInteger());
    }

    /// The connection was lost after this was sent, perhaps because of its size: a server closes the connection
    /// without an error if a frame is too large.
    void lost(String why) {
        int bytes = sizeBytes.get();
        fail(
                Failure.CONNECTION_LOSS,
                bytes <= DEFAULT_LIMIT_BYTES
                        ? why
                        : why + "; the request has " + bytes + " bytes, and servers take " + DEFAULT_LIMIT_BYTES
                                + " unless jute.maxbuffer says more");
    }

    void fail(Failure failure, @Nullable String detail) {
        // The call is in no queue any more, so nothing else would complete it.
        while (!answer.isDone()) {
            try {
                answer.completeExceptionally(RequestException.of(failure, path, detail));
            } catch (OutOfMemoryError ignored) {
                Daemons.pauseForMemory();
            }
        }
    }
}
