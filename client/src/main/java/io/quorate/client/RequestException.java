package io.quorate.client;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import org.jspecify.annotations.Nullable;

/// A call failed. The message is that of ZooKeeper's own client, followed by details.
public final class RequestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int code;
    private final @Nullable String path;
    private final @Nullable String detail;

    RequestException(int code, @Nullable String path, @Nullable String detail) {
        super(message(code, path) + (detail == null ? "" : " (" + detail + ")"));
        this.code = code;
        this.path = path;
        this.detail = detail;
    }

    static RequestException of(Failure failure, @Nullable String path, @Nullable String detail) {
        return new RequestException(failure.code(), path, detail);
    }

    /// The error with which a server has answered `request`.
    static RequestException ofReply(int code, Request request, @Nullable String path) {
        boolean takesMemory = request instanceof Request.Create
                || request instanceof Request.SetData
                || request.op() == OpCode.ADD_WATCH
                || (request instanceof Request.Watchable read && read.watch());
        boolean mayBeFull = takesMemory && code == Failure.BAD_ARGUMENTS.code();
        return new RequestException(code, path, mayBeFull ? "the servers may be at their memory limit" : null);
    }

    RequestException causedBy(Throwable cause) {
        initCause(cause);
        return this;
    }

    /// The same failure with the stack trace of the current thread.
    RequestException rethrown() {
        return new RequestException(code, path, detail).causedBy(this);
    }

    /// The error code of the protocol, also if {@link #failure()} is null.
    public int code() {
        return code;
    }

    public @Nullable Failure failure() {
        return Failure.of(code);
    }

    public boolean is(Failure failure) {
        return code == failure.code();
    }

    public @Nullable String path() {
        return path;
    }

    /// Returns details beyond the error code, such as the unreachable servers; null if there are none.
    public @Nullable String detail() {
        return detail;
    }

    private static String message(int code, @Nullable String path) {
        Failure failure = Failure.of(code);
        return "KeeperErrorCode = " + (failure == null ? "Unknown error " + code : failure.label())
                + (path == null ? "" : " for " + path);
    }
}
