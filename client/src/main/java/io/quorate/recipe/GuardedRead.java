package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;
import java.util.Objects;
import java.util.Optional;

/// Reads the data of a znode with all writes of a lock's earlier holders. As a rule, that needs no `sync`. The result
/// is empty if the znode is missing.
public final class GuardedRead extends Recipe<Optional<byte[]>> {
    private final Contender holder;

    GuardedRead(Contender holder, String path) {
        super(holder.link, path);
        this.holder = holder;
    }

    @Override
    void advance() {
        if (holder.mayLag) {
            readAfterEarlierWrites(Requests.getData(path), this::onData);
        } else {
            send(Requests.getData(path), this::onData);
        }
    }

    private void onData(Reply reply) {
        if (reply.body() instanceof Response.Data found) {
            finishWith(Optional.of(Objects.requireNonNullElse(found.data(), new byte[0])));
        } else if (reply.is(ErrorCode.NO_NODE)) {
            finishWith(Optional.empty());
        } else {
            failUnlessTemporary(reply, path);
        }
    }
}
