package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;
import java.util.Optional;

/// Reads the data or the children of a znode, from a server that has caught up. The result is empty if it is missing.
public final class ZnodeRead extends Recipe<Optional<Response>> {
    private final boolean lists;

    ZnodeRead(RecipeContext link, String path, boolean lists) {
        super(link, path);
        this.lists = lists;
    }

    @Override
    void advance() {
        readCurrent(lists ? Requests.getChildren(path) : Requests.getData(path), reply -> {
            link.recent.onReply(reply, link.now());
            if (reply.isOk() || reply.is(ErrorCode.NO_NODE)) {
                finishWith(Optional.ofNullable(reply.body()));
            } else {
                failUnlessTemporary(reply, path);
            }
        });
    }
}
