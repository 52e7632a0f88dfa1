package io.quorate.top;

import io.quorate.client.ServerAddress;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The four-letter words to send.
///
/// @param words sent in addition to `srvr`, `mntr` and `cond`
/// @param only the server that is sent these words; null for all servers
/// @param paused if true, only words that have never been sent are sent
record PollPlan(
        int delaySeconds, Set<String> words, @Nullable ServerAddress only, boolean paused) {
    boolean asks(ServerAddress address) {
        return only == null || only.equals(address);
    }
}
