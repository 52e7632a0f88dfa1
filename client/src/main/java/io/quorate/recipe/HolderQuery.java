package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Reads the owner of the first znode in the queue of a lock. The result is empty if the queue is, and an empty
/// text if the znode has no data or must not be read.
public final class HolderQuery extends Recipe<Optional<String>> {
    HolderQuery(Link link, String path) {
        super(link, path);
    }

    @Override
    void advance() {
        readCurrent(Requests.getChildren(path), reply -> {
            List<String> names = Requests.children(reply);
            String first = names == null ? null : QueueNames.first(names);
            if (first != null) {
                send(Requests.getData(path + "/" + first), this::onData);
            } else if (names != null) {
                finishWith(Optional.empty());
            } else {
                failUnlessTemporary(reply, path);
            }
        });
    }

    private void onData(Reply reply) {
        if (!reply.isTemporary() && !reply.is(ErrorCode.NO_NODE)) {
            byte[] data = reply.body() instanceof Response.Data found ? found.data() : null;
            finishWith(Optional.of(data == null ? "" : new String(data, StandardCharsets.UTF_8)));
        }
    }
}
