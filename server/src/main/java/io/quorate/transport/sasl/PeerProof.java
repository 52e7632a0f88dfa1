package io.quorate.transport.sasl;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.quorate.sasl.ClientExchange;
import io.quorate.sasl.Login;
import io.quorate.sasl.Naming;
import io.quorate.sasl.ServerExchange;
import io.quorate.sasl.Service;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// SASL authentication between the servers of an ensemble.
///
/// @param own the login for dialed connections; null: this server does not authenticate
/// @param others the login for accepted connections; null: peers are not authenticated
/// @param required whether peers that do not authenticate are rejected
/// @param principal the Kerberos principal of the peers; `_HOST` stands for the name of the dialed host
/// @param naming rejects principals that are not servers of this ensemble
public record PeerProof(
        @Nullable Login own, @Nullable Login others, boolean required, String principal, Naming naming) {
    public static final PeerProof NONE = new PeerProof(null, null, false, "", name -> name);

    private static final String HOST = "_HOST";

    /// Stops the renewal of Kerberos tickets.
    public void close() {
        if (own != null) {
            own.close();
        }
        if (others != null) {
            others.close();
        }
    }

    /// Authenticates an accepted connection before any later handler sees its input.
    ///
    /// @param greeting finds the end of the bytes that precede SASL
    public void accept(Channel channel, Greeting greeting, Consumer<String> complaint) {
        Login login = others;
        if (login != null) {
            channel.pipeline()
                    .addLast(new WantedProof(
                            () -> ServerExchange.begin(login, Service.PEERS, Map.of(), naming),
                            required,
                            greeting,
                            complaint));
        }
    }

    /// Authenticates this server on a connection that it has dialed.
    ///
    /// @return completes when the peer has accepted this server; null if SASL is disabled
    public @Nullable Future<Channel> dialled(Channel channel) {
        Login login = own;
        if (login == null) {
            return null;
        }
        String host = channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getHostString() : "";
        Promise<Channel> proved = channel.eventLoop().newPromise();
        channel.pipeline()
                .addLast(new GivenProof(
                        () -> ClientExchange.begin(
                                login, Service.PEERS, principal.replace(HOST, host.toLowerCase(Locale.ROOT))),
                        proved));
        return proved;
    }
}
