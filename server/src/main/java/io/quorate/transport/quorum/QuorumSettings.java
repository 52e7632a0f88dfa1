package io.quorate.transport.quorum;

import java.net.InetSocketAddress;
import java.util.List;

/// The addresses and limits of the quorum port.
///
/// @param listen the addresses at which a leader accepts learners; port 0 for any
/// @param listenForObservers the addresses at which an observer master accepts observers; empty for none
/// @param maxBufferBytes the longest buffer that is accepted in a packet or a snapshot
/// @param maxOutboundBytes the maximum unsent output of all links, not counting snapshot streams; above it, the
///     slowest links are dropped
/// @param maxLearners the maximum number of accepted links
/// @param betweenDialsMillis the pause between attempts to connect to a leader (`leaderConnectDelayDuringRetryMs`)
public record QuorumSettings(
        List<InetSocketAddress> listen,
        List<InetSocketAddress> listenForObservers,
        int maxBufferBytes,
        long maxOutboundBytes,
        int maxLearners,
        int betweenDialsMillis) {
    public QuorumSettings {
        listen = List.copyOf(listen);
        listenForObservers = List.copyOf(listenForObservers);
    }
}
