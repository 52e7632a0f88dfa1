package io.quorate.acceptance.network;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/// A DNS server (RFC 1035) with the A and PTR records of some hosts. It forwards no query.
final class NameServer implements AutoCloseable {
    private static final int PORT = 53;
    private static final int MAX_MESSAGE_BYTES = 512;
    private static final int HEADER_BYTES = 12;
    private static final short A = 1;
    private static final short PTR = 12;
    private static final short INTERNET = 1;
    private static final int TTL_SECONDS = 30;
    private static final int AUTHORITATIVE_REPLY = 0x8580;
    private static final int SERVFAIL = 2;
    private static final int NXDOMAIN = 3;
    private static final short NAME_OF_QUESTION = (short) (0xc000 | HEADER_BYTES);
    private static final String REVERSE_ZONE = ".in-addr.arpa";

    private final Map<String, byte[]> recordsByName = new HashMap<>();
    private final DatagramSocket socket;
    private volatile boolean failing;

    NameServer(String ownAddress, Map<String, String> addressesByName) throws IOException {
        addressesByName.forEach((name, address) -> {
            recordsByName.put(name, InetAddress.ofLiteral(address).getAddress());
            String reversed = String.join(".", List.of(address.split("\\.", -1)).reversed());
            recordsByName.put(reversed + REVERSE_ZONE, encode(name));
        });
        socket = new DatagramSocket(PORT, InetAddress.ofLiteral(ownAddress));
        Thread.ofPlatform().daemon().name("name-server").start(this::serve);
    }

    /// From now on, each reply is SERVFAIL.
    void fail() {
        failing = true;
    }

    private void serve() {
        try {
            while (true) {
                var packet = new DatagramPacket(new byte[MAX_MESSAGE_BYTES], MAX_MESSAGE_BYTES);
                socket.receive(packet);
                ByteBuffer message = ByteBuffer.wrap(packet.getData());
                turnIntoReply(message);
                packet.setLength(message.position());
                socket.send(packet);
            }
        } catch (IOException e) {
            if (!socket.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// A reply repeats the id and the question of its query.
    private void turnIntoReply(ByteBuffer message) {
        String name = decode(message.position(HEADER_BYTES));
        short type = message.getShort();
        message.putShort(INTERNET);
        byte[] value = recordsByName.get(name);
        int error = failing ? SERVFAIL : value == null ? NXDOMAIN : 0;
        short answers = 0;
        if (error == 0 && value != null && type == (name.endsWith(REVERSE_ZONE) ? PTR : A)) {
            message.putShort(NAME_OF_QUESTION).putShort(type).putShort(INTERNET).putInt(TTL_SECONDS);
            message.putShort((short) value.length).put(value);
            answers = 1;
        }
        // The flags, the number of answers, and the numbers of other records.
        message.putShort(2, (short) (AUTHORITATIVE_REPLY | error))
                .putShort(6, answers)
                .putInt(8, 0);
    }

    private static String decode(ByteBuffer message) {
        var name = new StringJoiner(".");
        for (int length = message.get(); length > 0; length = message.get()) {
            byte[] label = new byte[length];
            message.get(label);
            name.add(new String(label, US_ASCII));
        }
        return name.toString();
    }

    private static byte[] encode(String name) {
        var bytes = new ByteArrayOutputStream();
        for (String label : (name + ".").split("\\.", -1)) {
            bytes.write(label.length());
            bytes.writeBytes(label.getBytes(US_ASCII));
        }
        return bytes.toByteArray();
    }

    @Override
    public void close() {
        socket.close();
    }
}
