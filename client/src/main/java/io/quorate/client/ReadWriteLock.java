package io.quorate.client;

/// The two sides of a lock that many can share. Both wait in one queue, so readers do not starve a writer.
///
/// @param shared is held by any number of contenders at once
/// @param exclusive excludes all others
public record ReadWriteLock(Lock shared, Lock exclusive) {}
