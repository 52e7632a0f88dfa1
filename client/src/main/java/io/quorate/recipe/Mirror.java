package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.protocol.client.Response;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Keeps a copy of the children of a znode. One persistent watch reports which have changed, and only those are
/// read, in rounds; the copy is published after each round. The result is there after the first complete copy.
///
/// @param <T> a decoded child
public final class Mirror<T> extends Recipe<Void> {
    /// @param <T> a decoded child
    public interface Listener<T> {
        /// Null leaves the child out.
        @Nullable
        T decode(String name, byte @Nullable [] data);

        /// Called when one of the two has changed. It must not call the recipes.
        ///
        /// @param children in the order of their names
        void onChange(List<T> children, boolean stale);
    }

    /// Bounds the requests in flight.
    private static final int MAX_READS_PER_ROUND = 4096;

    /// Each round copies the list. So the next round waits, by the size of the list, and takes more changes.
    private static final long ROUND_NANOS_PER_CHILD = TimeUnit.MICROSECONDS.toNanos(25);

    private static final long MAX_ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final boolean bridgesOutages;
    private final Listener<T> listener;

    private final SortedChildren<T> children = new SortedChildren<>();
    private final Set<String> unread = new LinkedHashSet<>();
    private final Set<String> deleted = new LinkedHashSet<>();

    /// The deletions of this round. They wait for its end: a txn that replaces a znode is reported as a deletion
    /// and a creation, and both events come before the next reply.
    private final Set<String> deleting = new LinkedHashSet<>();

    private boolean watchSent;
    private boolean listed;

    /// Whether all children have been read since the last connection began.
    private boolean complete;

    /// Lets the copy become complete although children keep changing.
    private int readsUntilComplete;

    private boolean leaving;
    private long bridgeUntilNanos;
    private long nextRoundNanos;
    private boolean awaitsNextRound;

    private List<T> published = List.of();
    private boolean publishedStale = true;

    /// @param bridgesOutages whether an empty list is withheld for one session timeout after a reconnect. An outage
    ///     that has disconnected this client may have ended the sessions of all children, which then come back.
    Mirror(Link link, String path, boolean bridgesOutages, Listener<T> listener) {
        super(link, path);
        this.bridgesOutages = bridgesOutages;
        this.listener = listener;
        this.bridgeUntilNanos = link.now();
        this.nextRoundNanos = bridgeUntilNanos;
    }

    void begin() {
        link.route(path, this);
        start();
    }

    /// Ends the copy, which is stale from then on, and removes the watch.
    @Override
    public void cancel() {
        leaving = true;
        link.unroute(path, this);
        children.clear();
        publish(published, true);
        if (!watchSent) {
            finish();
        }
        step();
    }

    /// Whether changes are known, and wait for the next round.
    public boolean awaitsNextRound() {
        return awaitsNextRound;
    }

    @Override
    void advance() {
        if (leaving) {
            removeWatch();
        } else if (!listed) {
            list();
        } else {
            endRound();
            if (!unread.isEmpty() || !deleted.isEmpty()) {
                beginRoundWhenDue();
            }
        }
    }

    private void beginRoundWhenDue() {
        long waitNanos = nextRoundNanos - link.now();
        if (waitNanos <= 0 || !complete) {
            nextRoundNanos = link.now() + Math.min(MAX_ROUND_NANOS, published.size() * ROUND_NANOS_PER_CHILD);
            beginRound();
        } else if (!awaitsNextRound) {
            awaitsNextRound = true;
            link.environment.schedule(waitNanos, () -> {
                awaitsNextRound = false;
                step();
            });
        }
    }

    private void list() {
        listed = true;
        complete = false;
        watchSent = true;
        deleting.clear();
        send(Requests.watchSubtree(path), this::requireOk);
        send(Requests.sync(path), this::requireOk);
        send(Requests.getChildren(path), reply -> {
            List<String> names = Requests.children(reply);
            if (names == null) {
                requireOk(reply);
                return;
            }
            unread.clear();
            unread.addAll(names);
            deleted.clear();
            children.retainAll(unread);
            readsUntilComplete = unread.size();
        });
    }

    private void endRound() {
        deleting.forEach(children::remove);
        deleting.clear();
        complete |= readsUntilComplete <= 0 || unread.isEmpty();
        if (!complete) {
            return;
        }
        List<T> current = children.values();
        if (current.isEmpty() && !published.isEmpty() && bridgeUntilNanos - link.now() > 0) {
            publish(published, true);
        } else {
            publish(current, link.isSilent());
        }
        result.complete(null);
    }

    private void beginRound() {
        deleting.addAll(deleted);
        deleted.clear();
        if (unread.isEmpty() && !deleting.isEmpty()) {
            send(Requests.exists(path), reply -> listed &= !reply.isTemporary());
        }
        Iterator<String> names = unread.iterator();
        for (int i = 0; i < MAX_READS_PER_ROUND && names.hasNext(); i++) {
            String name = names.next();
            names.remove();
            readsUntilComplete = Math.max(0, readsUntilComplete - 1);
            send(Requests.getData(path + "/" + name), reply -> onChild(name, reply));
        }
    }

    private void onChild(String name, Reply reply) {
        if (leaving) {
            return;
        }
        if (!reply.isOk() && !reply.is(ErrorCode.NO_NODE) && !reply.is(ErrorCode.NO_AUTH)) {
            requireOk(reply);
            return;
        }
        T child = reply.body() instanceof Response.Data found ? listener.decode(name, found.data()) : null;
        children.put(name, child);
    }

    /// After an error the copy begins again. Before the first copy, the caller gets one that is not temporary.
    private void requireOk(Reply reply) {
        if (reply.isOk()) {
            return;
        }
        listed = false;
        publish(published, true);
        if (reply.isTemporary()) {
            return;
        }
        if (result.completeExceptionally(new RecipeFailure(reply.code(), path, null))) {
            cancel();
        } else if (!leaving) {
            pause(link.clock.heartbeatNanos());
        }
    }

    private void removeWatch() {
        if (link.routedTo(path).stream().anyMatch(Mirror.class::isInstance)) {
            // Servers keep one watch for all mirrors of a session.
            finish();
            return;
        }
        send(Requests.removeWatches(path), reply -> {
            if (!reply.isTemporary()) {
                finish();
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged list is the same object
    private void publish(List<T> list, boolean stale) {
        if (stale != publishedStale || list != published) {
            published = list;
            publishedStale = stale;
            listener.onChange(list, stale);
        }
    }

    @Override
    void onEvent(EventType type, String znode) {
        if (znode.length() == path.length()) {
            return;
        }
        String name = znode.substring(path.length() + 1);
        if (type == EventType.DELETED) {
            unread.remove(name);
            deleted.add(name);
        } else if (type != EventType.CHILDREN_CHANGED) {
            deleted.remove(name);
            deleting.remove(name);
            unread.add(name);
        }
    }

    /// Servers do not report what a persistent watch has missed.
    @Override
    void onConnected() {
        listed = false;
        if (bridgesOutages && result.isDone()) {
            bridgeUntilNanos = link.now() + link.clock.timeoutNanos();
            link.environment.schedule(link.clock.timeoutNanos(), this::step);
        }
    }

    @Override
    void onContactChanged() {
        if (!link.connected || link.isSilent()) {
            publish(published, true);
        }
        step();
    }

    @Override
    void onClosed() {
        super.onClosed();
        cancel();
    }
}
