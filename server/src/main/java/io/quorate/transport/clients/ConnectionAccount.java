package io.quorate.transport.clients;

import io.quorate.metrics.ClientLoad;
import io.quorate.transport.accounts.ClientAccount;
import io.quorate.transport.accounts.ClientAccounts;
import io.quorate.transport.accounts.RequestScheduler.Sender;

/// The account that one connection is charged to. It changes with the handshake and with a login. Changed only by the
/// connection's event loop.
final class ConnectionAccount {
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 4000;

    /// Before the handshake, and after the close.
    private static final Sender NONE = new Sender(new ClientAccount(ClientLoad.OTHERS), HANDSHAKE_TIMEOUT_MILLIS);

    private final ClientAccounts accounts;
    private volatile Sender sender = NONE;

    ConnectionAccount(ClientAccounts accounts) {
        this.accounts = accounts;
    }

    Sender sender() {
        return sender;
    }

    ClientAccount get() {
        return sender.account();
    }

    /// The handshake counts for the new name too, so that a client that logs in again and again is found.
    void rename(String client, int inFlight) {
        Sender next = new Sender(accounts.acquire(client), sender.timeoutMillis());
        release(inFlight);
        sender = next;
        get().addInFlight(inFlight);
        get().onConnect();
    }

    void setTimeout(int timeoutMillis) {
        sender = new Sender(get(), timeoutMillis);
    }

    void release(int inFlight) {
        if (!get().equals(NONE.account())) {
            get().addInFlight(-inFlight);
            accounts.release(get());
            sender = NONE;
        }
    }
}
