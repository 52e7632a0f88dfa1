package io.quorate.simulation.client;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What a client remembers from its replies: the last seen versions, and sequential znodes that it can delete
/// later.
final class ClientMemory {
    private static final int MAX_REMEMBERED = 40;

    private final SortedMap<String, Integer> versions = new TreeMap<>();
    private final ArrayDeque<String> sequential = new ArrayDeque<>();
    private @Nullable String missed;

    int versionOf(String path) {
        return versions.getOrDefault(path, 0);
    }

    /// Removes and returns a known sequential znode; null if there is none.
    @Nullable
    String takeSequential() {
        return sequential.poll();
    }

    int sequential() {
        return sequential.size();
    }

    /// The last path that failed with NO_NODE; null if there is none.
    @Nullable
    String takeMissed() {
        String path = missed;
        missed = null;
        return path;
    }

    void onReply(Request request, ErrorCode error, Response response) {
        if (error == ErrorCode.NO_NODE) {
            missed(request);
        }
        if (error != ErrorCode.OK) {
            return;
        }
        switch (response) {
            case Response.Path(String path) when request.op() == OpCode.CREATE -> created(request, path);
            case Response.Created(String path, Stat _) -> created(request, path);
            case Response.StatOnly(Stat stat) -> rememberVersion(request, stat);
            case Response.Data(byte[] _, Stat stat) -> rememberVersion(request, stat);
            case Response.Names(List<String> names) -> listed(request, names);
            case Response.NamesAndStat(List<String> names, Stat _) -> listed(request, names);
            default -> {
                // Nothing to remember.
            }
        }
    }

    private void missed(Request request) {
        String path = missing(request);
        // Skip quota znodes, which are created in pairs, and page paths, which are not znodes.
        missed = path == null || path.contains("/zookeeper") ? null : path;
    }

    private static @Nullable String missing(Request request) {
        return switch (request) {
            case Request.Watchable watchable -> watchable.path();
            case Request.SetData setData -> setData.path();
            // For a create, the missing znode is the parent.
            case Request.Create(OpCode _, String path, var _, var _, int _, long _)
            when path != null && !path.contains("..") -> ZnodePath.parent(path);
            default -> null;
        };
    }

    private void rememberVersion(Request request, Stat stat) {
        String path = switch (request) {
            case Request.Watchable watchable -> watchable.path();
            case Request.SetData setData -> setData.path();
            default -> null;
        };
        if (path != null && (versions.size() < MAX_REMEMBERED || versions.containsKey(path))) {
            versions.put(path, stat.version());
        }
    }

    private void created(Request request, @Nullable String path) {
        if (path != null && request instanceof Request.Create create && !path.equals(create.path())) {
            remember(path);
        }
    }

    private void listed(Request request, List<String> names) {
        if (request instanceof Request.Watchable(OpCode _, String parent, boolean _)
                && parent != null
                && !parent.contains("/zookeeper")) {
            // All clients list these znodes, so each remembers only a quarter of them.
            for (int i = names.size() & 3; i < names.size(); i += 4) {
                String name = names.get(i);
                if (name.startsWith(Paths.SEQUENTIAL_PREFIX)) {
                    remember(parent.equals("/") ? "/" + name : parent + "/" + name);
                }
            }
        }
    }

    private void remember(String path) {
        if (!sequential.contains(path) && sequential.size() < MAX_REMEMBERED) {
            sequential.add(path);
        }
    }
}
