package io.quorate.benchmark.ensemble;

/// What the servers of an ensemble have used together since they were started, or between two such looks.
///
/// @param cpuNanos user and system time of all threads, ended threads included; counted in steps of some milliseconds
/// @param allocatedBytes on the heap, by all threads
/// @param writtenBytes what they made the system write to disks, in whole pages; 0 where the system does not tell
/// @param flushes of all disks of the machine, whoever asked for them; 0 where the system does not tell
public record Usage(long cpuNanos, long allocatedBytes, long writtenBytes, long flushes) {
    public Usage minus(Usage before) {
        return new Usage(
                cpuNanos - before.cpuNanos,
                allocatedBytes - before.allocatedBytes,
                writtenBytes - before.writtenBytes,
                flushes - before.flushes);
    }
}
