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

    void onCreated(String path, Znode znode) {
        String prefix = Quota.prefixOfUsage(path);
        if (prefix != null) {
            recount(prefix);
        }
        add(path, 1, znode.dataLength());
    }

    /// @param deleted the deleted znode, including any descendants
    void onDeleted(String path, Znode deleted) {
        if (!edit.quotas().isEmpty()) {
            SubtreeSize sum = SubtreeSize.of(deleted);
            add(path, -sum.count, -sum.bytes);
        }
    }

    void onDataChanged(String path, long bytesDelta) {
        add(path, 0, bytesDelta);
    }

    private void add(String path, long countDelta, long bytesDelta) {
        String prefix = Quota.longestPrefix(edit.quotas(), path);
        Znode znode = prefix == null ? null : edit.trail().moveTo(Quota.usagePath(prefix));
        QuotaText usage = znode == null ? null : QuotaText.parse(znode.data());
        if (znode != null && usage != null) {
            write(znode, usage.plus(countDelta, bytesDelta));
        }
    }

    /// Recomputes the usage of all quotas.
    void recountAll() {
        edit.quotas().keyList().forEach(this::recount);
    }

    private void recount(String prefix) {
        Znode znode = edit.trail().moveTo(Quota.usagePath(prefix));
        if (znode != null) {
            SubtreeSize sum = SubtreeSize.of(ZnodeTrail.find(edit.root(), prefix));
            write(znode, QuotaText.usage(sum.count, sum.bytes));
        }
    }

    private void write(Znode znode, QuotaText usage) {
        edit.replace(znode, znode.withContent(znode.content().withData(usage.toBytes())));
    }

    /// The number of znodes and data bytes in a subtree.
    private record SubtreeSize(long count, long bytes) {
        static SubtreeSize of(@Nullable Znode top) {
            long count = 0;
            long bytes = 0;
            Deque<Znode> pending = new ArrayDeque<>();
            if (top != null) {
                pending.push(top);
            }
            while (!pending.isEmpty()) {
                Znode znode = pending.pop();
                count++;
                bytes += znode.dataLength();
                znode.children().forEach(pending::push);
            }
            return new SubtreeSize(count, bytes);
        }
    }
}
