package io.quorate.transport.election;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.model.ServerId;
import io.quorate.transport.PeerDialer;
import io.quorate.transport.tls.Encryption;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One peer of the election port: its connection, the attempts to connect, and the last notification for it.
/// All methods run on the port's event loop.
///
/// Two servers keep one connection: the one that the server with the larger id dialed. A server dials a peer
/// with a larger id only to send a hello, and that peer then dials back.
///
/// A notification is a state, so only the newest one matters. It is sent again on each new connection, since it
/// may have been lost on the old one.
final class ElectionPeer {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionPeer.class);
    private static final int MIN_PAUSE_MILLIS = 200;
    private static final int MAX_PAUSE_MILLIS = 3_000;
    private static final int MAX_FORMER_ADDRESSES = 8;

    private final ElectionPort port;
    private final EventLoop loop;
    private final ServerId peer;

    private List<InetSocketAddress> configured = List.of();
    private List<InetSocketAddress> helloAddresses = List.of();

    /// The peer's addresses in earlier configurations, unless another server has them now. The peer may have
    /// missed the reconfiguration.
    private final LinkedHashSet<InetSocketAddress> formerAddresses = new LinkedHashSet<>();

    private @Nullable Channel channel;
    private @Nullable PeerDialer dialer;
    private @Nullable ScheduledFuture<?> nextDial;
    private int pauseMillis = MIN_PAUSE_MILLIS;
    private int dials;

    private byte @Nullable [] newest;
    private long newestNumber;
    private boolean delivered;
    private boolean writing;

    ElectionPeer(ElectionPort port, EventLoop loop, ServerId peer) {
        this.port = port;
        this.loop = loop;
        this.peer = peer;
    }

    /// Sets the peer's configured addresses. A peer without addresses is not a member.
    ///
    /// @param taken the addresses of all servers in the same configuration
    void configure(List<InetSocketAddress> addresses, Set<InetSocketAddress> taken) {
        List<InetSocketAddress> before = configured;
        configured = List.copyOf(addresses);
        formerAddresses.addAll(before);
        formerAddresses.removeAll(taken);
        while (formerAddresses.size() > MAX_FORMER_ADDRESSES) {
            formerAddresses.removeFirst();
        }
        if (configured.isEmpty()) {
            stopDialing();
        } else if (!configured.containsAll(before)) {
            onAddressChanged();
        }
    }

    /// The peer's address has changed, so a connection to the old address may now lead to another server.
    private void onAddressChanged() {
        helloAddresses = List.of();
        dials = 0;
        pauseMillis = MIN_PAUSE_MILLIS;
        boolean dialing = dialer != null || nextDial != null;
        stopDialing();
        if (channel != null && channel.parent() == null) {
            var unused = channel.close();
        } else if (dialing) {
            dialLater();
        }
    }

    /// Closes the connection if the listener that accepted it has been closed. The peer then reconnects.
    void closeIfListenerIsClosed() {
        if (channel != null && channel.parent() != null && !channel.parent().isOpen()) {
            var unused = channel.close();
        }
    }

    boolean isConfigured() {
        return !configured.isEmpty();
    }

    boolean isConnected() {
        return channel != null;
    }

    // ---- sending

    /// @param frame includes the length prefix; replaces any frame that has not been sent yet
    void send(byte[] frame) {
        newest = frame;
        newestNumber++;
        delivered = false;
        if (channel != null) {
            write(channel);
        } else {
            dialSoon();
        }
    }

    private void write(Channel to) {
        byte[] frame = newest;
        if (frame == null || delivered || writing) {
            return;
        }
        writing = true;
        long number = newestNumber;
        var unused = to.writeAndFlush(Unpooled.wrappedBuffer(frame)).addListener((ChannelFutureListener) written -> {
            if (!to.equals(channel)) {
                return;
            }
            writing = false;
            if (!written.isSuccess()) {
                var unusedEnd = to.close();
            } else if (number == newestNumber) {
                delivered = true;
            } else {
                write(to);
            }
        });
    }

    // ---- the connection

    /// Makes `kept` the connection to the peer, and closes the previous one.
    void keep(Channel kept) {
        disconnect();
        stopDialing();
        channel = kept;
        delivered = false;
        writing = false;
        var unused = kept.closeFuture().addListener(ignored -> lost(kept));
        write(kept);
    }

    /// A peer with a smaller id has sent its hello, so this server dials back. A non-member gets
    /// one attempt for each hello.
    void dialBack(List<InetSocketAddress> addresses) {
        disconnect();
        helloAddresses = addresses;
        dials = 0;
        if (isConfigured()) {
            dialNow();
        } else if (dialer == null && !addresses.isEmpty() && !port.isClosed()) {
            dial(addresses);
        }
    }

    /// The peer has sent a valid notification, so the back-off is reset.
    void onNotification() {
        pauseMillis = MIN_PAUSE_MILLIS;
        formerAddresses.clear();
    }

    void disconnect() {
        Channel old = channel;
        channel = null;
        if (old != null) {
            var unused = old.close();
        }
    }

    private void lost(Channel lost) {
        if (lost.equals(channel)) {
            channel = null;
            LOG.info("Lost the election connection to server {}", peer);
            dialLater();
            port.disconnected(peer);
        }
    }

    // ---- dialing

    private void dialSoon() {
        if (dialer == null && nextDial == null) {
            dialNow();
        } else if (nextDial != null && nextDial.getDelay(TimeUnit.MILLISECONDS) > MIN_PAUSE_MILLIS) {
            pauseMillis = MIN_PAUSE_MILLIS;
            dialLater();
        }
    }

    private void dialLater() {
        if (configured.isEmpty() || port.isClosed()) {
            return;
        }
        cancelNextDial();
        nextDial = loop.schedule(this::dialNow, pauseMillis, TimeUnit.MILLISECONDS);
        pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
    }

    private void dialNow() {
        cancelNextDial();
        if (dialer != null || channel != null || configured.isEmpty() || port.isClosed()) {
            return;
        }
        // The addresses in the peer's hello are newer than the configuration, but may be unreachable from here.
        List<List<InetSocketAddress>> candidates = Stream.of(helloAddresses, configured, List.copyOf(formerAddresses))
                .filter(candidate -> !candidate.isEmpty())
                .toList();
        List<InetSocketAddress> addresses = candidates.get(dials % candidates.size());
        dials++;
        dial(addresses);
    }

    private void dial(List<InetSocketAddress> addresses) {
        int limitMillis = port.settings().connectTimeoutMillis();
        List<PeerDialer.SetupStep> setupSteps =
                List.of(port.security().encryption()::onDialed, (dialed, ignored) -> sendHello(dialed));
        dialer = new PeerDialer(
                loop,
                setupSteps,
                PeerDialer.RetryPolicy.ONE,
                limitMillis,
                this::onConnected,
                reason -> onDialFailed(addresses, reason));
        dialer.start(addresses);
    }

    private void onDialFailed(List<InetSocketAddress> addresses, String reason) {
        dialer = null;
        if (isConfigured()) {
            LOG.debug("Could not reach server {} at {} for elections: {}", peer, addresses, reason);
            dialLater();
        } else {
            port.warnings()
                    .log(
                            "Server {} is not in the configuration, and cannot be reached at {}: {}",
                            peer,
                            addresses,
                            reason);
            port.disconnected(peer);
        }
    }

    /// Sends the hello, then authenticates if SASL is enabled.
    private Future<?> sendHello(Channel dialed) {
        Future<Void> sent = dialed.writeAndFlush(Unpooled.wrappedBuffer(port.hello()));
        Future<Channel> authenticated = port.security().sasl().onDialed(dialed);
        return authenticated == null ? sent : authenticated;
    }

    private void onConnected(Channel connected) {
        dialer = null;
        connected.config().setOption(ChannelOption.SO_KEEPALIVE, port.settings().keepAlive());
        if (peer.compareTo(port.settings().self()) > 0) {
            // The peer dials back. If it does not, the hello is sent again.
            if (!Encryption.isOn(connected)) {
                var unused = connected.close();
            } else {
                connected.pipeline().addLast(new AwaitedClose(port.settings().connectTimeoutMillis()));
            }
            dialLater();
        } else {
            connected.pipeline().addLast(new ElectionConnection(port, connected, this));
            keep(connected);
            connected.config().setAutoRead(true);
        }
    }

    /// Cancels the current and the scheduled attempt to connect.
    void stopDialing() {
        if (dialer != null) {
            dialer.cancel();
            dialer = null;
        }
        cancelNextDial();
    }

    private void cancelNextDial() {
        if (nextDial != null) {
            nextDial.cancel(false);
            nextDial = null;
        }
    }

    ServerId peer() {
        return peer;
    }
}
