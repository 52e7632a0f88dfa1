package io.quorate.model;

/// A subtree that holds much of what was recently created or changed.
///
/// @param path cut off if it is very long
/// @param bytes the logical size of all its znodes, old and new
public record SubtreeGrowth(String path, long bytes, long znodes) {}
