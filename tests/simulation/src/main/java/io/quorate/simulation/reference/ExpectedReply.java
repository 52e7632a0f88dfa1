package io.quorate.simulation.reference;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;

/// The expected reply.
///
/// @param response empty if `error` is not OK
/// @param local whether each server computes the body locally, so that it cannot be checked; true for quota
///     usage and `/zookeeper/config`
public record ExpectedReply(ErrorCode error, Response response, boolean local) {
    static ExpectedReply of(Response response) {
        return new ExpectedReply(ErrorCode.OK, response, false);
    }

    static ExpectedReply failed(ErrorCode error) {
        return new ExpectedReply(error, new Response.Empty(), false);
    }

    /// Whether the actual reply matches. The order of names is ignored.
    public boolean matches(ErrorCode actual, Response body) {
        return error == actual && (local || error != ErrorCode.OK || Equivalence.equal(response, body));
    }
}
