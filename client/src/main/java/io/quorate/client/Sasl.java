package io.quorate.client;

import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.sasl.ClientExchange;
import io.quorate.sasl.Login;
import io.quorate.sasl.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Locale;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// SASL authentication, which comes first on each connection.
///
/// @param principal of every server, for Kerberos; null for `service/host`
/// @param canonical whether to use the canonical name of a server's host instead of the one in the connect string
public record Sasl(Login login, @Nullable String principal, String service, boolean canonical) {
    /// Fails without sending anything if there is no Kerberos ticket for this server.
    Proof prepare(FramedConnection connection, ServerAddress server) throws IOException {
        String wanted = principal(server, connection.address());
        ClientExchange exchange = new ClientExchange(login, Service.CLIENTS, wanted);
        try {
            return new Proof(exchange, exchange.initialToken());
        } catch (SaslException e) {
            // Only Kerberos has an initial token.
            exchange.close();
            throw new SaslException("no Kerberos ticket for " + wanted + ": " + e.getMessage(), e);
        } catch (RuntimeException e) {
            exchange.close();
            throw e;
        }
    }

    static final class Proof implements AutoCloseable {
        private final ClientExchange exchange;
        private byte @Nullable [] token;

        private Proof(ClientExchange exchange, byte[] initialToken) {
            this.exchange = exchange;
            token = initialToken;
        }

        /// Whether the server accepts the client.
        boolean send(FramedConnection connection) throws IOException {
            for (int xid = 1; token != null; xid++) {
                JuteWriter out = new JuteWriter();
                RequestWriter.frame(xid, new Request.Sasl(token), out);
                connection.send(out);
                ClientCodec.ReplyFrame reply =
                        ClientCodec.readReply(connection.receive().readRest());
                if (reply.errorCode() != 0) {
                    return false;
                }
                byte[] theirs = reply.body().readBuffer();
                token = exchange.isComplete() || theirs == null ? null : exchange.evaluate(theirs);
            }
            return true;
        }

        @Override
        public void close() {
            exchange.close();
        }
    }

    /// The addresses of one name can be different servers, each with its own canonical name.
    private String principal(ServerAddress server, @Nullable InetAddress address) throws IOException {
        if (principal != null) {
            return principal;
        }
        String host = server.host();
        if (canonical) {
            InetAddress connected = address == null ? InetAddress.getByName(host) : address;
            host = canonicalOrGiven(connected.getCanonicalHostName(), connected, host);
        }
        return service + "/" + host.toLowerCase(Locale.ROOT);
    }

    /// Without a PTR record, Java's canonical name is the address. Like ZooKeeper's client, keep the given name then.
    static String canonicalOrGiven(String canonical, InetAddress address, String given) {
        return canonical.equals(address.getHostAddress()) ? given : canonical;
    }
}
