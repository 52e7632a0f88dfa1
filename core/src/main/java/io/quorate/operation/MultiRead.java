package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ResponseSize;
import java.util.ArrayList;
import java.util.List;

/// multiRead: several reads of the same state. Each succeeds or fails independently. None sets a watch:
/// ZooKeeper ignores the watch flags, and its clients do not set them.
///
/// ClickHouse Keeper clients may use more kinds of reads and may set watches. They get failures in a different
/// format, which ZooKeeper clients cannot read. A client counts as one of them once it has read the {@link
/// FeatureNodes}.
final class MultiRead {
    private MultiRead() {}

    static OperationResult read(Request.Multi request, Caller caller, ReadContext context) {
        if (!context.limits().allowsOps(request.operations().size())) {
            return OperationResult.failed(ErrorCode.BAD_ARGUMENTS);
        }
        List<Response.Result> results = new ArrayList<>(request.operations().size());
        long bytes = 0;
        if (!request.operations().stream().allMatch(operation -> isValidMember(operation, caller))) {
            return OperationResult.failed(ErrorCode.MARSHALLING_ERROR);
        }
        for (Request operation : request.operations()) {
            OperationResult result = Operations.read(member(operation, caller), caller, context);
            results.add(
                    result.error() == ErrorCode.OK || caller.knowsFeatures()
                            ? new Response.Result(operation.op(), result.error(), result.response())
                            : Response.Result.failed(result.error()));
            bytes += ResponseSize.of(results.getLast());
            if (!context.limits().allowsBytes(bytes)) {
                return OperationResult.failed(ErrorCode.BAD_ARGUMENTS);
            }
        }
        List<Response.Result> all = List.copyOf(results);
        return OperationResult.of(caller.knowsFeatures() ? new Response.MultiRead(all) : new Response.Multi(all));
    }

    private static boolean isValidMember(Request operation, Caller caller) {
        return ClientCodec.isValidMember(OpCode.MULTI_READ, operation)
                && (caller.knowsFeatures()
                        || operation.op() == OpCode.GET_DATA
                        || operation.op() == OpCode.GET_CHILDREN);
    }

    private static Request member(Request operation, Caller caller) {
        return operation instanceof Request.Watchable(OpCode op, String path, boolean ignored)
                        && !caller.knowsFeatures()
                ? new Request.Watchable(op, path, false)
                : operation;
    }
}
