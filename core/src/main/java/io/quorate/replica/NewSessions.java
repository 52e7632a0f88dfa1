package io.quorate.replica;

/// Whether new sessions are global or local.
public enum NewSessions {
    /// The session is created by a txn, so all servers know it.
    GLOBAL,
    /// Only the client's server knows the session, which cannot own ephemeral znodes.
    LOCAL,
    /// The session is local until it creates its first ephemeral znode, and then becomes global.
    UPGRADABLE
}
