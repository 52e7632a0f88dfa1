package io.quorate.runtime;

import java.time.Duration;

/// The timeouts and intervals of a server that no key sets.
///
/// @param handOverTimeout how long a stopping leader waits for its successor. The default allows for a follower that
///     runs ZooKeeper, which joins the successor only after an election
/// @param replyTimeout how long a stopping server waits for replies. The default allows for a quick election, if the
///     requests are held
/// @param configPollInterval how often the configuration file is read
record ServerTiming(Duration handOverTimeout, Duration replyTimeout, Duration configPollInterval) {
    static final ServerTiming DEFAULT =
            new ServerTiming(Duration.ofMillis(1500), Duration.ofMillis(500), Duration.ofSeconds(5));
}
