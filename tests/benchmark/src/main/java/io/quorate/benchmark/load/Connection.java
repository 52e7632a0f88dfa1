package io.quorate.benchmark.load;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.ClientCodec;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/// One client's pipelined connection and session. Used by one thread; nothing blocks after {@link #open}. Thousands
/// of connections share the buffers of their thread, so each keeps only leftover bytes between calls.
final class Connection implements AutoCloseable {

    /// The reply header: int xid, long zxid, int error.
    private static final int HEADER_BYTES = 16;

    private static final int ERROR_AT = 12;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /// Shared by the connections of a thread, and empty between their calls.
    record Buffers(ByteBuffer in, ByteBuffer out) {
        /// @param bytes the maximum size of a request or reply
        Buffers(int bytes) {
            this(ByteBuffer.allocateDirect(bytes), ByteBuffer.allocateDirect(bytes));
        }
    }

    private final Endpoint server;
    private final SocketChannel channel;
    private final @Nullable TlsLayer tls;
    private final Buffers buffers;
    private final SelectionKey key;

    /// Bytes that the socket has not accepted yet. No further request is sent until it has.
    private ByteBuffer unsent = NOTHING;

    /// The start of a partly received message.
    private ByteBuffer unread = NOTHING;

    private int firstUnanswered = 1;
    private int nextXid = 1;
    private int firstOfWork = 1;

    private RequestSource work = new Script(Collections.emptyIterator());
    private LoadStats stats = new LoadStats();

    /// The due time of each request in flight, indexed by xid modulo the length, which is a power of two.
    private long[] dueAt = {};

    private Schedule schedule = new Schedule(0, 0, 0, 1);

    /// The schedule's number of the next request.
    private long nextNumber;

    private Connection(Connecting connecting, Selector selector, Buffers buffers) throws IOException {
        server = connecting.server();
        channel = connecting.channel();
        tls = connecting.tls();
        this.buffers = buffers;
        channel.configureBlocking(false);
        key = channel.register(selector, SelectionKey.OP_READ, this);
    }

    /// A connection that has sent its connect request.
    ///
    /// @param tls null without TLS
    record Connecting(
            Endpoint server,
            SocketChannel channel,
            @Nullable TlsLayer tls) {}

    /// Connects and sends a connect request. Blocks for at most the reply timeout.
    static Connecting connect(Endpoint server) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.socket().connect(server.address(), Load.REPLY_TIMEOUT_MILLIS);
            channel.socket().setSoTimeout(Load.REPLY_TIMEOUT_MILLIS);
            ByteBuffer connectRequest = ByteBuffer.wrap(Frames.NEW_SESSION);
            if (server.keys() == null) {
                channel.write(connectRequest);
                return new Connecting(server, channel, null);
            }
            TlsLayer tls = TlsLayer.open(server.keys().newContext(), channel);
            tls.write(connectRequest);
            return new Connecting(server, channel, tls);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /// Waits for the connect response. Blocks for at most the reply timeout.
    static Connection open(Connecting connecting, Selector selector, Buffers buffers) throws IOException {
        try {
            TlsLayer tls = connecting.tls();
            InputStream answer = tls == null
                    ? connecting.channel().socket().getInputStream()
                    : new ByteArrayInputStream(tls.readFirstRecord());
            Frames.readSession(connecting.server(), new DataInputStream(answer));
            return new Connection(connecting, selector, buffers);
        } catch (IOException | RuntimeException e) {
            connecting.channel().close();
            throw e;
        }
    }

    /// Switches to new work. All earlier requests must have their replies.
    void begin(RequestSource newWork, int inFlight, Schedule newSchedule, int firstNumber, LoadStats newStats) {
        work = newWork;
        schedule = newSchedule;
        nextNumber = firstNumber;
        stats = newStats;
        firstOfWork = nextXid;
        int slots = Integer.highestOneBit(inFlight) * 2;
        if (dueAt.length != slots) {
            dueAt = new long[slots];
        }
    }

    int inFlight() {
        return nextXid - firstUnanswered;
    }

    boolean busy() {
        return inFlight() > 0;
    }

    /// Sends requests until `limit` are in flight, no more are available or due, or the socket is full.
    ///
    /// @param timeIsUp whether the time is up; only overdue requests are sent then
    void send(int limit, boolean timeIsUp) throws IOException {
        if (unsent.hasRemaining() && !flush(unsent)) {
            return;
        }
        ByteBuffer out = buffers.out();
        boolean full = true;
        while (full) {
            full = encode(limit, timeIsUp, out);
            out.flip();
            boolean taken = flush(out);
            if (!taken) {
                unsent = ByteBuffer.allocate(out.remaining()).put(out).flip();
            }
            out.clear();
            if (!taken) {
                return;
            }
        }
    }

    /// @return whether `out` is full, so that there may be more to send
    private boolean encode(int limit, boolean timeIsUp, ByteBuffer out) {
        // One clock reading serves all requests of a write; encoding them takes nanoseconds.
        long now = System.nanoTime();
        while (inFlight() < limit && schedule.isDue(nextNumber, now, timeIsUp)) {
            if (out.remaining() < RequestSource.MAX_FRAME_BYTES) {
                return true;
            }
            if (!work.next(nextXid, out)) {
                return false;
            }
            dueAt[nextXid & (dueAt.length - 1)] = schedule.dueAt(nextNumber, now);
            nextNumber += schedule.connections();
            nextXid++;
        }
        return false;
    }

    /// @return whether the socket accepted all bytes; if not, the selector reports when it is writable
    private boolean flush(ByteBuffer bytes) throws IOException {
        if (!key.isValid()) {
            return true;
        }
        boolean all = write(bytes);
        int interest = all ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE;
        if (key.interestOps() != interest) {
            key.interestOps(interest);
        }
        return all;
    }

    private boolean write(ByteBuffer bytes) throws IOException {
        if (tls != null) {
            return tls.write(bytes);
        }
        if (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        return !bytes.hasRemaining();
    }

    /// Reads the available replies and counts them.
    void receive() throws IOException {
        ByteBuffer in = buffers.in().clear().put(unread);
        unread = NOTHING;
        int read = tls == null ? channel.read(in) : tls.read(in);
        if (read < 0) {
            if (!busy()) {
                // The last request closed the session, so the server has closed the connection.
                key.cancel();
                return;
            }
            throw new LoadFailure(server + " closed the connection with " + inFlight() + " requests in flight");
        }
        long now = System.nanoTime();
        in.flip();
        while (in.remaining() >= Integer.BYTES) {
            int length = in.getInt(in.position());
            if (length < HEADER_BYTES || length > in.capacity() - Integer.BYTES) {
                throw new LoadFailure(server + " sent a frame of " + length + " bytes; expected " + HEADER_BYTES
                        + " to " + (in.capacity() - Integer.BYTES));
            }
            if (in.remaining() < Integer.BYTES + length) {
                break;
            }
            int at = in.position() + Integer.BYTES;
            onReply(in, at, length, now);
            in.position(at + length);
        }
        if (in.hasRemaining()) {
            unread = ByteBuffer.allocate(in.remaining()).put(in).flip();
        }
    }

    private void onReply(ByteBuffer in, int at, int length, long now) throws LoadFailure {
        int replyXid = in.getInt(at);
        int xid = replyXid == ClientCodec.PING_XID ? firstUnanswered : replyXid;
        int errorCode = in.getInt(at + ERROR_AT);
        if (xid != firstUnanswered || inFlight() == 0) {
            throw new LoadFailure(server + " answered xid " + xid + ", but "
                    + (inFlight() == 0 ? "no request was in flight" : "xid " + firstUnanswered + " was next"));
        }
        long due = dueAt[xid & (dueAt.length - 1)];
        firstUnanswered++;
        if (errorCode != 0) {
            stats.recordError(ErrorCode.of(errorCode) + " (" + errorCode + ")");
        } else if (!work.accepts(xid - firstOfWork, in, at + HEADER_BYTES, length - HEADER_BYTES)) {
            stats.recordError("not an answer to its request");
        } else {
            stats.recordSuccess(now - due);
        }
    }

    @Override
    public String toString() {
        return server.toString();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
