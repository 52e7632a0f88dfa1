package io.quorate.transport.clients;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.metrics.ClientLoad;
import io.quorate.metrics.Distribution;
import io.quorate.metrics.MergedPathStats;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.ClientOutput;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.DisconnectReason;
import io.quorate.transport.DescriptorReserve;
import io.quorate.transport.Inbox;
import io.quorate.transport.LimitedLog;
import io.quorate.transport.ListenSockets;
import io.quorate.transport.SocketLoops;
import io.quorate.transport.accounts.ClientAccount;
import io.quorate.transport.accounts.ClientAccounts;
import io.quorate.transport.accounts.ClientAccounts.Holdings;
import io.quorate.transport.clients.statistics.CloseLog;
import io.quorate.transport.clients.statistics.CloseReason;
import io.quorate.transport.clients.statistics.Connections;
import io.quorate.transport.clients.statistics.SlowRequest;
import io.quorate.transport.clients.statistics.SlowRequestLog;
import io.quorate.transport.tls.Encryption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The client port: accepts connections, passes requests to the replica, and sends its replies.
///
/// The methods under "sending" are for the replica thread only. They add to the current
/// batch, and `flush` hands the batch to the event loops. All other methods are thread-safe.
public final class ClientListener implements AutoCloseable {
    private volatile TransportSettings settings;

    private final Inbox inbox;
    private final FourLetterWords words;
    private final EventLoopGroup loops;
    private final List<ListeningPort> ports = new CopyOnWriteArrayList<>();
    private final ListeningPort defaultPort;

    private final AtomicLong lastId = new AtomicLong();
    private final AtomicLong sessionChanges = new AtomicLong();
    private final Map<ConnectionId, ClientConnection> connections = new ConcurrentHashMap<>();
    private final Map<InetAddress, Integer> perAddress = new ConcurrentHashMap<>();
    private final AtomicInteger total = new AtomicInteger();

    /// The number of unanswered requests of all clients.
    private final AtomicInteger inFlight = new AtomicInteger();

    private final CloseLog closeLog = new CloseLog();
    private final LimitedLog warnings = LimitedLog.ofWarnings(LoggerFactory.getLogger(ClientListener.class));
    private final ClientAccounts accounts = new ClientAccounts();
    private final SlowRequestLog slowRequests;
    private final RequestThrottle requestThrottle;
    private final HandshakeLimiter handshakes;
    private final FirstMessageReader firstMessageReader = new FirstMessageReader(this);
    private final RequestReader requests = new RequestReader(this);
    private final OutputMemory outputMemory;
    private final AtomicLong readAheadBytes = new AtomicLong(ReadPause.TOTAL_AHEAD_BYTES);

    private final ResponseDispatcher dispatcher;

    /// The connection of the last message since the last flush: most messages follow one for the same client.
    private @Nullable ClientConnection lastRecipient;

    /// One for each event loop.
    private final IdentityHashMap<EventExecutor, ResponseDelivery> deliveries = new IdentityHashMap<>();

    private final ClientCounters counters = new ClientCounters(this, deliveries.values());

    /// @param loops must outlive the listener
    /// @param encryption the TLS mode of the default port
    public ClientListener(
            SocketLoops loops, TransportSettings settings, Encryption encryption, Inbox inbox, FourLetterWords words) {
        this.settings = settings;
        this.inbox = inbox;
        this.words = words;
        this.outputMemory = new OutputMemory(settings.memory().output());
        this.requestThrottle = new RequestThrottle(settings, inFlight);
        this.slowRequests = new SlowRequestLog(settings.slowMillis());
        this.handshakes = new HandshakeLimiter(settings.connectionThrottle());
        this.loops = loops.forClients();
        this.loops.forEach(loop -> deliveries.put(loop, new ResponseDelivery((EventLoop) loop, inFlight)));
        this.dispatcher = new ResponseDispatcher(deliveries.values());
        this.defaultPort = port(encryption);
    }

    /// Applies new limits; existing connections stay open. The limits on frames and memory, and the threshold
    /// for large requests, must not change, since other components use them too.
    public void setLimits(TransportSettings next) {
        if (!next.connectionThrottle().equals(settings.connectionThrottle())) {
            handshakes.setLimits(next.connectionThrottle());
        }
        slowRequests.setLimit(next.slowMillis());
        settings = next;
        requestThrottle.setLimits(next.requests());
    }

    public ListeningPort defaultPort() {
        return defaultPort;
    }

    /// Adds a port with its own TLS mode. It is not open yet.
    public ListeningPort port(Encryption encryption) {
        ListeningPort port = new ListeningPort(address -> bind(address, channel -> admit(channel, encryption)));
        ports.add(port);
        return port;
    }

    /// @param accepted receives each connection, on the connection's event loop
    Channel bind(InetSocketAddress address, Consumer<SocketChannel> accepted) {
        ServerBootstrap bootstrap = ListenSockets.bootstrap(loops, loops, accepted)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, UnreadOutput.LARGE_PIECES);
        if (settings.backlog() >= 0) {
            bootstrap.option(ChannelOption.SO_BACKLOG, settings.backlog());
        }
        return ListenSockets.bind(bootstrap, address, "clients");
    }

    // ---- sending

    /// Queues `message` for the next `flush`, after all earlier messages. Does nothing if the connection is closed.
    public void send(ConnectionId connection, ClientOutput message) {
        ClientConnection target = lastRecipient;
        if (target == null || target.id().value() != connection.value()) {
            target = connections.get(connection);
            lastRecipient = target;
        }
        if (target != null) {
            target.openBatch().add(message);
        }
    }

    /// Closes the connection after the next `flush`, once all earlier messages have been written.
    ///
    /// @param detail the exact cause, for the log
    public void closeConnection(ConnectionId connection, DisconnectReason reason, String detail) {
        ClientConnection target = connections.get(connection);
        if (target != null) {
            target.openBatch().closeAfter(reason, detail);
        }
    }

    /// Charges the connection to this client after the next `flush`.
    public void rename(ConnectionId connection, String client) {
        ClientConnection target = connections.get(connection);
        if (target != null) {
            target.openBatch().rename(client);
        }
    }

    /// Stops reading the connection after the next `flush`, until this `System.nanoTime`.
    public void pause(ConnectionId connection, long untilNanos) {
        ClientConnection target = connections.get(connection);
        if (target != null) {
            target.openBatch().pauseUntil(untilNanos);
        }
    }

    /// Hands the queued messages to the event loops. Some may be delayed until {@link #wakeAtNanos} to batch them.
    public void flush() {
        flush(System.nanoTime());
    }

    void flush(long nowNanos) {
        lastRecipient = null;
        dispatcher.send(inFlight.get(), nowNanos);
    }

    /// The `System.nanoTime` by which {@link #flush} must be called again; `Long.MAX_VALUE` if nothing is delayed.
    public long wakeAtNanos() {
        return dispatcher.wakeAtNanos();
    }

    void markPending(ClientConnection connection) {
        dispatcher.add(connection);
    }

    // ---- accepting

    void admit(SocketChannel channel, Encryption encryption) {
        InetSocketAddress remote = channel.remoteAddress();
        if (remote == null) {
            // The client has already disconnected.
            GracefulClose.closeNow(channel);
            return;
        }
        InetAddress address = remote.getAddress();
        int fromAddress = perAddress.merge(address, 1, Integer::sum);
        int all = total.incrementAndGet();
        ResponseDelivery delivery = Objects.requireNonNull(deliveries.get(channel.eventLoop()), "unknown event loop");
        ClientConnection connection =
                new ClientConnection(this, new ConnectionId(lastId.incrementAndGet()), channel, delivery, remote);
        var _ = channel.closeFuture().addListener(ignored -> {
            connections.remove(connection.id());
            total.decrementAndGet();
            perAddress.computeIfPresent(address, (client, count) -> count == 1 ? null : count - 1);
            connection.closed();
        });
        TransportSettings.Connections limits = settings.connections();
        // An operator must be able to store a rule for a client that has taken all connections.
        boolean limited = !InternalConnections.contains(channel);
        String shortage = DescriptorReserve.shortage(channel, all);
        if (shortage != null) {
            closeLog.count(CloseReason.TOO_FEW_DESCRIPTORS, remote, shortage);
            GracefulClose.closeNow(channel);
            ListenSockets.pauseAccepting(channel.parent());
        } else if (limited && limits.total() > 0 && all > limits.total()) {
            closeLog.count(CloseReason.TOO_MANY, remote, "Too many connections - max is " + limits.total());
            GracefulClose.closeNow(channel);
        } else if (limited && limits.perAddress() > 0 && fromAddress > limits.perAddress()) {
            closeLog.count(
                    CloseReason.TOO_MANY_FROM_ADDRESS,
                    remote,
                    "Too many connections from " + address + " - max is " + limits.perAddress());
            GracefulClose.closeNow(channel);
        } else {
            connections.put(connection.id(), connection);
            encryption.accept(channel);
            channel.pipeline().addLast(connection);
        }
    }

    // ---- monitoring and administration

    public Connections table() {
        return counters.table(
                connections.size(),
                () -> connections.values().stream().map(ClientConnection::row).toList());
    }

    public Map<OpCode, Distribution> latencies() {
        return counters.latencies();
    }

    /// Counts how often a connection has got a session, or has closed with one.
    public AtomicLong sessionChanges() {
        return sessionChanges;
    }

    public OutputMemory outputMemory() {
        return outputMemory;
    }

    /// The load of each client since the last call, `seconds` ago. Visits all connections.
    public List<ClientLoad> sampleLoads(double seconds, Function<SessionId, Holdings> ofSession) {
        Map<ClientAccount, Holdings> holdings = new HashMap<>();
        for (ClientConnection connection : connections.values()) {
            SessionId session = connection.session();
            if (!session.equals(SessionId.NONE)) {
                holdings.merge(connection.account().get(), ofSession.apply(session), Holdings::plus);
            }
        }
        return accounts.sample(seconds, holdings);
    }

    /// Read statistics by path.
    public MergedPathStats reads() {
        return new MergedPathStats(deliveries.values().stream()
                .map(delivery -> delivery.traffic().readPaths())
                .toList());
    }

    /// Resets the totals over all connections.
    public void resetTotals() {
        counters.resetTotals();
    }

    /// For resetting single statistics.
    public ClientCounters counters() {
        return counters;
    }

    /// Resets the statistics of each connection. Waits for the event loops, so it must not run on one.
    public void resetConnections() {
        onEachConnection(connection -> connection.traffic().reset());
    }

    /// Runs `action` on the event loop of each connection, and waits for it.
    private void onEachConnection(Consumer<ClientConnection> action) {
        for (EventExecutor loop : deliveries.keySet()) {
            try {
                loop.submit(() -> onEachConnection(loop, action)).syncUninterruptibly();
            } catch (RejectedExecutionException ignored) {
                // The listener is closed, so there are no connections.
            }
        }
    }

    private void onEachConnection(EventExecutor loop, Consumer<ClientConnection> action) {
        for (ClientConnection connection : connections.values()) {
            if (connection.channel().eventLoop().equals(loop)) {
                action.accept(connection);
            }
        }
    }

    /// Closes the connection from `remote` at an operator's request. Its session may continue on another connection.
    public void disconnect(InetSocketAddress remote) {
        from(remote).forEach(connection -> connection.disconnect("by JMX"));
    }

    /// Closes a share of the connections at an operator's request. Their sessions may continue on other connections.
    ///
    /// @param percentage from 0 to 100
    /// @return the number of connections that are closed
    public int shed(int percentage) {
        List<ClientConnection> selected = GradualClose.sample(List.copyOf(connections.values()), percentage);
        GradualClose.closeAll(selected, connection -> connection.disconnect("by shed_connections"));
        return selected.size();
    }

    /// Resets the statistics of the connection from `remote`.
    public void resetConnection(InetSocketAddress remote) {
        from(remote).forEach(ClientConnection::resetCounters);
    }

    private List<ClientConnection> from(InetSocketAddress remote) {
        return connections.values().stream()
                .filter(connection -> remote.equals(connection.channel().remoteAddress()))
                .toList();
    }

    /// Stops accepting connections. Existing ones stay open.
    public void stopListening() {
        ports.forEach(ListeningPort::close);
    }

    /// Discards all further requests. Those in flight are still answered. Must not run on an event loop.
    public void stopReading() {
        onEachConnection(ClientConnection::stopReading);
    }

    /// The number of unanswered requests of all clients.
    public int requestsInFlight() {
        return inFlight.get();
    }

    /// Like {@link #close}, but first gives the clients a moment to read their last replies.
    public void closeAfterReplies() {
        GradualClose.closeAfterReplies(List.copyOf(connections.values()));
        close();
    }

    /// Stops listening, closes all connections, and waits until they are closed.
    @Override
    public void close() {
        stopListening();
        GradualClose.closeAll(
                List.copyOf(connections.values()),
                connection -> connection.channel().close().awaitUninterruptibly());
    }

    /// Sets the listener for slow requests. It runs on the event loops and must not block.
    public void setSlowRequestListener(Consumer<SlowRequest> listener) {
        slowRequests.setListener(listener);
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

    /// The number of unanswered requests of all clients.
    AtomicInteger inFlight() {
        return inFlight;
    }

    ClientAccounts accounts() {
        return accounts;
    }

    CloseLog closeLog() {
        return closeLog;
    }

    LimitedLog warnings() {
        return warnings;
    }

    SlowRequestLog slowRequests() {
        return slowRequests;
    }

    RequestThrottle requestThrottle() {
        return requestThrottle;
    }

    AtomicLong readAheadBytes() {
        return readAheadBytes;
    }

    HandshakeLimiter handshakes() {
        return handshakes;
    }

    FirstMessageReader firstMessageReader() {
        return firstMessageReader;
    }

    RequestReader requests() {
        return requests;
    }
}
