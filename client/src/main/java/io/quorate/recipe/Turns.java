package io.quorate.recipe;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The further waiters that may hold the znode of a {@link Place}, one after the other, without a write between.
/// They arrived before it was created, so the order of arrival is kept.
///
/// Each needs a fencing token between that of the znode and that of the next contender. So an empty write for each
/// follows the create, and shares its flush. If no contender has queued by then, these zxids are free.
final class Turns {
    /// Limits the txns that one client sends at once.
    static final int MAX = 15;

    private final List<Contender> waiters;
    private boolean created;
    private int reserved;
    private int taken;

    Turns(List<Contender> waiters) {
        this.waiters = waiters;
    }

    /// Call it between the create and the read of the queue.
    void reserve(Place place) {
        for (int i = 0; i < waiters.size(); i++) {
            place.send(Requests.emptyWrite(place.path), reply -> {
                // After a lost reply, the order of the txns is unknown.
                if (created && reply.isOk()) {
                    reserved++;
                }
            });
        }
    }

    void onCreated() {
        created = true;
    }

    /// @param names null if the read has failed
    void onQueue(@Nullable List<String> names, String ownId) {
        if (reserved > 0 && (names == null || !QueueNames.endsWith(names, ownId))) {
            reserved = 0;
        }
    }

    boolean includes(Contender waiter) {
        return taken < reserved && waiters.contains(waiter);
    }

    void take() {
        taken++;
    }

    void end() {
        reserved = 0;
    }

    int taken() {
        return taken;
    }
}
