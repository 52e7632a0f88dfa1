package io.quorate.test.server;

/// How one client is cut off from all servers. In each case, its session gets no sign of life.
enum Isolation {
    /// Its connections are closed, so the client notices at once.
    DISCONNECTED,
    /// Its connections stay open and carry nothing, so the client notices when it times out.
    BLACK_HOLE,
    /// Like {@link #BLACK_HOLE}, but the client gets ping replies, so it does not notice.
    UNNOTICED
}
