package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A request of a lock's holder. A write is a multi that first checks the holder's znode, so the servers reject it
/// once another contender can have the lock. It is repeated after a lost reply while the lease lasts.
///
/// The result is the data of the znode for a read that has found it, and otherwise empty.
public final class GuardedRequest extends Recipe<Optional<byte[]>> {
    public enum Kind {
        GET_DATA,
        CREATE,
        SET_DATA,
        DELETE
    }

    private final Contender holder;
    private final Kind kind;
    private final byte[] data;

    /// The writes that were sent and may have been carried out.
    private int attempts;

    GuardedRequest(Contender holder, Kind kind, String path, byte[] data) {
        super(holder.link, path);
        this.holder = holder;
        this.kind = kind;
        this.data = data;
    }

    void begin() {
        if (holder.remainingNanos() > 0) {
            holder.guarded.add(this);
            start();
        } else {
            onLeaseEnded();
        }
    }

    @Override
    public void cancel() {
        holder.guarded.remove(this);
        finish();
    }

    @Override
    void advance() {
        if (holder.remainingNanos() <= 0) {
            return;
        }
        switch (kind) {
            case GET_DATA -> read();
            case CREATE -> write(Requests.create(path, data, link.acl, Requests.PERSISTENT));
            case SET_DATA -> write(new Request.SetData(path, data, Requests.ANY_VERSION));
            case DELETE -> write(Requests.delete(path));
        }
    }

    private void read() {
        if (holder.mayLag) {
            readAfterEarlierWrites(Requests.getData(path), this::onData);
        } else {
            send(Requests.getData(path), this::onData);
        }
    }

    private void onData(Reply reply) {
        holder.mayLag = false;
        if (holder.remainingNanos() <= 0) {
            return;
        }
        if (reply.body() instanceof Response.Data found) {
            succeed(Optional.of(Objects.requireNonNullElse(found.data(), new byte[0])));
        } else if (reply.is(ErrorCode.NO_NODE)) {
            succeed(Optional.empty());
        } else if (!reply.isTemporary()) {
            fail(reply.code(), null);
        }
    }

    private void write(Request write) {
        attempts++;
        holder.place().openWrites++;
        send(Requests.multi(Requests.check(holder.place().znode()), write), reply -> {
            if (!reply.isTemporary()) {
                holder.place().openWrites--;
            }
            if (reply.isOk()) {
                succeed(Optional.empty());
            } else if (!reply.isTemporary()) {
                attempts--;
                onRejected(reply);
            } else if (data.length > Requests.MAX_REPEATED_BYTES) {
                fail(reply.code(), Requests.mayBeTooLarge(data));
            }
        });
    }

    private void onRejected(Reply reply) {
        if (reply.failedOperation() == 0 && reply.is(ErrorCode.NO_NODE)) {
            holder.place().lose(Contender.End.ZNODE_DELETED);
        } else if (attempts > 0 && kind == Kind.DELETE && reply.is(ErrorCode.NO_NODE)) {
            succeed(Optional.empty());
        } else if (attempts > 0 && kind == Kind.CREATE && reply.is(ErrorCode.NODE_EXISTS)) {
            send(Requests.getData(path), existing -> {
                if (existing.body() instanceof Response.Data found && Arrays.equals(found.data(), data)) {
                    succeed(Optional.empty());
                } else if (!existing.isTemporary()) {
                    fail(reply.code(), null);
                }
            });
        } else {
            fail(reply.code(), null);
        }
    }

    void onLeaseEnded() {
        fail(
                RecipeFailure.LEASE_ENDED,
                attempts > 0 ? "it may have been carried out before another holder began" : null);
    }

    private void succeed(Optional<byte[]> found) {
        cancel();
        result.complete(found);
    }

    private void fail(int code, @Nullable String detail) {
        cancel();
        result.completeExceptionally(new RecipeFailure(code, path, detail));
    }
}
