package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.Quota;
import io.quorate.tree.QuotaText;
import org.jspecify.annotations.Nullable;

/// Rejects txns that would crash a ZooKeeper server, both when it applies them and on every restart. A
/// ZooKeeper leader accepts such txns. Quorate rejects them while any member may be a ZooKeeper server. It
/// rejects invalid quota znodes always: limits that belong to no subtree, and malformed limits or usage.
public final class ZooKeeperLimits {
    /// ZooKeeper serializes its tree recursively up to 3.9.6, and counts quotas recursively in all releases.
    /// The default stack of 1 MiB overflows at between 1900 levels (3.10.0, compiled by C1) and 3900
    /// (interpreted).
    public static final int MAX_DEPTH = 1500;

    private static final String SYSTEM = "/zookeeper";
    private static final String QUOTAS = "/zookeeper/quota";
    private static final String LIMITS = "/zookeeper_limits";

    private ZooKeeperLimits() {}

    /// Returns `txn`, or a failed txn if it would crash a ZooKeeper member.
    static Txn rejectIfHarmful(Txn txn, WriteContext context) {
        String harm = context.protectsZooKeepers()
                ? describeHarm(txn, context.writes().zooKeeperLevels())
                : "";
        if (harm.isEmpty()) {
            return txn;
        }
        context.warnings().rejectedForZooKeeper(harm);
        return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
    }

    /// Describes how `txn` would crash ZooKeeper; empty if it is harmless.
    private static String describeHarm(Txn txn, int levels) {
        return switch (txn) {
            case Txn.Create create ->
                isDeeper(create.path(), levels)
                        ? "a znode more than " + levels + " levels deep, which overflows the stack of a ZooKeeper"
                        : "";
            case Txn.Delete delete ->
                isLimitsWithoutSubtree(delete.path())
                        ? "the deletion of " + delete.path() + ", which stops a ZooKeeper"
                        : "";
            case Txn.Multi multi ->
                multi.txns().stream()
                        .map(part -> describeHarm(part, levels))
                        .filter(harm -> !harm.isEmpty())
                        .findFirst()
                        .orElse("");
            case Txn.SetData ignored -> "";
            case Txn.SetAcl ignored -> "";
            case Txn.Check ignored -> "";
            case Txn.CreateSession ignored -> "";
            case Txn.CloseSession ignored -> "";
            case Txn.Failed ignored -> "";
        };
    }

    /// Whether ZooKeeper crashes when it deletes this quota znode or, before 3.9.7, when it loads it. This includes
    /// quotas for paths that start with `/zookeeper_limits`: ZooKeeper up to 3.9.6 reads them at startup as limits
    /// without a subtree, and exits.
    public static boolean isInvalidLimitsPath(String path) {
        return isLimitsWithoutSubtree(path) || (path.startsWith(QUOTAS + LIMITS) && path.endsWith(LIMITS));
    }

    /// Whether `path` is a limits znode with an empty subtree path. ZooKeeper gets that path by cutting the
    /// length of `/zookeeper/quota` off the parent's path, and skips names of only spaces. It exits when such a
    /// znode is deleted.
    private static boolean isLimitsWithoutSubtree(String path) {
        return path.endsWith(LIMITS)
                && path.startsWith(SYSTEM)
                && path.substring(0, path.length() - LIMITS.length())
                        .chars()
                        .skip(QUOTAS.length())
                        .allMatch(c -> c == '/' || c == ' ');
    }

    /// Whether this is a malformed quota znode that crashes ZooKeeper before 3.9.7.
    public static boolean isMalformedQuota(String path, byte @Nullable [] data) {
        return Quota.isQuotaZnode(path) && !QuotaText.isValid(data);
    }

    private static boolean isDeeper(String path, int levels) {
        // Each level needs at least two characters.
        return path.length() > 2 * levels && path.chars().filter(c -> c == '/').count() > levels;
    }
}
