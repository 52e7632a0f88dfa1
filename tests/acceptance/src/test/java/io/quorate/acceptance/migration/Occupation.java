package io.quorate.acceptance.migration;

import io.quorate.acceptance.TreeImage;
import java.time.Duration;

/// What one or several clients do with an ensemble for as long as they are let.
interface Occupation extends AutoCloseable {
    String name();

    /// How often something of it has succeeded so far.
    int done();

    /// Since it was last asked for.
    Duration takeLongestStall();

    /// Whatever happened that must not.
    void failIfSurprised();

    /// Nothing is done any more; sessions stay.
    void pause() throws Exception;

    /// Whether what there is at the end is what it has been told; after {@link #pause}.
    void verify(TreeImage image) throws Exception;

    /// Ends all sessions.
    @Override
    void close();
}
