package io.quorate.acceptance.frames;

import java.util.List;

/// Intended differences, each with the reason why no application that works with ZooKeeper is affected.
final class IntendedDifferences {
    private static final String CLOSED = "closed";
    private static final String MARSHALLING = ".* error -5 body of 0, open";
    private static final String UNKNOWN_OPERATION = "xid 7 zxid -1 error -6 body of 0, closed";
    private static final String FINE = ".* error 0 body of .*, open";

    private static final List<Difference> ALL = List.of(
            new Difference(
                    "first: the largest length",
                    "waiting",
                    CLOSED,
                    "handshakes of clients have 45 bytes; a connection without a session must use little memory"),
            new Difference(
                    "first: handshake of 100000 bytes",
                    "accepted .*",
                    CLOSED,
                    "handshakes of clients have 45 bytes; a connection without a session must use little memory"),
            new Difference(
                    "later: operation -10 .*",
                    // With a timeout below 1, the second session may expire before the reply or before the probe.
                    "closed|xid (7 some zxid error -5 body of 0, open|0 some zxid error .* body of 21, (open|closed))",
                    UNKNOWN_OPERATION,
                    "no client has it: sessions are made by servers. Apache's makes one more for the connection, and"
                            + " answers with a second handshake"),
            new Difference(
                    "later: operation 20 .*",
                    CLOSED,
                    UNKNOWN_OPERATION,
                    "no client has it: containers are deleted by servers. The client gets an error before the connection is closed"),
            new Difference(
                    "later: (operation (101|105) of ones|setWatches with null lists)",
                    MARSHALLING,
                    FINE,
                    "a null list of watches has none in it; Apache's fails with some of the watches set already"),
            new Difference(
                    "later: multiRead with a null path",
                    "xid 7 some zxid error -5 body of 9, open",
                    MARSHALLING,
                    "clients do not read behind an error; Apache's sends the beginning of a body"),
            new Difference(
                    "later: (operation 102 (of zeros|of ones|with a path and an end)|sasl with a (null )?token)",
                    "(.* zxid 0 error 0 body of 4, open|closed)",
                    ".* zxid 0 error -115 body of 4, closed",
                    "SASL is not set up. Apache's answers without a token, which clients take for the failure that it is:"
                            + " those for Java and kazoo report AuthFailed with either server"));

    private IntendedDifferences() {}

    /// @param frames a pattern of the cases' names
    /// @param apache a pattern of outcomes
    /// @param ours a pattern of outcomes
    private record Difference(String frames, String apache, String ours, String why) {}

    static boolean explain(FrameCase frames, String apache, String ours) {
        return ALL.stream()
                .anyMatch(known -> frames.name().matches(known.frames())
                        && apache.matches(known.apache())
                        && ours.matches(known.ours()));
    }

    /// Whether a difference is expected in this case.
    static boolean expects(FrameCase frames) {
        return ALL.stream().anyMatch(known -> frames.name().matches(known.frames()));
    }
}
