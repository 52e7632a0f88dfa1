package io.quorate.top;

import io.quorate.client.ServerAddress;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What to ask the servers.
///
/// @param words besides `srvr` and `mntr`, which are asked always
/// @param only the server that is asked these words; null for all
/// @param paused whether they are asked only what was never asked before
record PollPlan(
        int delaySeconds, Set<String> words, @Nullable ServerAddress only, boolean paused) {
    PollPlan {
        words = Set.copyOf(words);
    }

    boolean asks(ServerAddress address) {
        return only == null || only.equals(address);
    }
}
