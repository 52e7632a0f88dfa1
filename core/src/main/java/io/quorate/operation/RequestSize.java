package io.quorate.operation;

import io.quorate.model.Acl;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How many bytes a write takes on its way to the leader and, as a txn, from there. A leader of ZooKeeper's hangs up on
/// whoever forwards what it cannot read, and proposes what its followers cannot.
public final class RequestSize {
    /// What a txn has more than the request: its header, its digest, a longer name. It is no more than ZooKeeper's
    /// servers read at least beyond the longest request (`jute.maxbuffer.extrasize`).
    private static final int ENVELOPE_BYTES = 1024;

    /// The digits of a sequential znode, for each operation of a multi.
    private static final int MEMBER_BYTES = 10;

    private static final int MAX_BYTES_PER_CHAR = 3;

    /// Beside what has a length of its own.
    private static final int FIELDS_BYTES = 64;

    private RequestSize() {}

    /// Whether a leader that reads `limitBytes` can do with `request`.
    public static boolean isWithin(int limitBytes, Request request) {
        if (ENVELOPE_BYTES + bound(request) <= limitBytes) {
            return true;
        }
        JuteWriter out = new JuteWriter();
        ClientCodec.writeRequest(0, request, out);
        int members =
                request instanceof Request.Multi multi ? multi.operations().size() : 0;
        return (long) ENVELOPE_BYTES + (long) members * MEMBER_BYTES + out.toByteArray().length <= limitBytes;
    }

    /// No less than the size, in a fraction of the time. Almost all requests are so small that this is enough.
    public static long bound(Request request) {
        return FIELDS_BYTES
                + bound(request.path())
                + switch (request) {
                    case Request.Create create -> bound(create.data()) + bound(create.acl());
                    case Request.SetData setData -> bound(setData.data());
                    case Request.SetAcl setAcl -> bound(setAcl.acl());
                    case Request.Multi multi ->
                        multi.operations().stream()
                                .mapToLong(RequestSize::bound)
                                .sum();
                    case Request.Reconfig reconfig ->
                        bound(reconfig.joining()) + bound(reconfig.leaving()) + bound(reconfig.newMembers());
                    default -> 0;
                };
    }

    private static long bound(@Nullable String text) {
        return text == null ? 0 : (long) text.length() * MAX_BYTES_PER_CHAR;
    }

    private static long bound(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    private static long bound(@Nullable List<@Nullable Acl> acl) {
        long bytes = 0;
        if (acl != null) {
            for (Acl entry : acl) {
                bytes += FIELDS_BYTES;
                if (entry != null) {
                    bytes += bound(entry.identity().scheme())
                            + bound(entry.identity().id());
                }
            }
        }
        return bytes;
    }
}
