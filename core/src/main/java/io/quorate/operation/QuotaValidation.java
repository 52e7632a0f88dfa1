package io.quorate.operation;

import io.quorate.tree.Quota;
import io.quorate.tree.QuotaText;
import org.jspecify.annotations.Nullable;

/// Detects invalid quota writes: limits that belong to no subtree, and malformed limits or usage. They are
/// rejected because ZooKeeper before 3.9.7 fails when it reads them.
final class QuotaValidation {
    private static final String SYSTEM = "/zookeeper";
    private static final String QUOTAS = "/zookeeper/quota";
    private static final String LIMITS = "/zookeeper_limits";

    private QuotaValidation() {}

    /// Whether creating `path` must be rejected. This includes quotas for paths that start with
    /// `/zookeeper_limits`: ZooKeeper up to 3.9.6 reads them at startup as limits without a subtree, and exits.
    static boolean isInvalidLimitsPath(String path) {
        return isLimitsWithoutSubtree(path) || (path.startsWith(QUOTAS + LIMITS) && path.endsWith(LIMITS));
    }

    /// Whether `path` is a limits znode with an empty subtree path. ZooKeeper gets that path by cutting the
    /// length of `/zookeeper/quota` off the parent's path, and skips names of only spaces. It exits when such a
    /// znode is deleted.
    static boolean isLimitsWithoutSubtree(String path) {
        return path.endsWith(LIMITS)
                && path.startsWith(SYSTEM)
                && path.substring(0, path.length() - LIMITS.length())
                        .chars()
                        .skip(QUOTAS.length())
                        .allMatch(c -> c == '/' || c == ' ');
    }

    static boolean isMalformed(String path, byte @Nullable [] data) {
        return Quota.isQuotaZnode(path) && !QuotaText.isValid(data);
    }
}
