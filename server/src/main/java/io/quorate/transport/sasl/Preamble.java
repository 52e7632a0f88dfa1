package io.quorate.transport.sasl;

import io.netty.buffer.ByteBuf;

/// Finds the end of the bytes that a dialing server sends before SASL starts.
public interface Preamble {
    Preamble NONE = ignored -> 0;

    /// The length of the preamble at the start of `in`; -1 if more bytes are needed.
    int bytes(ByteBuf in);
}
