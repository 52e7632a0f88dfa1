package io.quorate.benchmark.load;

import java.nio.ByteBuffer;

/// The sequence of requests of one connection. Used by one thread.
public interface RequestSource {
    /// The maximum size of a request with its length prefix. {@link #next} always has this much room.
    int MAX_FRAME_BYTES = 512 * 1024;

    /// Appends the next request to `out`, length first.
    ///
    /// @return false if there is none
    boolean next(int xid, ByteBuffer out);

    /// Checks a successful reply to request `number`, counted from 0. The body is the `bytes` bytes of `in` from
    /// index `at`. Do not use or change the position and limit of `in`.
    ///
    /// @return whether the reply fits the request
    boolean accepts(int number, ByteBuffer in, int at, int bytes);
}
