package io.quorate.replica.roles.follower;

import java.util.Locale;

/// The packet with which the leader has begun the synchronization.
enum SyncMode {
    DIFF,
    TRUNC,
    SNAP;

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
