package io.quorate.transport.clients;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.metrics.Distribution;
import io.quorate.metrics.PathUses;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.HangUpReason;
import io.quorate.transport.Inbox;
import io.quorate.transport.ListenSockets;
import io.quorate.transport.PortUnavailableException;
import io.quorate.transport.SocketLoops;
import io.quorate.transport.clients.statistics.CloseLog;
import io.quorate.transport.clients.statistics.CloseReason;
import io.quorate.transport.clients.statistics.ConnectionTable;
import io.quorate.transport.clients.statistics.LoopTraffic;
import io.quorate.transport.clients.statistics.SlowRequest;
import io.quorate.transport.clients.statistics.SlowRequestLog;
import io.quorate.transport.tls.Encryption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// The clients' port: accepts connections, passes on what they ask, and says what the replica answers.
///
/// `say`, `hangUp` and `flush` belong to the one thread that carries out effects: the first two only note what the
/// present batch says, `flush` hands it to the event loops. Everything else may be called from any thread.
public final class ClientListener implements AutoCloseable {
    /// How much of what is said is turned into bytes before the client has read it.
    private static final WriteBufferWaterMark UNREAD_OUTPUT = new WriteBufferWaterMark(64 << 10, 256 << 10);

    private volatile TransportSettings settings;

    private final Inbox inbox;
    private final FourLetterWords words;
    private final EventLoopGroup loops;
    private final List<ListeningPort> ports = new CopyOnWriteArrayList<>();
    private final ListeningPort usual;

    private final AtomicLong lastId = new AtomicLong();
    private final Map<ConnectionId, ClientConnection> connections = new ConcurrentHashMap<>();
    private final Map<InetAddress, Integer> perAddress = new ConcurrentHashMap<>();
    private final AtomicInteger inAll = new AtomicInteger();

    /// Requests from all clients together that have not been answered.
    private final AtomicInteger underWay = new AtomicInteger();

    private final CloseLog closeLog = new CloseLog();
    private final SlowRequestLog slowRequests;
    private final RequestThrottle requestThrottle;
    private final Handshakes handshakes;
    private final Greeting greeting = new Greeting(this);
    private final RequestReader requests = new RequestReader(this);
    private final AtomicLong waitingOutput = new AtomicLong();

    private final ResponseDispatcher dispatch = new ResponseDispatcher();

    /// One for each event loop.
    private final IdentityHashMap<EventExecutor, ResponseDelivery> deliveries = new IdentityHashMap<>();

    /// @param loops must live longer than the listener
    public ClientListener(SocketLoops loops, TransportSettings settings, Inbox inbox, FourLetterWords words) {
        this(loops, settings, Encryption.NONE, inbox, words);
    }

    /// @param encryption of the usual port
    public ClientListener(
            SocketLoops loops, TransportSettings settings, Encryption encryption, Inbox inbox, FourLetterWords words) {
        this.settings = settings;
        this.inbox = inbox;
        this.words = words;
        this.requestThrottle = new RequestThrottle(settings, underWay);
        this.slowRequests = new SlowRequestLog(settings.slowMillis());
        this.handshakes = new Handshakes(settings.connectionThrottle());
        this.loops = loops.forClients();
        this.loops.forEach(loop -> deliveries.put(loop, new ResponseDelivery((EventLoop) loop)));
        this.usual = port(encryption);
    }

    /// Goes by other limits from now on; connections that stand stay. Frames, memory and what counts as a large request
    /// must be the same, since others go by them, too.
    public void limit(TransportSettings next) {
        if (!next.connectionThrottle().equals(settings.connectionThrottle())) {
            handshakes.limit(next.connectionThrottle());
        }
        slowRequests.limit(next.slowMillis());
        settings = next;
        requestThrottle.limit(next.requests());
    }

    /// Listens on one more address and returns the port, which differs from the one asked for if that was 0.
    ///
    /// @throws PortUnavailableException if the port cannot be had
    public int start(InetSocketAddress address) {
        return usual.open(address);
    }

    public ListeningPort usual() {
        return usual;
    }

    /// One more kind of port, not open yet.
    public ListeningPort port(Encryption encryption) {
        ListeningPort port = new ListeningPort(address -> bind(address, channel -> admit(channel, encryption)));
        ports.add(port);
        return port;
    }

    /// @param accepted gets each connection, on its event loop
    Channel bind(InetSocketAddress address, Consumer<SocketChannel> accepted) {
        ServerBootstrap door = ListenSockets.bootstrap(loops, loops, accepted)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, UNREAD_OUTPUT);
        if (settings.backlog() >= 0) {
            door.option(ChannelOption.SO_BACKLOG, settings.backlog());
        }
        ChannelFuture bound = ListenSockets.bind(door, address);
        if (!bound.isSuccess()) {
            throw new PortUnavailableException(
                    ListenSockets.complaint("clients", address, bound.cause()), bound.cause());
        }
        return bound.channel();
    }

    // ---- speaking

    /// Says `message` after everything said before on this connection, with the next `flush`. A connection that is gone
    /// hears nothing.
    public void say(ConnectionId connection, ServerMessage message) {
        ClientConnection known = connections.get(connection);
        if (known != null) {
            known.openBatch().add(message);
        }
    }

    /// Closes the connection once everything said before has been written, beginning with the next `flush`.
    ///
    /// @param detail what exactly happened, for the log
    public void hangUp(ConnectionId connection, HangUpReason reason, String detail) {
        ClientConnection known = connections.get(connection);
        if (known != null) {
            known.openBatch().hangUp(reason, detail);
        }
    }

    /// Hands to the event loops what has been said, but for what may wait for more until {@link #wakeAtNanos}.
    public void flush() {
        flush(System.nanoTime());
    }

    void flush(long nowNanos) {
        dispatch.send(underWay.get(), nowNanos);
    }

    /// When {@link #flush} is to be called again at the latest, in the nanoseconds of `System.nanoTime`;
    /// `Long.MAX_VALUE` if everything has left.
    public long wakeAtNanos() {
        return dispatch.wakeAtNanos();
    }

    void touched(ClientConnection connection) {
        dispatch.add(connection);
    }

    // ---- accepting

    void admitPlain(SocketChannel channel) {
        admit(channel, Encryption.NONE);
    }

    private void admit(SocketChannel channel, Encryption ofPort) {
        InetSocketAddress remote = channel.remoteAddress();
        if (remote == null) {
            // Gone before it was looked at.
            shut(channel);
            return;
        }
        InetAddress address = remote.getAddress();
        int fromAddress = perAddress.merge(address, 1, Integer::sum);
        int all = inAll.incrementAndGet();
        ResponseDelivery delivery = Objects.requireNonNull(deliveries.get(channel.eventLoop()), "of one of our loops");
        ClientConnection connection =
                new ClientConnection(this, new ConnectionId(lastId.incrementAndGet()), channel, delivery, remote);
        var unused = channel.closeFuture().addListener(ignored -> {
            connections.remove(connection.id());
            inAll.decrementAndGet();
            perAddress.computeIfPresent(address, (client, count) -> count == 1 ? null : count - 1);
            connection.closed();
        });
        TransportSettings.Connections limits = settings.connections();
        String shortage = DescriptorReserve.shortage(channel, all);
        if (shortage != null) {
            closeLog.count(CloseReason.TOO_FEW_DESCRIPTORS, remote, shortage);
            shut(channel);
            ListenSockets.rest(channel.parent());
        } else if (limits.inAll() > 0 && all > limits.inAll()) {
            closeLog.count(CloseReason.TOO_MANY, remote, "Too many connections - max is " + limits.inAll());
            shut(channel);
        } else if (limits.perAddress() > 0 && fromAddress > limits.perAddress()) {
            closeLog.count(
                    CloseReason.TOO_MANY_FROM_ADDRESS,
                    remote,
                    "Too many connections from " + address + " - max is " + limits.perAddress());
            shut(channel);
        } else {
            connections.put(connection.id(), connection);
            ofPort.accept(channel);
            channel.pipeline().addLast(connection);
        }
    }

    private static void shut(SocketChannel channel) {
        var unused = channel.close();
    }

    // ---- being looked at

    /// How many clients are connected.
    public int connections() {
        return connections.size();
    }

    /// All connections and counters at this moment; its cost grows with the number of connections.
    public ConnectionTable table() {
        List<ConnectionTable.Row> rows =
                connections.values().stream().map(ClientConnection::row).toList();
        return new ConnectionTable(
                rows, totals(rows.size()), closeLog.counts(), handshakes.limits(requestThrottle, waitingOutput.get()));
    }

    private ConnectionTable.Totals totals(int clients) {
        List<LoopTraffic> loopsTraffic =
                deliveries.values().stream().map(ResponseDelivery::traffic).toList();
        List<FrameWriter> writers =
                deliveries.values().stream().map(ResponseDelivery::writer).toList();
        Map<OpCode, Distribution> latencies = LoopTraffic.latencies(loopsTraffic);
        return new ConnectionTable.Totals(
                loopsTraffic.stream().mapToLong(LoopTraffic::received).sum(),
                loopsTraffic.stream().mapToLong(LoopTraffic::sent).sum(),
                underWay.get(),
                clients,
                latencies,
                LoopTraffic.operations(loopsTraffic, latencies),
                writers.stream()
                        .map(writer -> writer.answers().sizes())
                        .reduce(ConnectionTable.Sizes.NONE, ConnectionTable.Sizes::and),
                new ConnectionTable.Volume(
                        loopsTraffic.stream()
                                .mapToLong(LoopTraffic::receivedBytes)
                                .sum(),
                        writers.stream()
                                .mapToLong(writer -> writer.answers().sum())
                                .sum(),
                        writers.stream().mapToLong(FrameWriter::notifiedBytes).sum()));
    }

    /// What clients have read.
    public PathUses reads() {
        return new PathUses(deliveries.values().stream()
                .map(delivery -> delivery.traffic().reads().paths())
                .toList());
    }

    /// Forgets what all connections together have done so far.
    public void resetTotals() {
        for (ResponseDelivery delivery : deliveries.values()) {
            delivery.traffic().reset();
            delivery.writer().resetCounters();
        }
    }

    /// Forgets what each connection has done so far. Not from an event loop: it waits for them.
    public void resetConnections() {
        for (EventExecutor loop : deliveries.keySet()) {
            try {
                loop.submit(() -> resetConnections(loop)).syncUninterruptibly();
            } catch (RejectedExecutionException ignored) {
                // The listener is closed, and nobody is connected.
            }
        }
    }

    private void resetConnections(EventExecutor loop) {
        for (ClientConnection connection : connections.values()) {
            if (connection.channel().eventLoop().equals(loop)) {
                connection.traffic().reset();
            }
        }
    }

    /// Ends the connection from `remote` on an operator's word. Its session may go on over another one.
    public void disconnect(InetSocketAddress remote) {
        from(remote).forEach(connection -> connection.disconnect("by JMX"));
    }

    /// Ends a share of the connections on an operator's word. Their sessions may go on over others.
    ///
    /// @param percentage from 0 to 100
    /// @return how many
    public int shed(int percentage) {
        List<ClientConnection> some = GradualClose.share(List.copyOf(connections.values()), percentage);
        GradualClose.of(some, connection -> connection.disconnect("by shed_connections"));
        return some.size();
    }

    /// Forgets what the connection from `remote` has done so far.
    public void resetConnection(InetSocketAddress remote) {
        from(remote).forEach(ClientConnection::resetCounters);
    }

    private List<ClientConnection> from(InetSocketAddress remote) {
        return connections.values().stream()
                .filter(connection -> remote.equals(connection.channel().remoteAddress()))
                .toList();
    }

    /// Lets nobody in any more. Connections stay.
    public void stopListening() {
        ports.forEach(ListeningPort::close);
    }

    /// Stops listening, closes all connections, and returns when all of that has happened.
    @Override
    public void close() {
        stopListening();
        GradualClose.of(
                List.copyOf(connections.values()),
                connection -> connection.channel().close().awaitUninterruptibly());
    }

    /// From now on `other` is told of each slow request, by threads that must not wait.
    public void tellSlowRequests(Consumer<SlowRequest> other) {
        slowRequests.tell(other);
    }

    // ---- for its connections

    TransportSettings settings() {
        return settings;
    }

    Inbox inbox() {
        return inbox;
    }

    FourLetterWords words() {
        return words;
    }

    /// Requests from all clients together that have not been answered.
    AtomicInteger underWay() {
        return underWay;
    }

    CloseLog closeLog() {
        return closeLog;
    }

    SlowRequestLog slowRequests() {
        return slowRequests;
    }

    RequestThrottle requestThrottle() {
        return requestThrottle;
    }

    /// What waits to be read by all clients, in bytes.
    AtomicLong waitingOutput() {
        return waitingOutput;
    }

    Handshakes handshakes() {
        return handshakes;
    }

    Greeting greeting() {
        return greeting;
    }

    RequestReader requests() {
        return requests;
    }
}
