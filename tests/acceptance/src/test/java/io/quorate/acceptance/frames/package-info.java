/// Sends the same malformed, illegal or unusual frames to ZooKeeper and to Quorate.
///
/// {@link FrameCases} lists the frames, {@link Probe} sends one and describes the outcome, and {@link
/// IntendedDifferences} lists where Quorate differs on purpose, and why.
@NullMarked
package io.quorate.acceptance.frames;

import org.jspecify.annotations.NullMarked;
