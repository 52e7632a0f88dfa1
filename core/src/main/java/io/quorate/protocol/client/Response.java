package io.quorate.protocol.client;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The body of a successful reply.
public sealed interface Response {
    /// A body that is small regardless of the size of the tree.
    sealed interface Brief extends Response {}

    /// A reply without a body.
    record Empty() implements Brief {}

    /// The reply to create, createIfNotExists and sync.
    record Path(@Nullable String path) implements Brief {}

    /// The reply to create2, createContainer and createTTL.
    record Created(String path, Stat stat) implements Brief {}

    /// The reply to exists, setData and setACL.
    record StatOnly(Stat stat) implements Brief {}

    /// The reply to getData and reconfig. `data` must not be modified.
    record Data(byte @Nullable [] data, Stat stat) implements Response {}

    record AclAndStat(List<Acl> acl, Stat stat) implements Response {}

    /// The reply to getChildren, getEphemerals and listRecursive.
    record Names(List<String> names) implements Response {}

    record NamesAndStat(List<String> names, Stat stat) implements Response {}

    /// listWithStatsAndData: the names of the children, with their stats and data. `stats` and `data` are empty
    /// unless requested.
    record Listing(List<String> names, Stat stat, List<Stat> stats, List<byte @Nullable []> data) implements Response {}

    record Count(int count) implements Brief {}

    record Identities(List<Identity> identities) implements Brief {}

    /// sasl: the server's next token.
    record Token(byte @Nullable [] token) implements Brief {}

    /// addWatch: four zero bytes.
    record WatchAdded() implements Brief {}

    /// multi and multiRead, in the order of the operations.
    record Multi(List<Result> results) implements Response {}

    /// multiRead in ClickHouse Keeper's format: a failed result has the type of its operation and no body.
    record MultiRead(List<Result> results) implements Response {}

    /// The result of one operation in a multi: a body, or an `error` without a body. `op` is the type in the
    /// result header (create2 for all creates that return a stat).
    record Result(OpCode op, ErrorCode error, Response body) {
        public static Result failed(ErrorCode error) {
            return new Result(OpCode.ERROR, error, new Empty());
        }
    }
}
