package io.quorate.transport.clients.statistics;

/// Request latency, from decoding the request to writing the reply.
///
/// @param count the number of requests; if it is 0, so are the other values
public record Latency(long count, long minMillis, double averageMillis, long maxMillis) {
    static final Latency NONE = new Latency(0, 0, 0, 0);
}
