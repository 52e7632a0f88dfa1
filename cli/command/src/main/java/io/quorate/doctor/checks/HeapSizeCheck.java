package io.quorate.doctor.checks;

import io.quorate.admin.conditions.ConditionKind;
import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ConfiguredServer;
import io.quorate.operation.MemoryLimit;
import io.quorate.probe.RunningServer;
import io.quorate.survey.ReportedConditions;
import io.quorate.tree.MemoryCost;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks that the heap of a server gives a memory limit that is large enough for its data and for growth.
public final class HeapSizeCheck {
    /// For ZooKeeper, which does not report its logical size.
    private static final long BYTES_PER_ZNODE = 100;

    private static final long BYTES_PER_WATCH = 50;

    private static final Pattern MEGABYTES = Pattern.compile("(\\d{1,9})MB");

    private HeapSizeCheck() {}

    /// What a server has in memory.
    ///
    /// @param bytes the characters of all paths and the bytes of all data, `zk_approximate_data_size`
    /// @param memoryBytes what the memory limit counts
    public record Contents(long znodes, long bytes, long memoryBytes) {
        /// The heap with which this data takes four fifths of the default memory limit.
        public long heapMegabytes() {
            return megabytes(MemoryLimit.withRoomFor(memoryBytes).heapBytes());
        }

        public boolean fitsInto(long heapBytes) {
            return MemoryLimit.withRoomFor(memoryBytes).heapBytes() <= heapBytes;
        }

        /// As a part of a sentence.
        public String need() {
            return "needs a heap of " + heapMegabytes() + " MB";
        }

        /// A sentence without its full stop.
        public String text() {
            return "with " + znodes + " znodes and " + ByteSize.text(bytes) + " of paths and data a server of Quorate "
                    + need() + ", with room for growth";
        }

        public String remedy() {
            return setHeap(heapMegabytes() + " or more") + " Do this on every server.";
        }
    }

    /// The scripts read `java.env` after `zookeeper-env.sh`, so the advice works whichever file sets the heap now.
    static String setHeap(String megabytes) {
        return "Set ZK_SERVER_HEAP=" + megabytes + " in java.env, and remove any -Xmx from the JVM flags.";
    }

    public static long megabytes(long bytes) {
        return Math.ceilDiv(bytes, 1 << 20);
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

    /// Checks a running server of Quorate or ZooKeeper, using its replies. Returns the size of its data if it
    /// reports one.
    public static Optional<Contents> check(RunningServer server, Findings findings) {
        Optional<Contents> contents = measure(server);
        OptionalLong heap = heapOf(server);
        if (contents.isPresent()
                && heap.isPresent()
                && !ReportedConditions.reports(server, ConditionKind.HEAP_LOW)
                && !ReportedConditions.reports(server, ConditionKind.HEAP_FULL)) {
            compare(server.name(), heap.getAsLong(), contents.get(), findings);
        }
        return contents;
    }

    /// Empty if the server does not answer `mntr`.
    public static Optional<Contents> measure(RunningServer server) {
        long znodes = (long) server.metric("znode_count").orElse(0);
        long bytes = (long) server.metric("approximate_data_size").orElse(-1);
        if (znodes <= 0 || bytes < 0) {
            return Optional.empty();
        }
        // Large values take more than their length. Only their average is known.
        long dataBytes = Math.max(bytes, znodes * MemoryCost.ofArray((int) Math.min(bytes / znodes, 1 << 30)));
        double treeBytes = server.metric("memory_used_bytes")
                .orElse(dataBytes
                        + BYTES_PER_ZNODE * znodes
                        + MemoryCost.SESSION_BYTES
                                * server.metric("global_sessions").orElse(0));
        double clientBytes = server.metric("client_memory_bytes")
                .orElse(BYTES_PER_WATCH * server.metric("watch_count").orElse(0));
        return Optional.of(new Contents(znodes, bytes, (long) (treeBytes + clientBytes)));
    }

    /// Empty if the server does not answer `envi`. ZooKeeper before 3.10 has only the second name.
    public static OptionalLong heapOf(RunningServer server) {
        Matcher max = MEGABYTES.matcher(server.environment("jvm.memory.max")
                .or(() -> server.environment("os.memory.max"))
                .orElse(""));
        return max.matches() ? OptionalLong.of(Long.parseLong(max.group(1)) << 20) : OptionalLong.empty();
    }

    private static void compare(String where, long heap, Contents contents, Findings findings) {
        if (!contents.fitsInto(heap)) {
            findings.warning(
                    where, "Its heap is " + megabytes(heap) + " MB, and " + contents.text() + ".", contents.remedy());
        }
    }
}
