package io.quorate.transport.sasl;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.quorate.sasl.Login;
import io.quorate.sasl.Naming;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// SASL authentication between the servers of an ensemble.
///
/// @param clientLogin the login for dialed connections; null: this server does not authenticate
/// @param serverLogin the login for accepted connections; null: peers are not authenticated
/// @param required whether peers that do not authenticate are rejected
/// @param principal the Kerberos principal of the peers; `_HOST` stands for the name of the dialed host
/// @param naming rejects principals that are not servers of this ensemble
public record PeerAuthentication(
        @Nullable Login clientLogin, @Nullable Login serverLogin, boolean required, String principal, Naming naming) {
    public static final PeerAuthentication NONE = new PeerAuthentication(null, null, false, "", name -> name);

    private static final String HOST = "_HOST";

    /// Stops the renewal of Kerberos tickets.
    public void close() {
        if (clientLogin != null) {
            clientLogin.close();
        }
        if (serverLogin != null) {
            serverLogin.close();
        }
    }

    /// Authenticates an accepted connection before any later handler sees its input.
    ///
    /// @param preamble finds the end of the bytes that precede SASL
    public void accept(Channel channel, Preamble preamble, Consumer<String> onRejected) {
        if (serverLogin != null) {
            channel.pipeline().addLast(new SaslServerHandler(serverLogin, naming, required, preamble, onRejected));
        }
    }

    /// Authenticates this server on a connection that it has dialed.
    ///
    /// @return completes when the peer has accepted this server; null if SASL is disabled
    public @Nullable Future<Channel> onDialed(Channel channel) {
        if (clientLogin == null) {
            return null;
        }
        String host = channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getHostString() : "";
        String peer = principal.replace(HOST, host.toLowerCase(Locale.ROOT));
        Promise<Channel> authenticated = channel.eventLoop().newPromise();
        channel.pipeline().addLast(new SaslClientHandler(clientLogin, peer, authenticated));
        return authenticated;
    }
}
