package io.quorate.simulation.reference;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;

/// The reply that a client received.
public record ActualReply(ErrorCode error, Response response) {}
