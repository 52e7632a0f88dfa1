package io.quorate.tree;

import org.jspecify.annotations.Nullable;

/// The limits and the usage of a subtree. Both are stored below `/zookeeper/quota`: clients write the limits
/// znode, and each server updates its sibling, the usage znode, locally.
///
/// @param prefix the path of the subtree's root
/// @param usage the usage in the tree that returned this quota
public record Quota(String prefix, QuotaText limits, QuotaText usage) {
    public static final String ROOT = "/zookeeper/quota";

    private static final String LIMITS = "/zookeeper_limits";
    private static final String USAGE = "/zookeeper_stats";

    /// The maximum number of znodes, or -1 for no limit. A hard limit takes precedence over a soft one.
    public long countLimit() {
        return limits.countHardLimit() < 0 ? limits.count() : limits.countHardLimit();
    }

    /// The maximum total size of data, or -1 for no limit. A hard limit takes precedence over a soft one.
    public long bytesLimit() {
        return limits.byteHardLimit() < 0 ? limits.bytes() : limits.byteHardLimit();
    }

    public static String limitsPath(String prefix) {
        return ROOT + prefix + LIMITS;
    }

    public static String usagePath(String prefix) {
        return ROOT + prefix + USAGE;
    }

    /// Returns the quota's prefix if `path` is a limits znode, otherwise null.
    public static @Nullable String prefixOfLimits(String path) {
        return prefixOf(path, LIMITS);
    }

    /// Returns the quota's prefix if `path` is a usage znode, otherwise null.
    static @Nullable String prefixOfUsage(String path) {
        return prefixOf(path, USAGE);
    }

    /// Whether `path` is a limits znode or a usage znode.
    public static boolean isQuotaZnode(String path) {
        return prefixOfLimits(path) != null || prefixOfUsage(path) != null;
    }

    /// The root cannot have a quota, so the prefix must not be empty.
    private static @Nullable String prefixOf(String path, String name) {
        boolean matches = path.length() > ROOT.length() + name.length()
                && path.startsWith(ROOT)
                && path.endsWith(name)
                && path.charAt(ROOT.length()) == '/';
        return matches ? path.substring(ROOT.length(), path.length() - name.length()) : null;
    }

    /// Returns the longest of `prefixes` that is `path` or an ancestor of it, or null if there is none.
    static @Nullable String longestPrefix(OrderedMap<String, Boolean> prefixes, String path) {
        if (prefixes.isEmpty()) {
            return null;
        }
        String candidate = path;
        while (candidate.length() > 1 && !prefixes.containsKey(candidate)) {
            candidate = candidate.substring(0, Math.max(0, candidate.lastIndexOf('/')));
        }
        return candidate.length() > 1 ? candidate : null;
    }
}
