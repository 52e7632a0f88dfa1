package io.quorate.tree;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// Updates the usage of quotas as the tree changes. Only the data of a usage znode changes, not its version.
/// Usage is not covered by txns or digests, so it may differ between servers.
///
/// A znode counts only toward the quota with the longest matching prefix. If quotas are nested, or a client has
/// written to a usage znode, a full recount (as when loading a snapshot) may give a different result. A usage
/// that cannot be parsed is left unchanged.
final class QuotaUsage {
    private final TreeEdit edit;

    QuotaUsage(TreeEdit edit) {
        this.edit = edit;
    }

    void created(String path, Znode znode) {
        String measured = Quota.measuredBy(path);
        if (measured != null) {
            recount(measured);
        }
        add(path, 1, znode.dataLength());
    }

    /// @param gone the deleted znode, including any descendants
    void deleted(String path, Znode gone) {
        if (!edit.quotas().isEmpty()) {
            Sum sum = Sum.of(gone);
            add(path, -sum.count, -sum.bytes);
        }
    }

    void changed(String path, long moreBytes) {
        add(path, 0, moreBytes);
    }

    private void add(String path, long moreCount, long moreBytes) {
        String prefix = Quota.longest(edit.quotas(), path);
        ZnodeTrail trail = prefix == null ? null : edit.trailTo(Quota.usagePath(prefix));
        QuotaText usage = trail == null ? null : QuotaText.parse(trail.last().data());
        if (prefix != null && trail != null && usage != null) {
            write(prefix, trail, usage.plus(moreCount, moreBytes));
        }
    }

    /// Recomputes the usage of all quotas.
    void recountAll() {
        edit.quotas().keyList().forEach(this::recount);
    }

    private void recount(String prefix) {
        ZnodeTrail trail = edit.trailTo(Quota.usagePath(prefix));
        if (trail != null) {
            Sum sum = Sum.of(ZnodeTrail.find(edit.root(), prefix));
            write(prefix, trail, QuotaText.usage(sum.count, sum.bytes));
        }
    }

    private void write(String prefix, ZnodeTrail trail, QuotaText usage) {
        edit.replace(trail, Quota.usagePath(prefix), trail.last().content().withData(usage.toBytes()));
    }

    /// The number of znodes and data bytes in a subtree.
    private record Sum(long count, long bytes) {
        static Sum of(@Nullable Znode top) {
            long count = 0;
            long bytes = 0;
            Deque<Znode> open = new ArrayDeque<>();
            if (top != null) {
                open.push(top);
            }
            while (!open.isEmpty()) {
                Znode znode = open.pop();
                count++;
                bytes += znode.dataLength();
                znode.children().forEach(open::push);
            }
            return new Sum(count, bytes);
        }
    }
}
