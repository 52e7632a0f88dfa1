package io.quorate.acceptance;

import java.time.Duration;

/// One or more clients that use the ensemble until they are paused.
public interface Application extends AutoCloseable {
    String name();

    /// The number of successful operations so far.
    int done();

    /// The longest stall since the previous call.
    Duration takeLongestStall();

    /// Throws if a client has failed or has seen a violation.
    void throwIfFailed();

    /// Stops the work and keeps the sessions.
    void pause() throws Exception;

    /// Asserts that the final tree matches the replies that the clients got. Call {@link #pause} first.
    void verify(TreeImage image) throws Exception;

    /// Ends all sessions.
    @Override
    void close();
}
