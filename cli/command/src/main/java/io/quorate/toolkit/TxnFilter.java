package io.quorate.toolkit;

import io.quorate.command.PointInTime;
import io.quorate.model.SessionId;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that select txns; without any, all txns pass.
final class TxnFilter {
    @Option(names = "--below", paramLabel = "PATH", description = "Only txns that change this znode or one below it.")
    private @Nullable String below;

    @Option(names = "--session", paramLabel = "ID", description = "Only txns of this session, such as 0x1000a.")
    private @Nullable String session;

    @Option(
            names = "--from",
            paramLabel = "MOMENT",
            description = "Only txns from this zxid (0x10000002a) or time (2026-12-19T22:00:00) on.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "MOMENT", description = "Only txns up to this zxid or time.")
    private @Nullable String to;

    boolean isEmpty() {
        return below == null && session == null && from == null && to == null;
    }

    /// Parses the options.
    ///
    /// @throws IllegalArgumentException with a message for the user
    Predicate<LoggedTxn> wanted() {
        PointInTime first = from == null ? null : PointInTime.parse(from);
        PointInTime last = to == null ? PointInTime.END : PointInTime.parse(to);
        SessionId only = session == null ? null : id(session);
        return txn ->
                (first == null || first.isReachedBy(txn.zxid(), txn.header().timeMillis()))
                        && last.includes(txn.zxid(), txn.header().timeMillis())
                        && (only == null || txn.header().session().equals(only))
                        && (below == null || concerns(txn.txn(), below));
    }

    private static SessionId id(String text) {
        try {
            return new SessionId(Long.parseUnsignedLong(text.startsWith("0x") ? text.substring(2) : text, 16));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' is not a session id; expected one such as 0x1000a.", e);
        }
    }

    private static boolean concerns(Txn txn, String top) {
        return switch (txn) {
            case Txn.ZnodeTxn change -> isAt(change.path(), top);
            case Txn.CloseSession(List<String> ephemerals) ->
                ephemerals != null && ephemerals.stream().anyMatch(path -> isAt(path, top));
            case Txn.Multi(List<Txn> txns) -> txns.stream().anyMatch(member -> concerns(member, top));
            case Txn.CreateSession ignored -> false;
            case Txn.Failed ignored -> false;
        };
    }

    private static boolean isAt(String path, String top) {
        return path.equals(top) || path.startsWith(top.endsWith("/") ? top : top + "/");
    }
}
