package io.quorate.transport.sasl;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.quorate.sasl.ClientExchange;
import io.quorate.sasl.Login;
import io.quorate.sasl.Naming;
import io.quorate.sasl.Service;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// SASL authentication between the servers of an ensemble.
///
/// @param clientLogin the login for dialed connections; null: this server does not authenticate
/// @param serverLogin the login for accepted connections; null: peers are not authenticated
/// @param required whether peers that do not authenticate are rejected
/// @param naming rejects principals that are not servers of this ensemble
public record PeerAuthentication(
        @Nullable Login clientLogin,
        @Nullable Login serverLogin,
        boolean required,
        PeerPrincipals principals,
        Naming naming) {
    public static final PeerAuthentication NONE =
            new PeerAuthentication(null, null, false, new PeerPrincipals("", false), name -> name);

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
    public void accept(Channel channel, Preamble preamble, Consumer<Throwable> onRejected) {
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
        Promise<Channel> authenticated = channel.eventLoop().newPromise();
        channel.pipeline().addLast(new SaslClientHandler(this, host, authenticated));
        return authenticated;
    }

    /// Looks up the principals of these hosts in the background, while DNS works.
    public void prefetchPrincipals(Collection<String> hosts) {
        if (usesKerberos()) {
            hosts.forEach(principals::prefetch);
        }
    }

    /// May block.
    ClientExchange exchangeWith(String host) throws SaslException {
        Login login = Objects.requireNonNull(clientLogin);
        return needsTickets()
                ? new ClientExchange(login, principals.of(host))
                : new ClientExchange(login, Service.PEERS, "");
    }

    private boolean usesKerberos() {
        return needsTickets() || (serverLogin != null && serverLogin.principal() != null);
    }

    public boolean needsTickets() {
        return clientLogin != null && clientLogin.principal() != null;
    }

    /// Whether the login on a dialed connection waits for the KDC.
    public static boolean awaitsTicket(Channel channel) {
        SaslClientHandler handler = channel.pipeline().get(SaslClientHandler.class);
        return handler != null && handler.awaitsTicket();
    }
}
