package io.quorate.benchmark.load;

import io.quorate.model.ErrorCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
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
    private static final int HANDSHAKE_LIMIT_BYTES = 1024;

    /// The reply header: int xid, long zxid, int error.
    private static final int HEADER_BYTES = 16;

    private static final int ERROR_AT = 12;

    /// The xid of a watch event.
    private static final int NOTIFICATION = -1;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /// Shared by the connections of a thread, and empty between their calls.
    record Buffers(ByteBuffer in, ByteBuffer out) {
        /// @param bytes the maximum size of a request or reply
        Buffers(int bytes) {
            this(ByteBuffer.allocateDirect(bytes), ByteBuffer.allocateDirect(bytes));
        }

        /// For a single client with small requests.
        static Buffers small() {
            return new Buffers(2 * Work.LONGEST_FRAME_BYTES);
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

    private Work work = new Script(Collections.emptyIterator());
    private Tally tally = new Tally();

    /// The due time of each request in flight, indexed by xid modulo the length, which is a power of two.
    private long[] dueAt = {};

    private Timetable timetable = Timetable.AT_ONCE;

    private Connection(Greeted greeted, Selector selector, Buffers buffers) throws IOException {
        server = greeted.server();
        channel = greeted.channel();
        tls = greeted.tls();
        this.buffers = buffers;
        channel.configureBlocking(false);
        key = channel.register(selector, SelectionKey.OP_READ, this);
    }

    /// A connection that has sent its connect request.
    ///
    /// @param tls null without TLS
    record Greeted(
            Endpoint server,
            SocketChannel channel,
            @Nullable TlsLayer tls) {}

    /// Connects and sends a connect request. Blocks for at most the reply timeout.
    ///
    /// @param from the local address; null for the default
    static Greeted greet(Endpoint server, @Nullable InetAddress from, Load.Terms terms) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            if (from != null) {
                // Allows ports in TIME_WAIT to be reused.
                channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
                channel.bind(new InetSocketAddress(from, 0));
            }
            channel.socket().connect(server.address(), terms.patienceMillis());
            channel.socket().setSoTimeout(terms.patienceMillis());
            ByteBuffer hello = ByteBuffer.wrap(hello(terms));
            if (server.keys() == null) {
                channel.write(hello);
                return new Greeted(server, channel, null);
            }
            TlsLayer tls = TlsLayer.open(server.keys().newContext(), channel);
            tls.write(hello);
            return new Greeted(server, channel, tls);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /// The frame of a connect request for a new session.
    static byte[] hello(Load.Terms terms) {
        var hello = new JuteWriter();
        int begin = hello.beginBuffer();
        ClientCodec.writeConnectRequest(
                new ConnectRequest(0, new Zxid(0), terms.sessionMillis(), SessionId.NONE, new byte[16], true, false),
                hello);
        hello.endBuffer(begin);
        return hello.toByteArray();
    }

    /// Waits for the connect response. Blocks for at most the reply timeout.
    static Connection open(Greeted greeted, Selector selector, Buffers buffers) throws IOException, LoadFailure {
        try {
            TlsLayer tls = greeted.tls();
            InputStream answer = tls == null
                    ? greeted.channel().socket().getInputStream()
                    : new ByteArrayInputStream(tls.firstWords());
            awaitSession(greeted.server(), new DataInputStream(answer));
            return new Connection(greeted, selector, buffers);
        } catch (IOException | LoadFailure | RuntimeException e) {
            greeted.channel().close();
            throw e;
        }
    }

    static void awaitSession(Endpoint server, DataInputStream answer) throws IOException, LoadFailure {
        try {
            int length = answer.readInt();
            if (length < 0 || length > HANDSHAKE_LIMIT_BYTES) {
                throw new LoadFailure(server + " answered the handshake with a frame of " + length + " bytes");
            }
            ConnectResponse response = ClientCodec.readConnectResponse(answer.readNBytes(length));
            if (response.timeoutMillis() <= 0) {
                throw new LoadFailure(server + " refused a new session");
            }
        } catch (EOFException e) {
            throw failure(server + " closed the connection instead of opening a session", e);
        } catch (SocketTimeoutException e) {
            throw failure(server + " did not answer the handshake in time", e);
        }
    }

    private static LoadFailure failure(String message, Exception cause) {
        var failure = new LoadFailure(message);
        failure.initCause(cause);
        return failure;
    }

    /// Switches to new work. All earlier requests must have their replies.
    void begin(Work newWork, int inFlight, Timetable newTimetable, Tally newTally) {
        work = newWork;
        timetable = newTimetable;
        tally = newTally;
        firstOfWork = nextXid;
        int slots = Integer.highestOneBit(inFlight) * 2;
        if (dueAt.length != slots) {
            dueAt = new long[slots];
        }
    }

    int inFlight() {
        return nextXid - firstUnanswered;
    }

    /// Whether requests are in flight or the work is in the middle of a sequence.
    boolean busy() {
        return inFlight() > 0 || work.unfinished();
    }

    /// Sends requests until `limit` are in flight, no more are available or due, or the socket is full.
    ///
    /// @param over whether the time is up; only unfinished sequences continue then
    void send(int limit, boolean over) throws IOException {
        if (unsent.hasRemaining() && !flush(unsent)) {
            return;
        }
        ByteBuffer out = buffers.out();
        boolean full = true;
        while (full) {
            full = encode(limit, over, out);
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
    private boolean encode(int limit, boolean over, ByteBuffer out) {
        // One clock reading serves all requests of a write; encoding them takes nanoseconds.
        long now = System.nanoTime();
        while (inFlight() < limit && (timetable.isDue(now, over) || work.unfinished())) {
            if (out.remaining() < Work.LONGEST_FRAME_BYTES) {
                return true;
            }
            if (!work.next(nextXid, out)) {
                return false;
            }
            dueAt[nextXid & (dueAt.length - 1)] = timetable.take(now);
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
    void receive() throws IOException, LoadFailure {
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
            account(in, at, length, now);
            in.position(at + length);
        }
        if (in.hasRemaining()) {
            unread = ByteBuffer.allocate(in.remaining()).put(in).flip();
        }
    }

    private void account(ByteBuffer in, int at, int length, long now) throws LoadFailure {
        int said = in.getInt(at);
        int xid = said == Template.PING_XID ? firstUnanswered : said;
        if (xid == NOTIFICATION) {
            work.notified();
            return;
        }
        int errorCode = in.getInt(at + ERROR_AT);
        if (xid != firstUnanswered || inFlight() == 0) {
            throw new LoadFailure(server + " answered xid " + xid + ", but "
                    + (inFlight() == 0 ? "no request was in flight" : "xid " + firstUnanswered + " was next"));
        }
        long due = dueAt[xid & (dueAt.length - 1)];
        firstUnanswered++;
        if (errorCode != 0 && work.acceptsError(xid - firstOfWork, errorCode)) {
            tally.answered(now - due);
        } else if (errorCode != 0) {
            tally.failed(ErrorCode.of(errorCode) + " (" + errorCode + ")");
        } else if (!work.accepts(xid - firstOfWork, in, at + HEADER_BYTES, length - HEADER_BYTES)) {
            tally.failed("not an answer to its request");
        } else {
            tally.answered(now - due);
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
