package io.quorate.benchmark.floor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/// A single thread that answers all available requests, with one flush for all writes among them.
public final class FloorServer implements AutoCloseable {
    private static final int IN_BYTES = 1024 * 1024;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private static final int BACKLOG = 1024;
    private static final int SRVR = 0x73727672;

    private final Selector selector;
    private final ServerSocketChannel listening;
    private final Role role;
    private final byte[] srvr;
    private final ByteBuffer in = ByteBuffer.allocateDirect(IN_BYTES);
    private final PendingReplies replies = new PendingReplies();

    private static final class Client {
        private boolean hasSession;
        private ByteBuffer unread = NOTHING;
    }

    private FloorServer(Selector selector, ServerSocketChannel listening, Role role) {
        this.selector = selector;
        this.listening = listening;
        this.role = role;
        this.srvr = ("Zookeeper version: none\nMode: " + role.mode() + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    public static FloorServer standalone(InetSocketAddress address, Log log) throws IOException {
        return listen(address, new Leader(log));
    }

    static FloorServer listen(InetSocketAddress address, Role role) throws IOException {
        Selector selector = Selector.open();
        ServerSocketChannel listening = ServerSocketChannel.open().bind(address, BACKLOG);
        listening.configureBlocking(false);
        listening.register(selector, SelectionKey.OP_ACCEPT);
        role.register(selector);
        return new FloorServer(selector, listening, role);
    }

    public InetSocketAddress address() throws IOException {
        return (InetSocketAddress) listening.getLocalAddress();
    }

    /// Serves until the server is closed.
    public void serve() throws IOException {
        try {
            while (selector.isOpen()) {
                selector.select(role.sleepMillis());
                for (SelectionKey key : selector.selectedKeys()) {
                    switch (key.attachment()) {
                        case Client client -> read((SocketChannel) key.channel(), client);
                        case Peer peer -> peer.onReady(key);
                        case null, default -> accept();
                    }
                }
                selector.selectedKeys().clear();
                role.send();
                // The clients of the previous batch work while this one is flushed.
                replies.release(role.committedBytes());
                role.flush();
                replies.release(role.committedBytes());
            }
        } catch (ClosedSelectorException e) {
            // The server was closed.
        }
    }

    private void accept() throws IOException {
        SocketChannel channel = listening.accept();
        if (channel != null) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ, new Client());
        }
    }

    private void read(SocketChannel channel, Client client) throws IOException {
        in.clear().put(client.unread);
        if (!fill(channel)) {
            channel.close();
            return;
        }
        in.flip();
        while (in.remaining() >= Integer.BYTES) {
            int length = in.getInt(in.position());
            if (!client.hasSession && length == SRVR) {
                channel.write(ByteBuffer.wrap(srvr));
                channel.close();
                return;
            }
            if (in.remaining() < Integer.BYTES + length) {
                break;
            }
            answer(client, in.position() + Integer.BYTES, length);
            in.position(in.position() + Integer.BYTES + length);
        }
        client.unread =
                in.hasRemaining() ? ByteBuffer.allocate(in.remaining()).put(in).flip() : NOTHING;
        replies.assign(channel, role.addedBytes());
    }

    private boolean fill(SocketChannel channel) {
        try {
            return channel.read(in) >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    private void answer(Client client, int at, int length) {
        if (!client.hasSession) {
            client.hasSession = true;
            Replies.writeConnectResponse(replies.out());
        } else if (Replies.answer(in, at, length, replies.out())) {
            role.add(in, at, length);
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
        listening.close();
        role.close();
    }
}
