package io.quorate.benchmark.ensemble;

/// The resources that all servers of an ensemble have used, since their start or during an interval.
///
/// @param cpuNanos user and system time, with a resolution of some milliseconds
/// @param allocatedBytes heap allocation by all threads; 0 for etcd
/// @param writtenBytes written to disk, in whole pages; 0 if unavailable
/// @param flushes of all disks of the machine, by any process; 0 if unavailable
/// @param leader the threads of the leader or the standalone server; zeros unless the servers are told a number of
///     processors
public record Usage(long cpuNanos, long allocatedBytes, long writtenBytes, long flushes, ThreadTimes leader) {
    public Usage minus(Usage before) {
        return new Usage(
                cpuNanos - before.cpuNanos,
                allocatedBytes - before.allocatedBytes,
                writtenBytes - before.writtenBytes,
                flushes - before.flushes,
                leader.minus(before.leader));
    }
}
