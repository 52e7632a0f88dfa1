package io.quorate.operation;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.Weight;
import io.quorate.tree.Znode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// listRecursive: returns the paths of a znode's descendants in breadth-first order, up to the caller's limit.
/// A znode that the caller may not read is skipped with its subtree. If the reply would be too large, the
/// request fails with BAD_ARGUMENTS, and the caller must lower its limit.
final class ListRecursive {
    private ListRecursive() {}

    static Answer read(Request.ListRecursive request, Caller caller, ReadContext context) {
        String path = request.path();
        if (path == null) {
            return Answer.failed(ErrorCode.MARSHALLING_ERROR);
        }
        Znode top = context.find(path);
        if (top == null) {
            return Answer.failed(ErrorCode.NO_NODE);
        }
        if (!context.allows(top, Acl.READ, caller)) {
            return Answer.failed(ErrorCode.NO_AUTH);
        }
        List<String> paths = list(new Found(path.isEmpty() ? ZnodePath.ROOT : path, top), request, caller, context);
        return paths == null ? Answer.failed(ErrorCode.BAD_ARGUMENTS) : Answer.of(new Response.Names(paths));
    }

    private record Found(String path, Znode znode) {}

    /// @return null if the reply would exceed the size limit
    private static @Nullable List<String> list(
            Found top, Request.ListRecursive request, Caller caller, ReadContext context) {
        long limit = Integer.toUnsignedLong(request.limit());
        List<String> paths = new ArrayList<>();
        long bytes = 0;
        Deque<Found> left = new ArrayDeque<>(List.of(top));
        while (!left.isEmpty()) {
            Found parent = left.remove();
            for (Znode child : parent.znode.childZnodes()) {
                if (paths.size() >= limit) {
                    return paths;
                }
                if (context.allows(child, Acl.READ, caller)) {
                    String path = ZnodePath.child(parent.path, child.ownName());
                    paths.add(path);
                    bytes += Weight.ofChild(path, false, null);
                    if (!context.limits().allowsBytes(bytes)) {
                        return null;
                    }
                    if (child.childCount() > 0) {
                        left.add(new Found(path, child));
                    }
                }
            }
        }
        return paths;
    }
}
