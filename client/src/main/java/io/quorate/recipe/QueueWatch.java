package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// What a waiting {@link Place} knows of the queue before it. It watches the nearest znodes that exclude it.
///
/// For an exclusive lock, it also watches the znode before that, and its own. So it reads the queue while its
/// predecessor holds the lock, and can take over without a further request.
final class QueueWatch {
    /// After a longer hold, a read hardly counts, and an operator may be deleting the whole queue in one txn.
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Place place;
    private final Link link;
    private final Set<String> watched = new LinkedHashSet<>();

    /// The names of the znodes to watch, blockers first. Empty if it is not blocked.
    private final List<String> wanted = new ArrayList<>();

    private boolean known;
    private long readNanos;

    /// Whether only one znode is before it, of another client.
    private boolean isNext;

    QueueWatch(Place place) {
        this.place = place;
        this.link = place.link;
    }

    /// Whether the queue has been read since the last event that leaves it in doubt.
    boolean isKnown() {
        return known;
    }

    boolean isBlocked() {
        return !wanted.isEmpty();
    }

    void onRead(List<String> names, String own) {
        known = true;
        readNanos = link.now();
        isNext = false;
        wanted.clear();
        wanted.addAll(QueueNames.blockers(names, QueueNames.number(own), place.lock));
        if (isBlocked() && place.lock.kind().isExclusiveLock() && !place.lock.visibleToKazoo()) {
            String predecessor = wanted.get(0);
            List<String> before = QueueNames.blockers(names, QueueNames.number(predecessor), place.lock);
            // The end of a session deletes both of its znodes at once.
            isNext = before.isEmpty() && !link.hasNamed(predecessor);
            wanted.addAll(before);
            wanted.add(own);
        }
    }

    void watch() {
        wanted.forEach(name -> watch(place.child(name)));
    }

    private void watch(String znode) {
        if (watches(znode)) {
            return;
        }
        place.send(Requests.getDataAndWatch(znode), reply -> {
            if (reply.isOk()) {
                watched.add(znode);
                link.route(znode, place);
                return;
            }
            known = false;
            if (!reply.is(ErrorCode.NO_NODE) && !reply.isTemporary()) {
                // Its ACL or the servers' memory limit allows no watch, so poll.
                place.pause(link.clock.heartbeatNanos());
            }
        });
    }

    boolean watches(String znode) {
        return watched.contains(znode);
    }

    void onEvent(EventType type, String znode) {
        watched.remove(znode);
        link.unroute(znode, place);
        if (type == EventType.DELETED && wasLastBlocker(znode)) {
            wanted.clear();
        } else {
            // A blocker may have left without ever holding the lock.
            known = false;
        }
    }

    private boolean wasLastBlocker(String znode) {
        return isNext
                && isBlocked()
                && znode.equals(place.child(wanted.get(0)))
                && watches(place.znode())
                && link.now() - readNanos < FRESH_NANOS;
    }

    /// Events may have been missed, or are of no more interest.
    void forget() {
        watched.forEach(znode -> link.unroute(znode, place));
        watched.clear();
        known = false;
    }

    /// The place has no znode any more.
    void reset() {
        forget();
        wanted.clear();
    }
}
