package io.quorate.transport.quorum;

import io.quorate.replica.Event;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A stream between two packets of a link that is too long to hold in memory. One thread produces it piece by
/// piece, as fast as the peer reads it.
public interface LongMessage extends Closeable {
    /// The next piece; null after the last one.
    ///
    /// @throws IOException if the rest cannot be produced; the link is then closed
    byte @Nullable [] next() throws IOException;

    /// The event to post once the whole message has been written to the socket; null for none.
    default @Nullable Event sent() {
        return null;
    }

    /// The event to post if the rest cannot be produced, before the link closes; null for none.
    default @Nullable Event failed(String reason) {
        return null;
    }

    /// Called by the producing thread, after the last piece.
    @Override
    void close() throws IOException;
}
