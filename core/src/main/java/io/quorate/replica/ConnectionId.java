package io.quorate.replica;

/// Identifies a client connection to this server. A process never reuses an id.
public record ConnectionId(long value) {}
