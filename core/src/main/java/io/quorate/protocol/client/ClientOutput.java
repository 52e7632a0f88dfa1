package io.quorate.protocol.client;

/// What waits to be written to a client's connection: one frame, or several.
public sealed interface ClientOutput permits ServerMessage, EventRun {}
