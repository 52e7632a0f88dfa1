package io.quorate.simulation.world;

import io.quorate.model.Zxid;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;

/// Observes a run. Called synchronously, in the order of the events. An exception ends the run.
public interface SimulationListener {
    /// A process has recovered from its disk. Its replica has not taken a step yet.
    default void started(ServerView server, Recovered recovered) {}

    /// A process has ended, because of a kill, a power failure, a disk failure or a refused start.
    ///
    /// @param powerLost whether unsynced data may be lost too
    default void stopped(ServerView server, String why, boolean powerLost) {}

    /// The disk of a stopped server was wiped or corrupted.
    default void damaged(ServerView server, String what) {}

    /// An operator has written a new configuration file for a stopped server.
    default void configured(ServerView server, EnsembleConfig config) {}

    /// The replica has handled an event. Its `effects` have not been executed yet.
    default void stepped(ServerView server, Event event, List<Effect> effects) {}

    /// A storage command is durable. The replica will receive `answer`.
    default void stored(ServerView server, Event answer) {}

    /// A snapshot was written and renamed, or old files were purged.
    default void filesChanged(ServerView server, Zxid newestSnapshot) {}

    /// The run is over, and the ensemble has had enough time to recover.
    default void ended(Iterable<? extends ServerView> servers) {}
}
