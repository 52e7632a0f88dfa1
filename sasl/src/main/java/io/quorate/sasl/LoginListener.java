package io.quorate.sasl;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Is told what becomes of a {@link Login}. It is a `Consumer` so that a lambda is not ambiguous
/// between the two forms of `Login.of`.
@FunctionalInterface
public interface LoginListener extends Consumer<String> {
    /// What a login does to get its credentials.
    enum Attempt {
        LOGIN,
        TICKET_RENEWAL
    }

    /// A sentence for the log: a ticket has been renewed, or could not be.
    void said(String sentence);

    @Override
    default void accept(String sentence) {
        said(sentence);
    }

    /// For the audit log. With passwords there is one login, which succeeds.
    ///
    /// @param user the Kerberos principal or the name; null if the section of the JAAS configuration has neither
    default void attempted(Attempt attempt, @Nullable String user, boolean successful) {}
}
