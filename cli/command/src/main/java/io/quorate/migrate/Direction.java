package io.quorate.migrate;

import io.quorate.probe.RunningServer;

/// Whether Apache's servers are replaced by Quorate's, or Quorate's by Apache's.
enum Direction {
    TO_QUORATE("apache", "quorate", "Quorate"),
    BACK("quorate", "apache", "Apache ZooKeeper");

    private final String fromWord;
    private final String toWord;
    private final String toName;

    Direction(String fromWord, String toWord, String toName) {
        this.fromWord = fromWord;
        this.toWord = toWord;
        this.toName = toName;
    }

    String stop() {
        return fromWord + ".stop";
    }

    String start() {
        return toWord + ".start";
    }

    /// The command that prints the version to be started.
    String version() {
        return toWord + ".version";
    }

    String toWord() {
        return toWord;
    }

    /// The Java that the new servers need.
    String java() {
        return this == TO_QUORATE ? "Java 21 or newer" : "its Java";
    }

    String toName() {
        return toName;
    }

    Direction opposite() {
        return this == TO_QUORATE ? BACK : TO_QUORATE;
    }

    /// Whether this server is replaced already.
    boolean isDone(RunningServer server) {
        return server.version().isPresent() && server.isQuorate() == (this == TO_QUORATE);
    }
}
