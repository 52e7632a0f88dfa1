package io.quorate.transport.quorum;

/// The limits of the quorum port.
///
/// @param maxBufferBytes the longest buffer that is accepted in a packet or a snapshot
/// @param maxOutboundBytes the maximum unsent output of all links, not counting snapshot streams; above it, the
///     slowest links are dropped
/// @param maxLearners the maximum number of accepted links
/// @param betweenDialsMillis the pause between attempts to connect to a leader (`leaderConnectDelayDuringRetryMs`)
public record QuorumSettings(int maxBufferBytes, long maxOutboundBytes, int maxLearners, int betweenDialsMillis) {}
