package io.quorate.sasl;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Receives the events of a {@link Login}. It extends `Consumer` so that a lambda is not ambiguous between the
/// two overloads of `Login.of`.
@FunctionalInterface
public interface LoginListener extends Consumer<String> {
    /// The kinds of attempts to obtain credentials.
    enum Attempt {
        LOGIN,
        TICKET_RENEWAL
    }

    /// Receives a log message about a successful or failed ticket renewal.
    void said(String message);

    @Override
    default void accept(String message) {
        said(message);
    }

    /// Reports an attempt, for the audit log. A password login makes one attempt, which succeeds.
    ///
    /// @param user the Kerberos principal or user name; null if the JAAS section has neither
    default void attempted(Attempt attempt, @Nullable String user, boolean successful) {}
}
