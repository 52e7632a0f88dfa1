package io.quorate.transport.clients;

import io.quorate.protocol.client.FourLetters;
import io.quorate.transport.clients.statistics.Connections;
import java.net.InetAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Answers four-letter words, which an operator sends at the start of a connection instead of a handshake.
public interface FourLetterWords {
    /// Whether `word` is enabled. A disabled word is answered at once, without waiting for its argument.
    default boolean allows(String word) {
        return true;
    }

    /// Whether the answer is short and waits for nothing, so that the event loop can give it.
    default boolean isQuick(String word) {
        return false;
    }

    /// Returns the reply, or null for an unknown word, which closes the connection. Unless the word is quick, this
    /// runs on its own thread, so it may wait for the replica.
    ///
    /// @param word four lower-case letters, or {@link FourLetters#TELNET_CLOSE}; an argument follows after a
    ///     space, as a decimal number or as text
    /// @param connections those of this listener
    @Nullable
    String answer(String word, Connections connections);

    /// The same, for an implementation that needs the sender's address, or not always the connections.
    default @Nullable String answer(String word, Supplier<Connections> connections, InetAddress from) {
        return answer(word, connections.get());
    }
}
