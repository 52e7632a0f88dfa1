package io.quorate.acceptance.differential;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.util.Objects;
import java.util.stream.Stream;

/// A request with the differing replies of the two servers.
record Mismatch(Request request, TranscriptLine apache, TranscriptLine quorate) {
    OpCode op() {
        return request.op();
    }

    boolean apache(int error) {
        return apache.asked() != null && apache.error() == error;
    }

    boolean quorate(int error) {
        return quorate.error() == error;
    }

    /// The request and, for a multi, its operations.
    private Stream<Request> all() {
        return request instanceof Request.Multi multi
                ? Stream.concat(Stream.of(request), multi.operations().stream())
                : Stream.of(request);
    }

    Stream<Request.Create> creates() {
        return all().filter(Request.Create.class::isInstance).map(Request.Create.class::cast);
    }

    static boolean hasNullAcl(Request.Create create) {
        return create.acl() == null || create.acl().stream().anyMatch(Objects::isNull);
    }
}
