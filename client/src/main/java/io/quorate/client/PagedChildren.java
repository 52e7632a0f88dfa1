package io.quorate.client;

import io.quorate.protocol.client.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Lists children that may not fit into one reply. Quorate's servers return them in pages, each starting after
/// a given name. Other servers report that the page's path does not exist; then one request gets all children.
final class PagedChildren {
    /// Fewer children always fit into one reply.
    static final int MANY = 2000;

    private static final String PARTS = "zookeeper_children";

    private final Client client;
    private final String path;
    private final String parts;
    private final List<String> names = new ArrayList<>();

    PagedChildren(Client client, String path) {
        this.client = client;
        this.path = path;
        parts = path.equals("/") ? "/" + PARTS : path + "/" + PARTS;
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    CompletableFuture<Response.NamesAndStat> ask() {
        CompletableFuture<Response.NamesAndStat> paged = behind(null).thenCompose(this::goOn);
        return paged.handle((all, failure) -> failure == null ? paged : instead(failure))
                .thenCompose(result -> result);
    }

    CompletableFuture<Response.NamesAndStat> behind(@Nullable String name) {
        return client.getChildren(name == null ? parts : parts + "/" + name, false);
    }

    private CompletableFuture<Response.NamesAndStat> goOn(Response.NamesAndStat part) {
        names.addAll(part.names());
        return part.names().isEmpty()
                ? CompletableFuture.completedFuture(new Response.NamesAndStat(List.copyOf(names), part.stat()))
                : behind(part.names().get(part.names().size() - 1)).thenCompose(this::goOn);
    }

    private CompletableFuture<Response.NamesAndStat> instead(Throwable failure) {
        Throwable cause = Client.cause(failure);
        return cause instanceof RequestException e && e.is(Failure.NO_NODE)
                ? client.getChildren(path, false)
                : CompletableFuture.failedFuture(cause);
    }
}
