package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The outcome of a request.
///
/// @param code an error code of the protocol or of the client; 0 for success
/// @param body null unless the request has succeeded
/// @param failedOperation the index of the operation to which the error of a multi belongs, otherwise -1
public record Reply(int code, @Nullable Response body, int failedOperation) {
    public static final int CONNECTION_LOSS = -4;

    private static final int OPERATION_TIMEOUT = -7;

    public static Reply failed(int code) {
        return new Reply(code, null, -1);
    }

    /// A reply without an error in its header. A multi has failed if one of its operations has.
    public static Reply of(Response body) {
        if (body instanceof Response.Multi(List<Response.Result> results)) {
            for (int i = 0; i < results.size(); i++) {
                ErrorCode error = results.get(i).error();
                if (error != ErrorCode.OK) {
                    return new Reply(error.code(), null, i);
                }
            }
        }
        return new Reply(0, body, -1);
    }

    boolean isOk() {
        return code == 0;
    }

    boolean is(ErrorCode error) {
        return code == error.code();
    }

    /// Whether the request may succeed if it is sent again. It may also have been carried out.
    boolean isTemporary() {
        return code == CONNECTION_LOSS
                || code == OPERATION_TIMEOUT
                || is(ErrorCode.SESSION_EXPIRED)
                || is(ErrorCode.SESSION_MOVED)
                || is(ErrorCode.THROTTLED_OP);
    }
}
