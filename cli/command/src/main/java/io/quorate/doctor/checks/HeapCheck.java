package io.quorate.doctor.checks;

import io.quorate.admin.conditions.ConditionKind;
import io.quorate.command.ConditionQuery;
import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.ServerRelease;
import io.quorate.operation.MemoryLimit;
import io.quorate.probe.RunningServer;
import io.quorate.tree.MemoryCost;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks that the heap of a server gives a memory limit that is large enough for its data and for growth.
public final class HeapCheck {
    /// For earlier releases, which do not report their logical size.
    private static final long BYTES_PER_ZNODE = 100;

    private static final long BYTES_PER_WATCH = 50;

    private static final Pattern MEGABYTES = Pattern.compile("(\\d{1,9})MB");

    private HeapCheck() {}

    /// What a server has in memory.
    ///
    /// @param bytes the characters of all paths and the bytes of all data, `zk_approximate_data_size`
    /// @param memoryBytes what the memory limit counts
    public record Contents(long znodes, long bytes, long memoryBytes) {
        /// The heap with which this data takes four fifths of the default memory limit.
        long heapBytes() {
            return new MemoryLimit(memoryBytes + memoryBytes / 4).heapBytes();
        }

        /// As a part of a sentence.
        public String need() {
            return "needs a heap of " + megabytes(heapBytes()) + " MB";
        }
    }

    private static long megabytes(long bytes) {
        return (bytes + (1 << 20) - 1) >> 20;
    }

    /// Checks a stopped server, using its data files.
    public static void check(ConfiguredServer configured, Contents contents, Findings findings) {
        // Without a configuration, the server's JVM options are unknown.
        if (configured.file() != null) {
            compare(
                    configured.flags().where(),
                    configured.flags().heapBytes().orElse(ByteSize.DEFAULT_HEAP_BYTES),
                    contents,
                    findings);
        }
    }

    /// Checks a running server, using its replies. Returns the size of its data if it reports one. ZooKeeper
    /// needs more heap for the same data.
    public static Optional<Contents> check(RunningServer server, Findings findings) {
        OptionalDouble znodes = server.metric("znode_count");
        OptionalDouble bytes = server.metric("approximate_data_size");
        if (znodes.isEmpty()
                || bytes.isEmpty()
                || !server.version().map(ServerRelease::isQuorate).orElse(false)) {
            return Optional.empty();
        }
        double treeBytes = server.metric("memory_used_bytes")
                .orElse(bytes.getAsDouble()
                        + BYTES_PER_ZNODE * znodes.getAsDouble()
                        + MemoryCost.SESSION_BYTES
                                * server.metric("global_sessions").orElse(0));
        double clientBytes = server.metric("client_memory_bytes")
                .orElse(BYTES_PER_WATCH * server.metric("watch_count").orElse(0));
        var contents =
                new Contents((long) znodes.getAsDouble(), (long) bytes.getAsDouble(), (long) (treeBytes + clientBytes));
        OptionalLong heap = maxHeap(server);
        if (heap.isPresent()
                && !ConditionQuery.reports(server, ConditionKind.HEAP_LOW)
                && !ConditionQuery.reports(server, ConditionKind.HEAP_FULL)) {
            compare(server.name(), heap.getAsLong(), contents, findings);
        }
        return Optional.of(contents);
    }

    private static OptionalLong maxHeap(RunningServer server) {
        Matcher max = MEGABYTES.matcher(server.environment("jvm.memory.max").orElse(""));
        return max.matches() ? OptionalLong.of(Long.parseLong(max.group(1)) << 20) : OptionalLong.empty();
    }

    private static void compare(String where, long heap, Contents contents, Findings findings) {
        long needed = contents.heapBytes();
        if (heap < needed) {
            findings.warning(
                    where,
                    "Its heap is " + megabytes(heap) + " MB, and with " + contents.znodes() + " znodes and "
                            + ByteSize.text(contents.bytes()) + " of paths and data a server " + contents.need()
                            + ", with room for growth and for a snapshot from the leader.",
                    "Set ZK_SERVER_HEAP=" + megabytes(needed) + " in zookeeper-env.sh on every server.");
        }
    }
}
