package io.quorate.acceptance.differential;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

    private Stream<Request> all() {
        return all(request);
    }

    /// The request and, for a multi, its operations.
    static Stream<Request> all(Request request) {
        return request instanceof Request.Multi multi
                ? Stream.concat(Stream.of(request), multi.operations().stream())
                : Stream.of(request);
    }

    Stream<Request.Create> creates() {
        return all().filter(Request.Create.class::isInstance).map(Request.Create.class::cast);
    }

    Stream<String> paths() {
        return all().flatMap(Mismatch::pathsOf).filter(Objects::nonNull);
    }

    private static Stream<@Nullable String> pathsOf(Request request) {
        return switch (request) {
            case Request.Create create -> Stream.of(create.path());
            case Request.Delete delete -> Stream.of(delete.path());
            case Request.SetData setData -> Stream.of(setData.path());
            case Request.SetAcl setAcl -> Stream.of(setAcl.path());
            case Request.Check check -> Stream.of(check.path());
            case Request.Watchable watchable -> Stream.of(watchable.path());
            case Request.PathOnly pathOnly -> Stream.of(pathOnly.path());
            case Request.WatchSelection selection -> Stream.of(selection.path());
            case Request.SetWatches watches ->
                Stream.of(
                                watches.data(),
                                watches.exist(),
                                watches.child(),
                                watches.persistent(),
                                watches.persistentRecursive())
                        .flatMap(List::stream);
            case Request _ -> Stream.empty();
        };
    }

    static boolean hasNullAcl(Request.Create create) {
        return create.acl() == null || create.acl().stream().anyMatch(Objects::isNull);
    }
}
