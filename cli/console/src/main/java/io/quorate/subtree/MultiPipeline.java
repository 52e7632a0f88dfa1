package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import io.quorate.protocol.client.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Sends any number of creates and deletes, in order, in as few multis as the size limit of a request allows.
public final class MultiPipeline {
    public static final int DEFAULT_OPERATIONS = 1000;

    /// Well below the default size limit of a request, 1 MiB.
    public static final int DEFAULT_BYTES = 512 * 1024;

    /// The size of an operation without its path, data and ACL, rounded up.
    private static final int OPERATION_BYTES = 50;

    /// Handles a multi that has failed, so that none of its operations was applied.
    public interface Handler {
        Handler FAIL = (operations, failure) -> {
            throw failure;
        };

        void handle(List<Request> operations, RequestException failure) throws InterruptedException;
    }

    private final Client client;
    private final Pipeline pipeline;
    private final int maxOperations;
    private final int maxBytes;
    private final Handler handler;
    private final List<Request> batch = new ArrayList<>();
    private int bytes;
    private final AtomicLong applied = new AtomicLong();

    /// @param maxInFlight with 1, no multi is sent after one whose handler throws
    /// @param maxOperations per multi; a smaller number than 1 counts as 1
    public MultiPipeline(Client client, int maxInFlight, int maxOperations, int maxBytes, Handler handler) {
        this.client = client;
        this.pipeline = new Pipeline(maxInFlight);
        this.maxOperations = maxOperations;
        this.maxBytes = maxBytes;
        this.handler = handler;
    }

    /// An upper bound for the size of an operation.
    public static int sizeBytes(Request operation) {
        int size = OPERATION_BYTES + bytesOf(String.valueOf(operation.path()));
        if (operation instanceof Request.Create create) {
            size += create.data() == null ? 0 : create.data().length;
            if (create.acl() != null) {
                for (Acl entry : create.acl()) {
                    size += entry == null
                            ? 0
                            : 20
                                    + bytesOf(entry.identity().scheme()
                                            + entry.identity().id());
                }
            }
        }
        return size;
    }

    private static int bytesOf(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    public void add(Request operation) throws InterruptedException {
        int size = sizeBytes(operation);
        if (batch.size() >= maxOperations || bytes + size > maxBytes) {
            send();
        }
        batch.add(operation);
        bytes += size;
    }

    /// Sends the last operations and waits for all replies.
    public void finish(Iterable<? extends Request> last) throws InterruptedException {
        for (Request operation : last) {
            add(operation);
        }
        send();
        pipeline.finish();
    }

    /// The number of operations in the multis that were sent and have not failed. Any thread may call this.
    public long applied() {
        return applied.get();
    }

    private void send() throws InterruptedException {
        if (batch.isEmpty()) {
            return;
        }
        List<Request> operations = List.copyOf(batch);
        pipeline.send(() -> client.multi(operations), bytes, failure -> {
            applied.addAndGet(-operations.size());
            handler.handle(operations, failure);
        });
        applied.addAndGet(operations.size());
        batch.clear();
        bytes = 0;
    }
}
