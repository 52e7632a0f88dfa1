package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.client.RequestException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Requests in flight, with a bound on their number and size. The server processes them in order.
final class Pipeline {
    private static final int MOST_BYTES = 4 * 1024 * 1024;

    /// Handles the failure of a request. Later requests are in flight already.
    interface Handler {
        void handle(RequestException failure) throws InterruptedException;
    }

    private record Sent(CompletableFuture<?> call, int bytes, Handler handler) {}

    private final int most;
    private final Deque<Sent> sent = new ArrayDeque<>();
    private long bytes;

    Pipeline(int most) {
        this.most = most;
    }

    /// Sends a request, after waiting for earlier ones if there are too many.
    ///
    /// @param size of the request, roughly
    void send(Supplier<CompletableFuture<?>> request, int size, Handler handler) throws InterruptedException {
        while (!sent.isEmpty() && (sent.size() == most || bytes + size > MOST_BYTES)) {
            settle();
        }
        sent.add(new Sent(request.get(), size, handler));
        bytes += size;
    }

    /// Waits for all requests.
    void finish() throws InterruptedException {
        while (!sent.isEmpty()) {
            settle();
        }
    }

    private void settle() throws InterruptedException {
        Sent first = sent.remove();
        bytes -= first.bytes();
        try {
            var unused = Client.await(first.call());
        } catch (RequestException e) {
            first.handler().handle(e);
        }
    }
}
