package io.quorate.simulation.reference;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;

/// The expected reply.
///
/// @param response empty if `error` is not OK
/// @param local whether each server computes the body locally, so that it cannot be checked; true for quota
///     usage and `/zookeeper/config`
public record Answer(ErrorCode error, Response response, boolean local) {
    static Answer of(Response response) {
        return new Answer(ErrorCode.OK, response, false);
    }

    static Answer failed(ErrorCode error) {
        return new Answer(error, new Response.Empty(), false);
    }

    /// Whether the actual reply matches. The order of names is ignored.
    public boolean permits(ErrorCode heard, Response body) {
        return error == heard && (local || error != ErrorCode.OK || Sameness.of(response, body));
    }
}
