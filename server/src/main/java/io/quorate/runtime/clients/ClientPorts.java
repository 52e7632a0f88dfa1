package io.quorate.runtime.clients;

import io.quorate.admin.conditions.CertificatesInUse.Port;
import io.quorate.admin.words.FourLetterAnswers;
import io.quorate.model.HostPort;
import io.quorate.runtime.backpressure.ResponseMemoryLimit;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.configuration.TlsKeys;
import io.quorate.runtime.lifecycle.ComponentStartException;
import io.quorate.runtime.lifecycle.FailureKind;
import io.quorate.runtime.lifecycle.ShutdownSequence;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.transport.Inbox;
import io.quorate.transport.PortUnavailableException;
import io.quorate.transport.SocketLoops;
import io.quorate.transport.clients.ClientListener;
import io.quorate.transport.clients.ConnectionThrottle;
import io.quorate.transport.clients.ListeningPort;
import io.quorate.transport.clients.TransportSettings;
import io.quorate.transport.tls.Encryption;
import io.quorate.zab.quorum.Member;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the plain client port and, if configured, the TLS client port.
public final class ClientPorts {
    private static final Logger LOG = LoggerFactory.getLogger(ClientPorts.class);
    private static final int NONE = -1;

    private final ServerConfig config;
    private final ShutdownSequence shutdown;
    private final FourLetterAnswers words;
    private final LiveServerStats stats;
    private final Executor whenReady;
    private @Nullable ListeningPort secureListener;

    /// @param shutdown receives everything that must be closed
    /// @param whenReady logs the lines about open ports
    public ClientPorts(ServerConfig config, LiveServerStats stats, ShutdownSequence shutdown, Executor whenReady) {
        this.whenReady = whenReady;
        this.config = config;
        this.stats = stats;
        this.shutdown = shutdown;
        words = new FourLetterAnswers(config.fourLetterWords(), stats);
    }

    /// Applies the reloadable settings of `next`, which the statistics must already have.
    public void reload(ClientListener clients, ServerConfig next) {
        words.allow(next.fourLetterWords());
        applyLimits(clients);
    }

    /// A reload and a change through JMX may overlap. The last caller applies the configuration in force.
    private synchronized void applyLimits(ClientListener clients) {
        clients.setLimits(transportSettings(stats.config()));
    }

    public ClientListener open(SocketLoops loops, Inbox inbox) {
        ServerConfig.ClientTls tls = config.clientTls();
        Encryption secure = tls == null ? Encryption.NONE : encryption(tls);
        Encryption plain = tls != null && tls.unified() ? secure.orPlain(false) : Encryption.NONE;
        ClientListener clients = new ClientListener(loops, transportSettings(config), plain, inbox, words);
        shutdown.add(clients::close);
        stats.onLimitChange(() -> applyLimits(clients));
        if (config.membership().service().reads().room() instanceof ResponseMemoryLimit limit) {
            limit.watch(
                    clients.outputMemory()::ownBytes,
                    () -> clients.outputMemory().limitBytes() / 2);
        }
        int port = listen(config.clients().host(), config.clients().port(), clients.defaultPort());
        int securePort = NONE;
        if (tls != null && secure.certificates() != null) {
            secureListener = clients.port(secure);
            securePort = listen(tls.host(), tls.port(), secureListener);
        }
        stats.setClientListener(clients, port, securePort);
        return clients;
    }

    /// Unusable keys prevent the start only if zoo.cfg itself enables TLS. A reconfiguration must not prevent it.
    private Encryption encryption(ServerConfig.ClientTls tls) {
        try {
            return stats.certificates().watch(Port.CLIENT, Encryption.required(TlsKeys.read(tls.settings())));
        } catch (ComponentStartException e) {
            Member own = own();
            if (tls.unified() || (tls.port() >= 0 && (own == null || own.secureClientAddress() == null))) {
                throw e;
            }
            LOG.warn("{} The server starts without a port for TLS clients.", e.getMessage());
            return Encryption.NONE;
        }
    }

    /// Returns this server's `server.N` line, or null.
    private @Nullable Member own() {
        return config.membership().ensemble().member(config.membership().self());
    }

    /// Returns the binding through which reconfigurations move the open ports.
    public ClientPortBinding binding(ClientListener clients) {
        Member own = own();
        ServerConfig.Clients plain = config.clients();
        ServerConfig.ClientTls tls = config.clientTls();
        return new ClientPortBinding(
                config.membership().self(),
                config.selfManagement(),
                new RebindablePort(
                        "clients",
                        clients.defaultPort(),
                        address(plain.host(), plain.port()),
                        own != null && own.clientAddress() != null,
                        stats::setClientPort),
                tls == null || secureListener == null
                        ? null
                        : new RebindablePort(
                                "TLS clients",
                                secureListener,
                                address(tls.host(), tls.port()),
                                own != null && own.secureClientAddress() != null,
                                stats::setSecureClientPort));
    }

    /// Formats the address as in a `server.N` line.
    private static String address(@Nullable String host, int port) {
        return port < 0 ? "" : new HostPort(host == null ? "0.0.0.0" : host, port).toString();
    }

    /// @param port {@link #NONE} to open no port
    private int listen(@Nullable String host, int port, ListeningPort listener) {
        if (port < 0) {
            return NONE;
        }
        InetSocketAddress address =
                host == null ? new InetSocketAddress(port) : InetSocketAddress.createUnresolved(host, port);
        try {
            int bound = listener.open(address);
            String line = bindingLine(address.getHostString(), bound);
            whenReady.execute(() -> LOG.info(line));
            return bound;
        } catch (PortUnavailableException e) {
            throw new ComponentStartException(FailureKind.UNEXPECTED, e);
        }
    }

    /// Tools wait for one of three spellings: ZooKeeper's for `clientPort`, ZooKeeper's for an address,
    /// and a plain one. Others count lines, so all are in one.
    private static String bindingLine(String host, int port) {
        String line =
                "binding to port " + new InetSocketAddress(host, port) + " = binding to port " + host + ":" + port;
        return host.equals("0.0.0.0") ? "binding to port 0.0.0.0/0.0.0.0:" + port + " = " + line : line;
    }

    public static TransportSettings transportSettings(ServerConfig config) {
        ServerConfig.Clients clients = config.clients();
        ServerConfig.Throttling throttling = clients.throttling();
        return new TransportSettings(
                new TransportSettings.Connections(
                        clients.maxPerAddress(), clients.maxConnections(), clients.handshakeTimeoutMillis()),
                new TransportSettings.Requests(
                        clients.maxFrameBytes(),
                        TransportSettings.OUTSTANDING_PER_CONNECTION,
                        outstandingLimit(config),
                        throttling.maxRequests(),
                        throttling.maxWaitMillis(),
                        new TransportSettings.Large(throttling.largeRequestBytes(), throttling.largeRequestsBytes())),
                TransportSettings.Memory.forThisHeap(),
                connectionThrottle(throttling.connectionTokens()),
                clients.backlog(),
                clients.slowRequestMillis());
    }

    private static ConnectionThrottle.Settings connectionThrottle(ServerConfig.ConnectionTokens tokens) {
        return new ConnectionThrottle.Settings(
                tokens.size(),
                tokens.fillMillis(),
                tokens.fillCount(),
                new ConnectionThrottle.Blue(
                        tokens.freezeMillis(), tokens.dropIncrease(), tokens.dropDecrease(), tokens.decreaseRatio()),
                new ConnectionThrottle.Weights(tokens.forNewSession(), tokens.forResumedSession()));
    }

    /// As in ZooKeeper, the limit applies to the leader, so it is divided among the followers that forward to it.
    private static int outstandingLimit(ServerConfig config) {
        int voters = config.membership().ensemble().voters();
        int limit = config.clients().outstandingLimit();
        return voters > 2 ? Math.max(1, limit / (voters - 1)) : limit;
    }
}
