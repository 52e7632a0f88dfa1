package io.quorate.benchmark.load;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The znodes that clients work on, and requests for them with the expected replies.
public final class Znodes {
    public static final int CONTENT_BYTES = 100;
    public static final int STAT_BYTES = 68;

    /// The bytes of a reply before its body.
    private static final int BEFORE_BODY_BYTES = 16;

    /// The deletes per multi, which keeps it far below {@link RequestSource#MAX_FRAME_BYTES}.
    private static final int DELETES_AT_ONCE = 200;

    public static final Stat STAT = new Stat(1, 1, 0, 0, 0, 0, 0, 0, CONTENT_BYTES, 0, 1);

    private Znodes() {}

    /// The paths of `count` znodes below a parent.
    public static List<String> below(String parent, int count) {
        return IntStream.range(0, count).mapToObj(i -> parent + "/" + i).toList();
    }

    /// Each znode has different data, so that a reply for the wrong znode is detected.
    public static byte[] content(String path) {
        return Arrays.copyOf(path.getBytes(StandardCharsets.UTF_8), CONTENT_BYTES);
    }

    public static Request create(String path) {
        return new Request.Create(OpCode.CREATE, path, content(path), List.copyOf(Acl.OPEN), 0, 0);
    }

    /// Deletes the znodes in batches.
    public static Stream<Request> deleteAll(List<String> paths) {
        return IntStream.iterate(0, first -> first < paths.size(), first -> first + DELETES_AT_ONCE)
                .mapToObj(first -> new Request.Multi(
                        OpCode.MULTI,
                        paths.subList(first, Math.min(first + DELETES_AT_ONCE, paths.size())).stream()
                                .map(path -> (Request) new Request.Delete(path, -1))
                                .toList()));
    }

    public static Repeated.Exchange get(String path) {
        byte[] body = body(new Response.Data(content(path), STAT));
        return new Repeated.Exchange(
                new Request.Watchable(OpCode.GET_DATA, path, false),
                Arrays.copyOf(body, body.length - STAT_BYTES),
                body.length);
    }

    /// Checks the number of children and the size of the reply, as the order differs between servers.
    public static Repeated.Exchange list(String parent, List<String> paths) {
        int bytes = paths.stream()
                .mapToInt(path -> Integer.BYTES + path.length() - parent.length() - 1)
                .sum();
        return new Repeated.Exchange(
                new Request.Watchable(OpCode.GET_CHILDREN, parent, false),
                ByteBuffer.allocate(Integer.BYTES).putInt(paths.size()).array(),
                Integer.BYTES + bytes);
    }

    /// @param bytes the size of the data
    public static Repeated.Exchange set(String path, int bytes) {
        byte[] data = Arrays.copyOf(content(path), bytes);
        return new Repeated.Exchange(new Request.SetData(path, data, -1), new byte[0], STAT_BYTES);
    }

    static byte[] body(Response response) {
        var out = new JuteWriter();
        ClientCodec.writeMessage(new ServerMessage.Reply(1, new Zxid(1), ErrorCode.OK, response), out);
        byte[] message = out.toByteArray();
        return Arrays.copyOfRange(message, BEFORE_BODY_BYTES, message.length);
    }
}
