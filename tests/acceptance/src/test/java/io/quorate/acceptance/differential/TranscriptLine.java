package io.quorate.acceptance.differential;

import org.jspecify.annotations.Nullable;

/// One normalized line of a transcript.
///
/// @param asked the request of a reply; null for events, handshakes and closed connections
/// @param error of a reply, else 0
record TranscriptLine(@Nullable Frame asked, int error, String text) {
    static TranscriptLine of(String text) {
        return new TranscriptLine(null, 0, text);
    }

    boolean isEvent() {
        return text.startsWith("event");
    }

    @Override
    public String toString() {
        return text;
    }
}
