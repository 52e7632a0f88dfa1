package io.quorate.transport.clients.statistics;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import java.net.InetSocketAddress;

/// A request that took longer than the configured limit. Times are from `System.nanoTime`.
///
/// @param zxid the zxid of the reply; for a write, that of its txn
/// @param arrivedNanos when the request was decoded
/// @param repliedNanos when the replica produced the reply, or the first reply of its batch
/// @param answeredNanos when the reply reached the connection
public record SlowRequest(
        Request request,
        SessionId session,
        InetSocketAddress client,
        Zxid zxid,
        long arrivedNanos,
        long repliedNanos,
        long answeredNanos) {}
