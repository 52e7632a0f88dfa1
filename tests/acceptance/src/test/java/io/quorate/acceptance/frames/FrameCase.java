package io.quorate.acceptance.frames;

/// Bytes to send on a new connection.
///
/// @param inSession whether a valid handshake is sent first
/// @param awaitsMore whether the frame is incomplete, so that the server waits for the rest
record FrameCase(String name, boolean inSession, byte[] bytes, boolean awaitsMore) {
    static FrameCase first(String name, byte[] bytes) {
        return new FrameCase("first: " + name, false, bytes, false);
    }

    static FrameCase later(String name, byte[] bytes) {
        return new FrameCase("later: " + name, true, bytes, false);
    }

    FrameCase waiting() {
        return new FrameCase(name, inSession, bytes, true);
    }

    @Override
    public String toString() {
        return name;
    }
}
