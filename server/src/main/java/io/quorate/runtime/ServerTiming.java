package io.quorate.runtime;

import java.time.Duration;

/// The timeouts and intervals of a server that no key sets.
///
/// @param rejoinTimeout how long a stopping server waits for a voter that has no data. With the next two
/// timeouts, the     default stays below the 10 s after which Docker sends KILL
/// @param handOverTimeout how long a stopping leader waits for its successor. The default allows for a follower that
///     runs ZooKeeper, which joins the successor only after an election
/// @param replyTimeout how long a stopping server waits for replies. The default allows for a quick election, if the
///     requests are held
/// @param configPollInterval how often the configuration file is read
record ServerTiming(
        Duration rejoinTimeout, Duration handOverTimeout, Duration replyTimeout, Duration configPollInterval) {
    static final ServerTiming DEFAULT = new ServerTiming(
            Duration.ofSeconds(7), Duration.ofMillis(1500), Duration.ofMillis(500), Duration.ofSeconds(5));
}
