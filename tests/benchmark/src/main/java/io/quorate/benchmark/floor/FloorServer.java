package io.quorate.benchmark.floor;

import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// A single thread that answers all available requests, with one flush for all writes among them.
public final class FloorServer implements AutoCloseable {
    private static final int IN_BYTES = 1024 * 1024;
    private static final int OUT_BYTES = 16 * IN_BYTES;

    /// The maximum size of one flush.
    static final int MAX_FLUSH_BYTES = OUT_BYTES;

    /// Larger than any reply.
    private static final int ANSWER_BYTES = 64 * 1024;

    private static final int BACKLOG = 1024;
    private static final int SRVR = 0x73727672;

    private final Selector selector;
    private final ServerSocketChannel listening;
    private final Log log;
    private final byte[] srvr;
    private final ByteBuffer in = ByteBuffer.allocateDirect(IN_BYTES);
    private final ByteBuffer out = ByteBuffer.allocateDirect(OUT_BYTES);
    private final ByteBuffer written = ByteBuffer.allocateDirect(MAX_FLUSH_BYTES);
    private final List<Answered> answered = new ArrayList<>();

    /// The clients that have set a watch. Each gets an event for every change.
    private final Set<SocketChannel> watchers = new LinkedHashSet<>();

    private final LockQueues locks = new LockQueues();

    /// The bytes in `out` up to `end` belong to this client.
    private record Answered(SocketChannel channel, int end) {}

    private static final class Client {
        private boolean hasSession;
        private ByteBuffer unread = ByteBuffer.allocate(0);
    }

    private FloorServer(Selector selector, ServerSocketChannel listening, String mode, Log log) {
        this.selector = selector;
        this.listening = listening;
        this.log = log;
        this.srvr = ("Zookeeper version: none\nMode: " + mode + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    /// @param mode the mode in replies to `srvr`: standalone, leader or follower
    public static FloorServer listen(InetSocketAddress address, String mode, Log log) throws IOException {
        Selector selector = Selector.open();
        ServerSocketChannel listening = ServerSocketChannel.open().bind(address, BACKLOG);
        listening.configureBlocking(false);
        listening.register(selector, SelectionKey.OP_ACCEPT);
        return new FloorServer(selector, listening, mode, log);
    }

    public InetSocketAddress address() throws IOException {
        return (InetSocketAddress) listening.getLocalAddress();
    }

    /// Serves until the server is closed.
    public void serve() throws IOException {
        try {
            while (selector.isOpen()) {
                selector.select();
                for (SelectionKey key : selector.selectedKeys()) {
                    if (key.isAcceptable()) {
                        accept();
                    } else if (key.attachment() instanceof Client client) {
                        read((SocketChannel) key.channel(), client);
                    }
                }
                selector.selectedKeys().clear();
                flush();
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
            watchers.remove(channel);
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
            answer(channel, client, in.position() + Integer.BYTES, length);
            in.position(in.position() + Integer.BYTES + length);
            if (out.remaining() < ANSWER_BYTES || written.remaining() < IN_BYTES) {
                answered.add(new Answered(channel, out.position()));
                flush();
            }
        }
        client.unread = ByteBuffer.allocate(in.remaining()).put(in).flip();
        answered.add(new Answered(channel, out.position()));
    }

    private boolean fill(SocketChannel channel) {
        try {
            return channel.read(in) >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    private void answer(SocketChannel channel, Client client, int at, int length) {
        if (!client.hasSession) {
            client.hasSession = true;
            Replies.writeConnectResponse(out);
            return;
        }
        if (locks.handles(in, at, length)) {
            answerLockRequest(channel, at, length);
            return;
        }
        if (Replies.asksForWatch(in, at)) {
            watchers.add(channel);
        } else if (!watchers.isEmpty() && Replies.changesData(in, at)) {
            notify(watchers, channel, Replies.event(in, at, length));
        }
        if (Replies.answer(in, at, length, out)) {
            write(at, length);
        }
    }

    private void answerLockRequest(SocketChannel channel, int at, int length) {
        ClientCodec.RequestFrame frame = Replies.request(in, at, length);
        Replies.write(locks.answer(frame, channel), out);
        if (frame.request().op().kind() == OpCode.Kind.WRITE) {
            write(at, length);
        }
        if (frame.request() instanceof Request.Delete delete) {
            String path = String.valueOf(delete.path());
            SocketChannel next = locks.leave(path);
            if (next != null) {
                notify(List.of(next), channel, Replies.event(EventType.DELETED, path));
            }
        }
    }

    private void write(int at, int length) {
        written.put(written.position(), in, at, length);
        written.position(written.position() + length);
    }

    /// @param writer the client that caused the event; `out` may already have replies for it
    private void notify(Collection<SocketChannel> recipients, SocketChannel writer, byte[] event) {
        answered.add(new Answered(writer, out.position()));
        for (SocketChannel watcher : recipients) {
            out.put(event);
            answered.add(new Answered(watcher, out.position()));
        }
    }

    /// Flushes the writes, then sends the replies.
    private void flush() throws IOException {
        if (written.position() > 0) {
            log.append(written.flip());
            written.clear();
        }
        out.flip();
        int all = out.limit();
        for (Answered each : answered) {
            out.limit(each.end());
            send(each.channel());
        }
        assert out.position() == all;
        answered.clear();
        out.clear();
    }

    /// Spins on a full socket, because the benchmark's clients never stop reading.
    private void send(SocketChannel channel) {
        try {
            while (out.hasRemaining()) {
                channel.write(out);
            }
        } catch (IOException e) {
            // The client has disconnected.
            out.position(out.limit());
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
        listening.close();
        log.close();
    }
}
