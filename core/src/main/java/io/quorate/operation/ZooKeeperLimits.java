package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.txn.Txn;
import org.jspecify.annotations.Nullable;

/// Rejects txns that would crash a ZooKeeper server, both when it applies them and on every restart. A
/// ZooKeeper leader accepts such txns. Quorate rejects them while any member may be a ZooKeeper server.
public final class ZooKeeperLimits {
    /// ZooKeeper serializes its tree recursively up to 3.9.6, and counts quotas recursively in all releases.
    /// The default stack of 1 MiB overflows at between 1900 levels (3.10.0, compiled by C1) and 3900
    /// (interpreted).
    public static final int MAX_DEPTH = 1500;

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
                QuotaValidation.isLimitsWithoutSubtree(delete.path())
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

    /// Whether ZooKeeper crashes when it deletes this quota znode or, before 3.9.7, when it loads it.
    public static boolean isInvalidLimitsPath(String path) {
        return QuotaValidation.isInvalidLimitsPath(path);
    }

    /// Whether this is a malformed quota znode that crashes ZooKeeper before 3.9.7.
    public static boolean isMalformedQuota(String path, byte @Nullable [] data) {
        return QuotaValidation.isMalformed(path, data);
    }

    private static boolean isDeeper(String path, int levels) {
        // Each level needs at least two characters.
        return path.length() > 2 * levels && path.chars().filter(c -> c == '/').count() > levels;
    }
}
