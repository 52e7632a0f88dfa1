package io.quorate.top;

import io.quorate.probe.RunningServer;

/// The replies of a server.
///
/// @param nanos when they were complete, from `System.nanoTime()`
record Reading(RunningServer server, long nanos) {}
