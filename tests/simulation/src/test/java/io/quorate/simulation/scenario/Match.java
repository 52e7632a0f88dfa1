package io.quorate.simulation.scenario;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import java.util.function.Predicate;

/// Predicates that match a server's effects and events.
final class Match {
    private Match() {}

    /// Records whether a predicate has matched. Always returns false, so its rule never applies.
    static final class Latch implements Predicate<Object> {
        private final Predicate<Object> moment;
        private final Runnable onFirstMatch;
        private boolean matched;

        Latch(Predicate<Object> moment, Runnable onFirstMatch) {
            this.moment = moment;
            this.onFirstMatch = onFirstMatch;
        }

        @Override
        public boolean test(Object what) {
            if (!matched && moment.test(what)) {
                matched = true;
                onFirstMatch.run();
            }
            return false;
        }

        boolean hasMatched() {
            return matched;
        }
    }

    /// The server sends a peer message of this type.
    static Predicate<Object> sends(Class<? extends PeerMessage> kind) {
        return what -> what instanceof Effect.SendToPeer(var _, var message) && kind.isInstance(message);
    }

    /// The server receives a peer message of this type.
    static Predicate<Object> receives(Class<? extends PeerMessage> kind) {
        return what -> (what instanceof Event.FromLeader(var _, var fromLeader) && kind.isInstance(fromLeader))
                || (what instanceof Event.FromLearner(var _, var fromLearner) && kind.isInstance(fromLearner));
    }

    /// The server sends its vote in an election.
    static Predicate<Object> votes() {
        return what -> what instanceof Effect.SendNotification(var _, var notification)
                && notification.state() == ServerState.LOOKING;
    }

    /// The server emits an effect of this type.
    static Predicate<Object> emits(Class<? extends Effect> kind) {
        return kind::isInstance;
    }

    /// The server handles an event of this type.
    static Predicate<Object> handles(Class<? extends Event> kind) {
        return kind::isInstance;
    }
}
