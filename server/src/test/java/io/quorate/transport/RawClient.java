package io.quorate.transport;

import io.quorate.Loopback;
import io.quorate.harness.FrameSocket;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectRequest;

/// A client on a plain socket, which sends any bytes that a test wants.
public class RawClient extends FrameSocket {
    public RawClient(int port) throws IOException {
        super(port, Loopback.TIMEOUT_MILLIS);
    }

    RawClient(Socket socket) throws IOException {
        super(socket, Loopback.TIMEOUT_MILLIS);
    }

    /// Sends all parts with one write.
    public void send(byte[]... parts) throws IOException {
        sendBytes(concat(parts));
    }

    public void send(String ascii) throws IOException {
        send(ascii.getBytes(StandardCharsets.US_ASCII));
    }

    /// Whether the server closes or resets the connection without sending anything.
    public boolean isClosedSilently() throws IOException {
        return isEndedWithin(Loopback.TIMEOUT_MILLIS);
    }

    // ---- bytes

    /// The handshake for a new session, encoded by ZooKeeper's classes.
    public static byte[] handshake() {
        return framed(new ConnectRequest(0, 0, 30_000, 0, new byte[16], false));
    }

    public static byte[] request(int xid, Request request) {
        JuteWriter out = new JuteWriter();
        ClientCodec.writeRequest(xid, request, out);
        return framed(out.toByteArray());
    }

    public static byte[] framed(Record... records) {
        try {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            BinaryOutputArchive archive = BinaryOutputArchive.getArchive(body);
            for (Record record : records) {
                record.serialize(archive, "record");
            }
            return framed(body.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static byte[] framed(byte[] body) {
        return concat(length(body.length), body);
    }

    public static byte[] length(int length) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(length).array();
    }

    public static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }
}
