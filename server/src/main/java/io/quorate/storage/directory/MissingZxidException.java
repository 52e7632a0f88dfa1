package io.quorate.storage.directory;

import io.quorate.model.Zxid;

/// The log cannot be truncated, because it does not contain the zxid. Nothing has changed. The server can
/// recover with a snapshot from the leader.
public final class MissingZxidException extends Exception {
    MissingZxidException(Zxid zxid, String reason) {
        super("cannot truncate the log to " + zxid + ": " + reason);
    }
}
