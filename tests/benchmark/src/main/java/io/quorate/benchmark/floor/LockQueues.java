package io.quorate.benchmark.floor;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// The minimal state for the lock recipe: the queue of each lock, and the client that watches each queued znode.
final class LockQueues {
    private static final int SEQUENTIAL_EPHEMERAL = 3;
    private static final int TYPE_AT = 4;
    private static final Stat STAT = new Stat(1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1);

    private final Map<String, SequencedSet<String>> queues = new HashMap<>();
    private final Map<String, SocketChannel> waiting = new HashMap<>();
    private int queued;
    private int last;

    /// Whether the request of `length` bytes at `at` is about a lock.
    boolean handles(ByteBuffer in, int at, int length) {
        int type = in.getInt(at + TYPE_AT);
        return type == OpCode.CREATE.code()
                ? in.getInt(at + length - Integer.BYTES) == SEQUENTIAL_EPHEMERAL
                : queued > 0;
    }

    ServerMessage.Reply answer(ClientCodec.RequestFrame frame, SocketChannel client) {
        return switch (frame.request()) {
            case Request.Create create -> reply(frame, new Response.Path(enter(String.valueOf(create.path()))));
            case Request.Watchable read
            when read.op() == OpCode.GET_CHILDREN ->
                reply(frame, new Response.Names(List.copyOf(queue(String.valueOf(read.path())))));
            case Request.Watchable read -> {
                String path = String.valueOf(read.path());
                if (!queue(lock(path)).contains(name(path))) {
                    yield ServerMessage.Reply.failed(frame.xid(), new Zxid(1), ErrorCode.NO_NODE);
                }
                waiting.put(path, client);
                yield reply(frame, new Response.StatOnly(STAT));
            }
            case Request _ -> reply(frame, new Response.Empty());
        };
    }

    private static ServerMessage.Reply reply(ClientCodec.RequestFrame frame, Response body) {
        return new ServerMessage.Reply(frame.xid(), new Zxid(1), ErrorCode.OK, body);
    }

    /// Removes the znode at `path`, and returns the client that watches it, or null.
    @Nullable
    SocketChannel leave(String path) {
        if (queue(lock(path)).remove(name(path))) {
            queued--;
        }
        return waiting.remove(path);
    }

    private String enter(String prefix) {
        String path = prefix + String.format("%010d", last++);
        queue(lock(path)).add(name(path));
        queued++;
        return path;
    }

    private SequencedSet<String> queue(String lock) {
        return queues.computeIfAbsent(lock, _ -> new LinkedHashSet<>());
    }

    private static String lock(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
