package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.Arrays;
import java.util.Objects;

/// Replaces one version of a znode, at most once.
///
/// After a lost reply it reads the znode, and repeats the write only if that shows that the write was not applied.
public final class ZnodeWrite extends Recipe<ZnodeWrite.Outcome> {
    /// Whether the write was applied.
    public enum Outcome {
        WRITTEN,
        /// It was not, as another write came first.
        CONFLICT,
        /// The reply was lost, and the znode has this data. Another client may have written the same.
        SAME_DATA,
        /// The reply was lost, and later changes hide what has happened.
        UNKNOWN
    }

    private final Stat expected;
    private final byte[] data;

    /// Stays set after a repeat is rejected: the write of a session that was given up may have arrived late.
    private boolean isInDoubt;

    ZnodeWrite(RecipeContext link, String path, Stat expected, byte[] data) {
        super(link, path);
        this.expected = expected;
        this.data = data;
    }

    @Override
    void advance() {
        if (isInDoubt) {
            readAfterEarlierWrites(Requests.getData(path), this::inspect);
        } else {
            write();
        }
    }

    private void write() {
        send(new Request.SetData(path, data, expected.version()), this::onWritten);
    }

    private void onWritten(Reply reply) {
        boolean isConflict = reply.is(ErrorCode.BAD_VERSION) || reply.is(ErrorCode.NO_NODE);
        if (reply.isOk()) {
            finishWith(Outcome.WRITTEN);
        } else if (reply.isTemporary() && data.length > Requests.MAX_REPEATED_BYTES) {
            finishWithFailure(new RecipeFailure(reply.code(), path, Requests.mayBeTooLarge(data.length)));
        } else if (!isConflict) {
            isInDoubt = true;
            failUnlessTemporary(reply, path);
        } else if (!isInDoubt) {
            finishWith(Outcome.CONFLICT);
        }
    }

    private void inspect(Reply reply) {
        if (reply.body() instanceof Response.Data found) {
            inspectExisting(found.stat(), Arrays.equals(Objects.requireNonNullElse(found.data(), new byte[0]), data));
        } else if (!reply.isTemporary()) {
            finishWith(Outcome.UNKNOWN);
        }
    }

    private void inspectExisting(Stat now, boolean hasSameData) {
        if (now.mzxid() == expected.mzxid()) {
            write();
        } else if (hasSameData) {
            finishWith(Outcome.SAME_DATA);
        } else if (now.czxid() == expected.czxid() && now.version() == expected.version() + 1) {
            finishWith(Outcome.CONFLICT);
        } else {
            finishWith(Outcome.UNKNOWN);
        }
    }
}
