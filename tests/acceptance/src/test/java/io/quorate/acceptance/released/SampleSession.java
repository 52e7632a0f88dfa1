package io.quorate.acceptance.released;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// A session with znodes of several kinds and a watch, so that replies have their optional fields. It writes the
/// protocol itself, because `record-release` has no client library but that of the release under test.
final class SampleSession implements AutoCloseable {
    /// The top znode, which names metrics.
    static final String NAMESPACE = "sample";

    private static final int CREATE = 1;
    private static final int GET_DATA = 4;
    private static final int SET_DATA = 5;
    private static final int CLOSE = -11;
    private static final int NODE_EXISTS = -110;
    private static final int ALL_PERMISSIONS = 31;
    private static final int TIMEOUT_MILLIS = 600_000;

    /// A server notes a digest after so many txns.
    private static final int DIGEST_TXNS = 128;

    private final String root = "/" + NAMESPACE + "/" + UUID.randomUUID();
    private final Socket socket;
    private final DataInputStream in;
    private final long id;
    private int xid;

    SampleSession(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
        send(0, 0L, TIMEOUT_MILLIS, 0L, new byte[16], false);
        id = receive().getLong(2 * Integer.BYTES);
        fill();
    }

    private void fill() throws IOException {
        create("/" + NAMESPACE, "");
        create(root, "");
        create(root + "/text", "one");
        call(SET_DATA, root + "/text", "two\nlines", -1);
        create(root + "/binary", new byte[] {0, -1});
        call(SET_DATA, root + "/binary", new byte[] {0, -2}, -1);
        create(root + "/parent", "");
        create(root + "/parent/child", "");
        call(CREATE, root + "/null", -1, 1, ALL_PERMISSIONS, "world", "anyone", 0);
        call(CREATE, root + "/ephemeral", "", 1, ALL_PERMISSIONS, "world", "anyone", 1);
        call(CREATE, root + "/private", "", 1, ALL_PERMISSIONS, "ip", "192.0.2.1", 0);
        create(root + "/limited", "");
        String quota = "/zookeeper/quota";
        create(quota + "/" + NAMESPACE, "");
        create(quota + root, "");
        create(quota + root + "/limited", "");
        create(quota + root + "/limited/zookeeper_limits", "count=10,bytes=1000");
        create(quota + root + "/limited/zookeeper_stats", "count=1,bytes=0");
        create(root + "/limited/child", "");
        call(GET_DATA, root + "/limited", true);
    }

    /// Writes until the server has noted a digest.
    void causeDigest() throws IOException {
        for (int i = 0; i < DIGEST_TXNS; i++) {
            call(SET_DATA, root + "/parent/child", "", -1);
        }
    }

    /// Replaces `$ROOT` by the znode with the samples, and `$SESSION` by the id of this session.
    String fillIn(String question) {
        return question.replace("$ROOT", root).replace("$SESSION", "0x" + Long.toHexString(id));
    }

    private void create(String path, Object data) throws IOException {
        call(CREATE, path, data, 1, ALL_PERMISSIONS, "world", "anyone", 0);
    }

    private void call(int operation, Object... values) throws IOException {
        send(++xid, operation, values);
        ByteBuffer reply;
        do {
            reply = receive();
        } while (reply.getInt(0) != xid);
        int error = reply.getInt(Integer.BYTES + Long.BYTES);
        if (error != 0 && error != NODE_EXISTS) {
            throw new IOException("operation " + operation + " on " + values[0] + " failed with " + error);
        }
    }

    private void send(Object... values) throws IOException {
        var body = new ByteArrayOutputStream();
        write(new DataOutputStream(body), values);
        var frame = new ByteArrayOutputStream();
        write(new DataOutputStream(frame), body.toByteArray());
        frame.writeTo(socket.getOutputStream());
    }

    private static void write(DataOutputStream out, Object value) throws IOException {
        switch (value) {
            case Integer number -> out.writeInt(number);
            case Long number -> out.writeLong(number);
            case Boolean flag -> out.writeBoolean(flag);
            case String text -> write(out, text.getBytes(StandardCharsets.UTF_8));
            case byte[] bytes -> {
                out.writeInt(bytes.length);
                out.write(bytes);
            }
            case Object[] values -> {
                for (Object each : values) {
                    write(out, each);
                }
            }
            default -> throw new IllegalArgumentException("cannot write " + value);
        }
    }

    private ByteBuffer receive() throws IOException {
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    @Override
    public void close() {
        try (socket) {
            send(++xid, CLOSE);
        } catch (IOException _) {
            // One of the requests has closed the session already.
        }
    }
}
