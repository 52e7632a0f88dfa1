package io.quorate.transport;

import io.quorate.Loopback;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectRequest;

/// A client on a plain socket, which sends any bytes that a test wants.
public class RawClient implements AutoCloseable {
    private final Socket socket;
    final DataInputStream in;

    public RawClient(int port) throws IOException {
        this(Loopback.connect(port));
    }

    RawClient(Socket socket) throws IOException {
        this.socket = socket;
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    Socket socket() {
        return socket;
    }

    /// Sends all parts with one write.
    public void send(byte[]... parts) throws IOException {
        socket.getOutputStream().write(concat(parts));
    }

    public void send(String ascii) throws IOException {
        send(ascii.getBytes(StandardCharsets.US_ASCII));
    }

    public byte[] readFrame() throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return frame;
    }

    /// Reads until the server closes the connection.
    String readToTheEnd() throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    /// Whether the server closes or resets the connection without sending anything.
    public boolean isClosedSilently() throws IOException {
        try {
            return in.read() < 0;
        } catch (java.net.SocketException _) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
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
