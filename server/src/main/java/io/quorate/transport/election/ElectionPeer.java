package io.quorate.transport.election;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.model.ServerId;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.peer.ElectionCodec;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.transport.EventLoops;
import io.quorate.transport.PeerDialer;
import io.quorate.transport.PeerFailure;
import io.quorate.transport.tls.Encryption;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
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
///
/// A connection that does not answer its {@link Pings} stays until another is open. A slow peer then costs only a
/// handshake, and the replica is told of no loss.
final class ElectionPeer {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionPeer.class);
    private static final int MIN_PAUSE_MILLIS = 200;
    private static final int MAX_PAUSE_MILLIS = 3_000;

    private final ElectionPort port;
    private final EventLoop loop;
    private final ServerId peer;

    private final PeerAddresses known = new PeerAddresses();

    private @Nullable Channel channel;
    private @Nullable Pings pings;

    /// Whether `channel` is to be replaced.
    private boolean isSuspect;

    /// Whether the peer has closed `channel` while its replacement was being set up.
    private boolean hasUnreportedLoss;

    /// Whether a dial has succeeded, and neither an answer nor an error has followed.
    private boolean isHelloUnanswered;

    private @Nullable PeerDialer dialer;
    private @Nullable ScheduledFuture<?> nextDial;
    private int pauseMillis = MIN_PAUSE_MILLIS;

    /// Whether the peer was expected at the last tick or attempt. It then gets one more attempt, so that the
    /// cause of its absence is known.
    private boolean wasExpected;

    private byte @Nullable [] newest;
    private long newestNumber;
    private long lastRound = -1;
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
        boolean hasMoved = known.configure(addresses, taken);
        if (!isConfigured()) {
            stopDialing();
            port.failures().remove(peer);
        } else if (hasMoved) {
            onAddressChanged();
        }
    }

    /// The peer's address has changed, so a connection to the old address may now lead to another server.
    private void onAddressChanged() {
        pauseMillis = MIN_PAUSE_MILLIS;
        boolean dialing = dialer != null || nextDial != null;
        stopDialing();
        if (channel != null && channel.parent() == null) {
            var _ = channel.close();
        } else if (dialing) {
            dialLater();
        }
    }

    /// Closes the connection if the listener that accepted it has been closed. The peer then reconnects.
    void closeIfListenerIsClosed() {
        if (channel != null && channel.parent() != null && !channel.parent().isOpen()) {
            var _ = channel.close();
        }
    }

    boolean isConfigured() {
        return known.isConfigured();
    }

    boolean isConnected() {
        return channel != null;
    }

    // ---- sending

    /// Replaces any notification that has not been sent yet.
    void send(ElectionNotification notification) {
        JuteWriter frame = new JuteWriter();
        frame.writeBuffer(ElectionCodec.write(notification));
        newest = frame.toByteArray();
        newestNumber++;
        delivered = false;
        if (channel != null) {
            write(channel);
        }
        boolean isLooking = notification.state() == ServerState.LOOKING;
        boolean isNeeded = isLooking || notification.suspectsLeader();
        if (isNeeded) {
            markNeeded();
        }
        if (pings == null || isSuspect) {
            dialSoon();
        } else if (isNeeded) {
            pings.onNeeded(isLooking && notification.vote().round() != lastRound);
        }
        lastRound = notification.vote().round();
    }

    private void write(Channel to) {
        byte[] frame = newest;
        if (frame == null || delivered || writing) {
            return;
        }
        writing = true;
        long number = newestNumber;
        var _ = to.writeAndFlush(Unpooled.wrappedBuffer(frame)).addListener((ChannelFutureListener) written -> {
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
        Channel old = detach();
        if (old != null) {
            // The peer closes it when it has read the hello. An earlier close would look like a crash of this server.
            long graceMillis = kept.parent() == null ? MAX_PAUSE_MILLIS : 0;
            EventLoops.schedule(loop, TimeUnit.MILLISECONDS.toNanos(graceMillis), () -> {
                var unusedEnd = old.close();
            });
        }
        stopDialing();
        hasUnreportedLoss = false;
        channel = kept;
        pings = new Pings(port, kept, this::onUnanswered);
        delivered = false;
        writing = false;
        var _ = kept.closeFuture().addListener(ignored -> lost(kept));
        write(kept);
    }

    /// A peer with a smaller id has sent its hello, so this server dials back. A non-member gets
    /// one attempt for each hello.
    void dialBack(List<InetSocketAddress> addresses) {
        isSuspect = true;
        known.onHello(addresses);
        markNeeded();
        if (isConfigured()) {
            dialNow();
        } else if (dialer == null && !addresses.isEmpty() && !port.isClosed()) {
            disconnect();
            dial(addresses);
        }
    }

    /// The peer has sent a valid frame, so the back-off is reset.
    ///
    /// @return null if `from` has been replaced, so that the frame may be outdated
    @Nullable
    Pings onInput(Channel from, boolean answersPings) {
        if (pings == null || !from.equals(channel)) {
            return null;
        }
        pings.onInput(answersPings);
        pauseMillis = MIN_PAUSE_MILLIS;
        known.onAnswer();
        isSuspect = false;
        isHelloUnanswered = false;
        port.failures().remove(peer);
        if (dialer != null && !dialer.isSettingUp()) {
            stopDialing();
        }
        return pings;
    }

    void onTick() {
        wasExpected |= port.expects(peer);
        if (pings != null) {
            pings.onTick();
        }
    }

    void announcePatience() {
        if (pings != null) {
            pings.announcePatience();
        }
    }

    boolean needsPatience() {
        return isConfigured() && pings != null && pings.peerNeedsPatience();
    }

    boolean isAtRisk() {
        return isConfigured() && pings != null && pings.peerIsAtRisk();
    }

    boolean answersTrials() {
        return isConfigured() && pings != null && pings.peerAnswersTrials();
    }

    private void onUnanswered() {
        if (!isSuspect) {
            isSuspect = true;
            onFailure(PeerFailure.NO_ANSWER);
            dialSoon();
        }
    }

    void onFailure(PeerFailure failure) {
        isHelloUnanswered = false;
        if (isConfigured()) {
            port.failures().add(peer, failure);
        }
    }

    private @Nullable Channel detach() {
        Channel old = channel;
        if (pings != null) {
            pings.stop();
        }
        channel = null;
        pings = null;
        isSuspect = false;
        return old;
    }

    void disconnect() {
        Channel old = detach();
        if (old != null) {
            var _ = old.close();
        }
    }

    private void lost(Channel lost) {
        if (lost.equals(channel)) {
            disconnect();
            hasUnreportedLoss = true;
            if (dialer == null || !dialer.isSettingUp() || dialsOnlyHellos()) {
                dialLater();
                reportLoss();
            }
        }
    }

    private void reportLoss() {
        if (hasUnreportedLoss) {
            hasUnreportedLoss = false;
            LOG.info("Lost the election connection to server {}", peer);
            port.disconnected(peer);
        }
    }

    private boolean dialsOnlyHellos() {
        return peer.compareTo(port.settings().self()) > 0;
    }

    // ---- dialing

    /// The caller dials next. A dial from before may still wait for DNS.
    private void markNeeded() {
        if (!known.isNeeded() && dialer != null && !dialer.isSettingUp()) {
            stopDialing();
        }
        known.markNeeded();
    }

    private void dialSoon() {
        if (dialer == null && nextDial == null) {
            dialNow();
        } else if (nextDial != null && nextDial.getDelay(TimeUnit.MILLISECONDS) > MIN_PAUSE_MILLIS) {
            pauseMillis = MIN_PAUSE_MILLIS;
            dialLater();
        }
    }

    private void dialLater() {
        if (!isConfigured() || port.isClosed()) {
            return;
        }
        cancelNextDial();
        nextDial = loop.schedule(this::dialNow, pauseMillis, TimeUnit.MILLISECONDS);
        pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
    }

    private void dialNow() {
        cancelNextDial();
        if (dialer != null || (channel != null && !isSuspect) || !isConfigured() || port.isClosed()) {
            return;
        }
        boolean isWanted = wasExpected || known.isNeeded();
        wasExpected = port.expects(peer);
        if (!isWanted && !wasExpected) {
            dialLater();
            return;
        }
        if (isHelloUnanswered) {
            onFailure(new PeerFailure(PeerFailure.Cause.CONNECTION, "its election port is open, but no answer comes"));
        }
        dial(known.next());
    }

    private void dial(List<InetSocketAddress> addresses) {
        int limitMillis = port.settings().connectTimeoutMillis();
        dialer = new PeerDialer(
                loop,
                port.setupSteps(port.settings().self()),
                PeerDialer.RetryPolicy.ONE,
                limitMillis,
                this::onConnected,
                reason -> onDialFailed(addresses, reason));
        dialer.resolveWith(known::lookUp);
        dialer.takeTurnsInLastStep();
        dialer.start(addresses);
    }

    private void onDialFailed(List<InetSocketAddress> addresses, PeerFailure reason) {
        dialer = null;
        if (isConfigured()) {
            if (channel == null || isSuspect) {
                onFailure(reason);
            }
            // The timeout was pause enough.
            pauseMillis = reason.equals(PeerFailure.NO_ANSWER) ? MIN_PAUSE_MILLIS : pauseMillis;
            dialLater();
            reportLoss();
        } else {
            port.warnings()
                    .log(
                            "Server {} is not in the configuration, and cannot be reached at {}: {}",
                            peer,
                            addresses,
                            reason.detail());
            port.disconnected(peer);
        }
    }

    private void onConnected(Channel connected) {
        dialer = null;
        isHelloUnanswered = true;
        connected.config().setOption(ChannelOption.SO_KEEPALIVE, port.settings().keepAlive());
        if (dialsOnlyHellos()) {
            // The peer dials back. If it does not, the hello is sent again.
            if (!Encryption.isOn(connected)) {
                var _ = connected.close();
            } else {
                connected.pipeline().addLast(new AwaitedClose(port.settings().connectTimeoutMillis(), this::onFailure));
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
