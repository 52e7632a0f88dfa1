package io.quorate.replica;

/// Whether new sessions are global or local.
public enum NewSessions {
    /// A txn makes it known to all servers.
    GLOBAL,
    /// Only the session's server ever knows it. It cannot own ephemeral znodes.
    LOCAL,
    /// Local until it creates its first ephemeral znode, then global.
    UPGRADABLE
}
