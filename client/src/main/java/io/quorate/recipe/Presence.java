package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Keeps an ephemeral znode in existence, in each new session and after it is deleted. The result is there
/// once it exists.
///
/// At first it replaces a znode of any other session, which is taken for that of the process before a restart.
/// Later it replaces only its own, and otherwise waits: two processes with one name must not displace each other for
/// ever. A replacement is one txn, so readers never miss the znode.
public final class Presence extends Recipe<Void> {
    private enum Next {
        CREATE,
        INSPECT,
        REPLACE,
        UPDATE,
        DELETE,
        NOTHING
    }

    private final byte[] data;
    private final MissingParents parents = new MissingParents(this, ZnodePath.parent(path), true, this::onFailure);
    private final CompletableFuture<Void> removed = new CompletableFuture<>();

    /// The sessions in which this presence may have created the znode.
    private final Set<Long> sessions = new HashSet<>();

    private Next next = Next.CREATE;
    private boolean isOwner;
    private boolean leaving;

    /// The presence whose place this one has taken. It comes back if this one is cancelled.
    private @Nullable Presence replaced;

    /// Does the work of this presence since it has come back.
    private @Nullable Presence substitute;

    Presence(RecipeContext link, String path, byte[] data) {
        super(link, path);
        this.data = data;
    }

    /// Takes the place of an earlier presence at the same path.
    void begin() {
        for (Recipe<?> other : link.routedTo(path)) {
            if (other instanceof Presence earlier) {
                sessions.addAll(earlier.sessions);
                earlier.result.complete(null);
                earlier.end();
                earlier.replaced = null;
                replaced = earlier;
            }
        }
        link.route(path, this);
        start();
    }

    /// Deletes the znode, unless another process has taken it over.
    ///
    /// @return completes when that is done, or has to wait for another connection
    public CompletableFuture<Void> leave() {
        if (substitute != null) {
            return substitute.leave();
        }
        if (!leaving) {
            leaving = true;
            next = isOwner && next == Next.NOTHING ? Next.DELETE : Next.INSPECT;
            if (sessions.isEmpty()) {
                end();
            }
            onContactChanged();
            step();
        }
        return removed;
    }

    @Override
    public void cancel() {
        Presence earlier = replaced;
        if (earlier == null || earlier.leaving || !link.recipes.contains(this)) {
            var _ = leave();
            return;
        }
        earlier.substitute = new Presence(link, path, earlier.data);
        earlier.substitute.detach();
        earlier.substitute.begin();
    }

    @Override
    boolean repeatsDeletions() {
        return true;
    }

    @Override
    void advance() {
        Next now = leaving && next != Next.DELETE ? Next.INSPECT : next;
        // Only an inspection sets the watch, so one follows each write.
        next = now == Next.NOTHING ? now : Next.INSPECT;
        switch (now) {
            case CREATE -> {
                sessions.add(link.session.value());
                parents.create(List.of(create()), reply -> {
                    if (reply.isOk()) {
                        result.complete(null);
                    }
                });
            }
            case REPLACE -> write(Requests.multi(Requests.delete(path), create()));
            case UPDATE -> write(new Request.SetData(path, data, Requests.ANY_VERSION));
            case DELETE -> send(Requests.delete(path), this::onDeleted);
            case INSPECT -> inspect();
            case NOTHING -> {}
        }
    }

    private Request create() {
        return Requests.create(path, data, link.acl, Requests.EPHEMERAL);
    }

    private void write(Request write) {
        sessions.add(link.session.value());
        send(write, reply -> {
            if (reply.isOk()) {
                result.complete(null);
            } else if (!reply.is(ErrorCode.NO_NODE) && !reply.is(ErrorCode.NODE_EXISTS) && !reply.isTemporary()) {
                onFailure(new RecipeFailure(reply.code(), path, null));
            }
        });
    }

    /// @param reply to the deletion, or to the read before it
    private void onDeleted(Reply reply) {
        if (isRejected(reply)) {
            // Consumers would call the instance for as long as the session lasts, so keep trying.
            removed.complete(null);
            pause(link.clock.heartbeatNanos());
        } else if (!reply.isTemporary()) {
            end();
        }
    }

    private void inspect() {
        if (!leaving) {
            send(Requests.getDataAndWatch(path), this::onZnode);
            return;
        }
        readAfterEarlierWrites(Requests.exists(path), reply -> {
            if (reply.body() instanceof Response.StatOnly(Stat stat) && sessions.contains(stat.ephemeralOwner())) {
                next = Next.DELETE;
            } else {
                onDeleted(reply);
            }
        });
    }

    private void onZnode(Reply reply) {
        isOwner = false;
        if (reply.body() instanceof Response.Data found) {
            long owner = found.stat().ephemeralOwner();
            if (owner != link.session.value()) {
                next = !result.isDone() || sessions.contains(owner) ? Next.REPLACE : Next.NOTHING;
                if (next == Next.NOTHING && !leaving) {
                    link.environment.report(new RecipeFailure(
                            ErrorCode.NODE_EXISTS.code(), path, "another process has registered this id"));
                }
            } else if (!Arrays.equals(found.data(), data)) {
                // Also after a late update by the process that had the znode before: no request can check the owner.
                next = Next.UPDATE;
            } else {
                next = Next.NOTHING;
                isOwner = true;
                sessions.retainAll(Set.of(owner));
                result.complete(null);
            }
        } else if (reply.is(ErrorCode.NO_NODE)) {
            next = Next.CREATE;
        } else if (!reply.isTemporary()) {
            onFailure(new RecipeFailure(reply.code(), path, null));
        }
    }

    /// Before the first success the caller gets the failure. Later there is no caller, so keep trying.
    private void onFailure(RecipeFailure failure) {
        if (failCaller(failure)) {
            cancel();
        } else {
            link.environment.report(
                    new RecipeFailure(failure.code(), failure.path(), "a registration cannot be restored, retrying"));
            pause(link.clock.heartbeatNanos());
        }
    }

    @Override
    void onEvent(EventType type, String changed) {
        next = Next.INSPECT;
    }

    @Override
    void onConnected() {
        next = Next.INSPECT;
    }

    @Override
    void onContactChanged() {
        if (leaving && (!link.connected || link.isSilent())) {
            removed.complete(null);
        }
    }

    @Override
    void onClosed() {
        super.onClosed();
        end();
    }

    private void end() {
        finish();
        link.unroute(path, this);
        removed.complete(null);
    }
}
