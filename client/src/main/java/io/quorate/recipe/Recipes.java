package io.quorate.recipe;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.model.SessionId;
import io.quorate.model.ZnodePath;
import java.time.Instant;
import java.util.List;

/// All recipes of one client: starts them, and passes them what happens to the session.
public final class Recipes {
    private final Link link;
    private final Heartbeat heartbeat;

    /// @param chroot empty, or the path up to which missing parents are persistent
    /// @param acl for all znodes that the recipes create
    /// @param randomId distinguishes the znodes of this client from those of all others
    public Recipes(Environment environment, String chroot, List<Acl> acl, long randomId) {
        link = new Link(environment, chroot, acl, randomId);
        heartbeat = new Heartbeat(link);
    }

    /// @param waits whether to wait if another contender has the lock
    public Contender contend(LockSpec lock, boolean waits) {
        Contender contender = new Contender(link, lock, waits);
        contender.start();
        return contender;
    }

    /// @param data ignored for a read and a delete
    public GuardedRequest guard(Contender holder, GuardedRequest.Kind kind, String path, byte[] data) {
        GuardedRequest request = new GuardedRequest(holder, kind, path, data);
        request.begin();
        return request;
    }

    /// @param holderId unique for each acquisition
    public TimedLockChange changeTimedLock(
            TimedLockChange.Kind kind, String path, String holderId, Instant now, Instant until) {
        TimedLockChange change = new TimedLockChange(link, kind, path, holderId, now, until);
        change.start();
        return change;
    }

    public HolderQuery queryHolder(String path) {
        HolderQuery query = new HolderQuery(link, path);
        query.start();
        return query;
    }

    public Presence register(String path, byte[] data) {
        Presence presence = new Presence(link, path, data);
        presence.begin();
        return presence;
    }

    /// @param bridgesOutages whether an empty list is withheld for one session timeout after a reconnect
    public <T> Mirror<T> mirror(String path, boolean bridgesOutages, Mirror.Listener<T> listener) {
        Mirror<T> mirror = new Mirror<>(link, path, bridgesOutages, listener);
        mirror.begin();
        return mirror;
    }

    /// The time between the end of a lease and the earliest expiry of its session.
    public long marginNanos() {
        return link.clock.marginNanos();
    }

    /// Whether the server has not answered for a sixth of the session timeout.
    public boolean isSilent() {
        return link.isSilent();
    }

    /// Whether all recipes have finished and left nothing behind.
    public boolean isIdle() {
        return link.recipes.isEmpty() && link.holders.isEmpty() && !link.hasRoutes();
    }

    /// @param handshakeSentNanos taken before the request for this connection was sent
    public void onConnected(SessionId session, int timeoutMillis, long handshakeSentNanos) {
        if (link.closed) {
            return;
        }
        link.session = session;
        link.connected = true;
        link.silentHeartbeats = 0;
        link.clock.onHandshake(handshakeSentNanos, timeoutMillis);
        heartbeat.onConnected();
        link.tellAll(recipe -> {
            recipe.onConnected();
            recipe.resume();
        });
    }

    public void onDisconnected() {
        link.connected = false;
        link.tellAll(Recipe::onContactChanged);
    }

    /// The session has ended, or the client has given it up.
    public void onExpired() {
        onDisconnected();
        link.endOverdueLeases();
        link.tellAll(Recipe::onSessionEnded);
    }

    public void onEvent(EventType type, String path) {
        for (Recipe<?> recipe : link.routedTo(path)) {
            recipe.onEvent(type, path);
            recipe.step();
        }
        for (Recipe<?> recipe : link.routedTo(ZnodePath.parent(path))) {
            if (recipe instanceof Mirror<?> mirror) {
                mirror.onEvent(type, path);
                mirror.step();
            }
        }
    }

    /// Ends all leases and recipes. The caller then closes the session, which deletes their znodes.
    public void close() {
        link.endOverdueLeases();
        link.closed = true;
        link.connected = false;
        link.tellAll(Recipe::onClosed);
    }
}
