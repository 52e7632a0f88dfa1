package io.quorate.benchmark;

import java.util.List;

/// How a {@link Step} went. The names of the components are field names in result files.
///
/// @param elapsedSeconds for all servers, with their starts and warm-ups
/// @param failed the servers that failed, and have no samples
/// @param wrong the servers that sent a wrong reply, so that their samples are invalid
record StepReport(
        String workload,
        int rounds,
        long measuredSeconds,
        long warmUpSeconds,
        long elapsedSeconds,
        List<String> failed,
        List<String> wrong) {}
