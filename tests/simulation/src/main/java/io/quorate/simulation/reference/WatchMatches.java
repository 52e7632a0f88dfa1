package io.quorate.simulation.reference;

import java.util.List;

/// The result of matching one txn against a connection's watches.
///
/// @param events the triggered events, in order, before ACL checks
/// @param left the remaining watches, in their original order
public record WatchMatches(List<WatchEvent> events, List<Watch> left) {}
