package io.quorate.simulation.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.ErrorCode;
import io.quorate.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Computes quota usage by a full recount. This matches the servers as long as quotas are not nested, limits
/// and usage are created and deleted together, and no client writes a usage znode. Simulated clients follow
/// these rules.
final class Quotas {
    private static final String SYSTEM = "/zookeeper/quota";
    private static final String LIMITS = "/zookeeper_limits";
    private static final String USAGE = "/zookeeper_stats";

    private Quotas() {}

    /// The size of a subtree, including its root.
    private record Usage(long count, long bytes) {
        static Usage of(String top, Znodes znodes) {
            long count = 0;
            long bytes = 0;
            Deque<String> open = new ArrayDeque<>();
            open.push(top);
            while (!open.isEmpty()) {
                ZnodeVersion entry = znodes.find(open.pop());
                if (entry != null) {
                    count++;
                    bytes += length(entry.data());
                    entry.children().forEach(name -> open.push(ZnodePath.child(entry.path(), name)));
                }
            }
            return new Usage(count, bytes);
        }
    }

    /// Whether the path is a limits znode without a subtree, which servers must reject. A name of spaces counts
    /// as empty.
    static boolean isLimitsWithoutSubtree(String path) {
        return path.matches("/zookeeper(/quota)?[/ ]*/zookeeper_limits");
    }

    /// Returns QUOTA_EXCEEDED if a write exceeds a hard limit, otherwise OK.
    static ErrorCode check(
            String path, int more, byte @Nullable [] before, byte @Nullable [] after, TentativeState tentative) {
        // In a multi, the write must exceed the limit both with and without the earlier operations.
        boolean tooMuch = exceeds(path, more, before, after, tentative)
                && exceeds(path, more, before, after, new TentativeState(tentative.state()));
        return tooMuch ? ErrorCode.QUOTA_EXCEEDED : ErrorCode.OK;
    }

    private static boolean exceeds(
            String path, int more, byte @Nullable [] before, byte @Nullable [] after, Znodes znodes) {
        String top = quotaOf(path, znodes);
        if (top == null || znodes.find(SYSTEM + top + USAGE) == null) {
            return false;
        }
        ZnodeVersion limits = znodes.find(SYSTEM + top + LIMITS);
        Usage usage = Usage.of(top, znodes);
        long moreBytes = length(after) - length(before);
        boolean tooMany = more != 0 && exceeds(limit("countHardLimit", limits), usage.count + more);
        boolean tooLong = moreBytes != 0 && exceeds(limit("byteHardLimit", limits), usage.bytes + moreBytes);
        return tooMany || tooLong;
    }

    private static boolean exceeds(long limit, long wanted) {
        return limit > -1 && wanted > limit;
    }

    private static long limit(String name, @Nullable ZnodeVersion limits) {
        byte[] data = limits == null ? null : limits.data();
        Matcher found = Pattern.compile(name + "=(-?\\d+)").matcher(data == null ? "" : new String(data, UTF_8));
        return found.find() ? Long.parseLong(found.group(1)) : -1;
    }

    /// Recounts the usage of the quota that covers the changed znode at `path`.
    static void refresh(String path, Znodes znodes) {
        boolean isUsage = path.startsWith(SYSTEM + "/") && path.endsWith(USAGE);
        String top = isUsage ? path.substring(SYSTEM.length(), path.length() - USAGE.length()) : quotaOf(path, znodes);
        ZnodeVersion shown = top == null || top.isEmpty() ? null : znodes.find(SYSTEM + top + USAGE);
        if (top != null && shown != null) {
            Usage usage = Usage.of(top, znodes);
            String text = "count=" + usage.count + ",bytes=" + usage.bytes;
            znodes.put(shown.path(), shown.withDataOnly(text.getBytes(UTF_8)));
        }
    }

    /// The longest path at or above `path` that has limits.
    private static @Nullable String quotaOf(String path, Znodes znodes) {
        for (String top = path; !top.equals(ZnodePath.ROOT); top = ZnodePath.parent(top)) {
            if (znodes.find(SYSTEM + top + LIMITS) != null) {
                return top;
            }
        }
        return null;
    }

    private static long length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }
}
