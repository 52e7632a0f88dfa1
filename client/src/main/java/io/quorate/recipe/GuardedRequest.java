package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/// One plain request of a lock's holder, behind a {@link Fence}. After a lost reply, a write is repeated unless the
/// znode shows that it was carried out.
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

    /// Whether the reply to a write was lost.
    private boolean isInDoubt;

    /// The write has a higher zxid.
    private long zxidBefore;

    GuardedRequest(Contender holder, Kind kind, String path, byte[] data) {
        super(holder.link, path);
        this.holder = holder;
        this.kind = kind;
        this.data = data;
    }

    @Override
    void advance() {
        switch (kind) {
            case GET_DATA -> read();
            case CREATE -> write(Requests.create(path, data, link.acl, Requests.PERSISTENT));
            case SET_DATA -> setData();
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
        if (reply.body() instanceof Response.Data found) {
            finishWith(Optional.of(Objects.requireNonNullElse(found.data(), new byte[0])));
        } else if (reply.is(ErrorCode.NO_NODE)) {
            finishWith(Optional.empty());
        } else {
            failUnlessTemporary(reply, path);
        }
    }

    private void setData() {
        Request request = new Request.SetData(path, data, Requests.ANY_VERSION);
        if (!isInDoubt) {
            write(request);
            return;
        }
        readAfterEarlierWrites(Requests.getData(path), reply -> {
            if (reply.body() instanceof Response.Data found
                    && found.stat().mzxid() > zxidBefore
                    && Arrays.equals(found.data(), data)) {
                finishWith(Optional.empty());
            } else if (!reply.isTemporary()) {
                write(request);
            }
        });
    }

    private void write(Request write) {
        zxidBefore = isInDoubt ? zxidBefore : link.environment.lastZxid();
        send(write, reply -> {
            if (reply.isOk()) {
                finishWith(Optional.empty());
            } else if (!reply.isTemporary()) {
                onRejected(reply);
            } else if (data.length > Requests.MAX_REPEATED_BYTES) {
                finishWithFailure(new RecipeFailure(reply.code(), path, Requests.mayBeTooLarge(data.length)));
            } else {
                isInDoubt = true;
            }
        });
    }

    private void onRejected(Reply reply) {
        if (isInDoubt && kind == Kind.DELETE && reply.is(ErrorCode.NO_NODE)) {
            finishWith(Optional.empty());
        } else if (isInDoubt && kind == Kind.CREATE && reply.is(ErrorCode.NODE_EXISTS)) {
            send(Requests.getData(path), existing -> {
                if (existing.body() instanceof Response.Data found
                        && found.stat().czxid() > zxidBefore
                        && Arrays.equals(found.data(), data)) {
                    finishWith(Optional.empty());
                } else if (!existing.isTemporary()) {
                    failUnlessTemporary(reply, path);
                }
            });
        } else {
            failUnlessTemporary(reply, path);
        }
    }
}
