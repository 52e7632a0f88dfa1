package io.quorate.operation;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;

/// Handles ClickHouse Keeper's extension operations when this server or its leader does not support them.
public final class Extensions {
    private Extensions() {}

    /// Whether `request` is an extension write, or a multi with an extension operation. Both need the leader's
    /// support.
    public static boolean needsLeaderSupport(Request request) {
        return switch (request) {
            case Request.Multi multi when multi.op() == OpCode.MULTI -> containsExtension(multi);
            default -> request.op().isExtension() && request.op().kind() == OpCode.Kind.WRITE;
        };
    }

    /// Returns `request` as a server without extensions would decode it: an extension operation becomes
    /// unknown, and a multi that contains one becomes malformed.
    public static Request asUnsupported(Request request) {
        return switch (request) {
            // A throttled request stays throttled, whatever its operation.
            case Request.Throttled throttled -> throttled;
            case Request.Multi multi
            when containsExtension(multi) -> new Request.Malformed(multi.op(), "an operation that is not enabled here");
            default ->
                request.op().isExtension() ? new Request.Unknown(request.op().code()) : request;
        };
    }

    private static boolean containsExtension(Request.Multi multi) {
        for (Request operation : multi.operations()) {
            if (operation.op().isExtension()) {
                return true;
            }
        }
        return false;
    }
}
