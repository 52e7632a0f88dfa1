package io.quorate.protocol.client;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The requests that many tests send.
public final class Requests {
    public static final Request CLOSE_SESSION = new Request.Bare(OpCode.CLOSE_SESSION);

    private Requests() {}

    /// With the open ACL.
    public static Request create(String path, byte @Nullable [] data, int flags) {
        return new Request.Create(OpCode.CREATE, path, data, List.copyOf(Acl.OPEN), flags, 0);
    }

    public static Request exists(String path, boolean watch) {
        return new Request.Watchable(OpCode.EXISTS, path, watch);
    }

    public static Request getData(String path, boolean watch) {
        return new Request.Watchable(OpCode.GET_DATA, path, watch);
    }

    public static Request sync(String path) {
        return new Request.PathOnly(OpCode.SYNC, path);
    }

    public static Request.Multi multi(Request... operations) {
        return new Request.Multi(OpCode.MULTI, List.of(operations));
    }

    public static Request.Multi multiRead(Request... operations) {
        return new Request.Multi(OpCode.MULTI_READ, List.of(operations));
    }
}
