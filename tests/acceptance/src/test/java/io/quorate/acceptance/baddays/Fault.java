package io.quorate.acceptance.baddays;

import java.util.Locale;

/// One fault of a schedule. Its server is chosen when it begins, by the roles of that moment.
///
/// @param afterMillis the time without a fault before this one
record Fault(int afterMillis, Target target, Kind kind, int lengthMillis) {
    enum Target {
        LEADER,
        /// The follower with the lower id.
        FOLLOWER
    }

    enum Kind {
        PAUSE("pauses"),
        CUT("is cut off"),
        CUT_OUTGOING("cannot send"),
        CUT_INCOMING("cannot receive"),
        /// The link between the leader and the first follower. Both still reach the third server.
        CUT_LINK("loses one link"),
        HANGING_DISK("cannot flush"),
        HANGING_DISK_AND_CUT("cannot flush and is cut off"),
        KILL("is killed"),
        STOP("is stopped");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "%s %s (%.1f s)", target.name().toLowerCase(Locale.ROOT), kind.words, lengthMillis / 1e3);
    }
}
