package io.quorate.client;

import org.jspecify.annotations.Nullable;

/// A request of a {@link Guard} has no result, as its lease has ended. A write that was already sent may have been
/// carried out, but only before the next holder got the lock. A {@link ThreadLock} reports its loss with this too.
public final class LeaseLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LeaseLostException(String path, @Nullable String detail) {
        super("the lease has ended, so the request for " + path + " has failed"
                + (detail == null ? "" : "; " + detail));
    }

    LeaseLostException(String message) {
        super(message);
    }
}
