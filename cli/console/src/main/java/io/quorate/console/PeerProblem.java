package io.quorate.console;

import io.quorate.probe.FourLetterWord;
import java.util.Locale;

/// Why a page lacks the samples or sessions of another server. The sentences are in `peers.js`.
enum PeerProblem {
    AWAITED,
    EARLIER_RELEASE,
    NO_ADDRESS,
    NO_CONSOLE,
    NO_REPLY,
    NOT_SERVING,
    NOT_WHITELISTED,
    TLS_FAILS,
    TOO_MANY,
    ZOOKEEPER;

    /// For a reply that does not have the expected content.
    static PeerProblem ofReply(String reply) {
        return FourLetterWord.isNotAllowed(reply)
                ? NOT_WHITELISTED
                : FourLetterWord.isNotServing(reply) ? NOT_SERVING : NO_REPLY;
    }

    String jsonName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
