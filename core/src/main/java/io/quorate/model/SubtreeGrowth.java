package io.quorate.model;

/// The znodes at and below `path` that were recently created or changed.
///
/// @param path cut off if it is very long
/// @param bytes their logical size
public record SubtreeGrowth(String path, long bytes, long znodes) {}
