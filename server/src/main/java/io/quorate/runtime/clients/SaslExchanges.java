package io.quorate.runtime.clients;

import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Negotiation;
import io.quorate.runtime.configuration.ServerConfig.ClientSasl;
import io.quorate.sasl.Login;
import io.quorate.sasl.ServerExchange;
import io.quorate.sasl.Service;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// Runs the SASL exchanges with clients. Each token is evaluated on its own thread, because Kerberos may read
/// files or contact the KDC. The methods are called on the replica thread and do not block.
public final class SaslExchanges {
    private final @Nullable Login login;
    private final @Nullable ClientSasl settings;
    private final Consumer<Event> inbox;
    private final Executor threads;
    private final Map<ConnectionId, Conversation> conversations = new HashMap<>();

    /// @param login null if the JAAS configuration has no section for clients; every exchange then fails
    public SaslExchanges(@Nullable Login login, @Nullable ClientSasl settings, Consumer<Event> inbox) {
        this(login, settings, inbox, work -> Thread.ofVirtual().name("sasl").start(work));
    }

    /// @param threads evaluate the tokens
    public SaslExchanges(
            @Nullable Login login, @Nullable ClientSasl settings, Consumer<Event> inbox, Executor threads) {
        this.threads = threads;
        this.login = login;
        this.settings = settings;
        this.inbox = inbox;
    }

    public void negotiate(Effect.Negotiate asked) {
        Conversation conversation = conversations.computeIfAbsent(asked.connection(), ignored -> new Conversation());
        threads.execute(() ->
                inbox.accept(new Event.Negotiated(asked.connection(), asked.xid(), conversation.judge(asked.token()))));
    }

    public void end(ConnectionId connection) {
        Conversation over = conversations.remove(connection);
        if (over != null) {
            threads.execute(over::end);
        }
    }

    /// The SASL exchange with one client.
    private final class Conversation {
        /// Not `synchronized`: in Java 21, a virtual thread that blocks inside a monitor pins its carrier.
        private final Lock lock = new ReentrantLock();

        private @Nullable ServerExchange exchange;

        private Negotiation judge(byte[] token) {
            lock.lock();
            try {
                ServerExchange known = exchange == null ? begin() : exchange;
                exchange = known;
                byte[] answer = known.answer(token);
                if (!known.isComplete()) {
                    return new Negotiation.Continued(answer);
                }
                Negotiation proved = new Negotiation.Proved(answer, known.name());
                // A further token starts a new exchange, which can add another identity.
                end();
                return proved;
            } catch (SaslException e) {
                end();
                return new Negotiation.Failed("SASL: " + e.getMessage());
            } finally {
                lock.unlock();
            }
        }

        private ServerExchange begin() throws SaslException {
            if (login == null || settings == null) {
                throw new SaslException("there is no section for clients in the JAAS configuration of this server");
            }
            return ServerExchange.begin(login, Service.CLIENTS, settings.passwords(), settings.names());
        }

        private void end() {
            lock.lock();
            try {
                if (exchange != null) {
                    exchange.close();
                    exchange = null;
                }
            } finally {
                lock.unlock();
            }
        }
    }
}
