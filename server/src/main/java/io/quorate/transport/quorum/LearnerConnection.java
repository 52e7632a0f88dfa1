package io.quorate.transport.quorum;

import io.quorate.model.ServerId;
import java.net.SocketAddress;

/// The statistics of a learner's connection, for operators and monitoring.
///
/// @param establishedMillis when it was accepted, in milliseconds since 1970
/// @param received the number of packets received
/// @param sent the number of packets sent
/// @param requests how many of the received packets were forwarded client requests
/// @param lastZxid the last zxid sent to the learner; -1 before the first
/// @param queued the number of buffers waiting to be sent, each with several packets
public record LearnerConnection(
        ServerId server,
        SocketAddress remote,
        long establishedMillis,
        long received,
        long sent,
        long requests,
        long lastZxid,
        int queued,
        long queuedBytes) {}
