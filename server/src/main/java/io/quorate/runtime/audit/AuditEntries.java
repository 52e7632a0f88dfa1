package io.quorate.runtime.audit;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.operation.CreateMode;
import io.quorate.protocol.client.Request;
import io.quorate.replica.Effect;
import io.quorate.tree.TxnResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Builds the audit log lines for one completed request.
final class AuditEntries {
    private static final Map<OpCode, String> NAMES = new EnumMap<>(
            Arrays.stream(OpCode.values()).collect(Collectors.toMap(Function.identity(), AuditEntries::nameOf)));

    private final Effect.RequestCompleted completed;
    private final List<String> lines = new ArrayList<>();

    private AuditEntries(Effect.RequestCompleted completed) {
        this.completed = completed;
    }

    /// The reply to a failed multi has the error code OK; the failure is in its result.
    static boolean hasSucceeded(Effect.RequestCompleted completed) {
        TxnResult result = completed.result();
        return completed.error() == ErrorCode.OK && (result == null || result.error() == ErrorCode.OK);
    }

    /// Returns one line, or one line per change for a successful multi.
    static List<String> of(Effect.RequestCompleted completed) {
        AuditEntries entries = new AuditEntries(completed);
        TxnResult result = completed.result();
        if (completed.request() instanceof Request.Multi multi && multi.op() == OpCode.MULTI) {
            if (hasSucceeded(completed) && result != null) {
                entries.addLines(multi, result);
            } else {
                entries.addLines("multiOperation", null, null, null);
            }
        } else {
            entries.addLines(completed.request(), result == null ? null : result.path());
        }
        return entries.lines;
    }

    private void addLines(Request.Multi multi, TxnResult result) {
        for (int i = 0; i < multi.operations().size(); i++) {
            Request part = multi.operations().get(i);
            if (part.op().kind() == OpCode.Kind.WRITE) {
                addLines(part, i < result.parts().size() ? result.parts().get(i).path() : null);
            }
        }
    }

    /// @param created the path of the created znode; null if none was created
    private void addLines(Request request, @Nullable String created) {
        String znode = created == null ? request.path() : created;
        @Nullable CreateMode mode = request instanceof Request.Create create ? CreateMode.of(create.flags()) : null;
        @Nullable
        String acl = request instanceof Request.SetAcl set && set.acl() != null
                ? set.acl().stream()
                        .filter(Objects::nonNull)
                        .map(AuditEntries::text)
                        .collect(Collectors.joining(","))
                : null;
        addLines(
                NAMES.getOrDefault(request.op(), ""),
                znode,
                mode == null ? null : mode.name().toLowerCase(Locale.ROOT),
                acl);
    }

    private void addLines(String operation, @Nullable String znode, @Nullable String type, @Nullable String acl) {
        AuditLine line = new AuditLine()
                .with("session", completed.session().toString())
                .with("user", String.join(",", completed.users()))
                .with("ip", completed.address())
                .with("operation", operation)
                .with("znode", znode)
                .with("znode_type", type)
                .with("acl", acl)
                .with("result", hasSucceeded(completed) ? "success" : "failure");
        lines.add(line.toString());
    }

    private static String text(Acl entry) {
        return entry.identity().scheme() + ":" + entry.identity().id() + ":" + entry.letters();
    }

    /// Returns ZooKeeper's audit name for the operation or, if it has none, the name of the client method.
    private static String nameOf(OpCode op) {
        return switch (op) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, CREATE_IF_NOT_EXISTS -> "create";
            case DELETE, TRY_REMOVE, REMOVE_RECURSIVE -> "delete";
            default -> {
                StringBuilder name = new StringBuilder();
                for (String word : op.name().toLowerCase(Locale.ROOT).split("_", -1)) {
                    name.append(name.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
                }
                yield name.toString();
            }
        };
    }
}
