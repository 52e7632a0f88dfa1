package io.quorate.acceptance.frames;

/// Bytes to send on a new connection.
///
/// @param inSession whether a valid handshake is sent first
/// @param awaitsMore whether the frame is incomplete, so that the server waits for the rest
record FrameCase(String name, boolean inSession, byte[] bytes, boolean awaitsMore) {}
