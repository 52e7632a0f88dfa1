package io.quorate.admin.words;

import io.quorate.admin.Numbers;
import io.quorate.model.HostPort;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.transport.clients.statistics.Connections;
import org.jspecify.annotations.Nullable;

/// Formats a connection for `stat` (brief) and `cons` (full).
public final class ConnectionFormat {
    private ConnectionFormat() {}

    static void brief(Connections.Row row, StringBuilder line) {
        counts(row, line).append(')');
    }

    private static StringBuilder counts(Connections.Row row, StringBuilder line) {
        line.append(' ').append(address(row)).append(row.reading() ? "[1]" : "[0]");
        line.append("(queued=").append(row.outstanding());
        return line.append(",recved=").append(row.received()).append(",sent=").append(row.sent());
    }

    public static String address(Connections.Row row) {
        var remote = row.remote();
        return "/" + new HostPort(remote.getAddress().getHostAddress(), remote.getPort());
    }

    static void full(Connections.Row row, StringBuilder line) {
        if (row.session().equals(SessionId.NONE)) {
            brief(row, line);
            return;
        }
        counts(row, line);
        line.append(",sid=").append(row.session());
        line.append(",lop=").append(shortName(row.lastOp()));
        line.append(",est=").append(row.establishedMillis());
        line.append(",to=").append(row.timeoutMillis());
        if (row.lastOp() != null) {
            line.append(",lcxid=").append(Numbers.hex(row.lastXid()));
        }
        line.append(",lzxid=").append(Numbers.hex(row.lastZxid().value()));
        line.append(",lresp=").append(row.lastResponseMillis());
        line.append(",llat=").append(row.lastLatencyMillis());
        line.append(",minlat=").append(row.latency().minMillis());
        // An integer, unlike the average in `srvr`: existing parsers require that.
        line.append(",avglat=").append((long) row.latency().averageMillis());
        line.append(",maxlat=").append(row.latency().maxMillis());
        line.append(')');
    }

    /// Returns ZooKeeper's short name of an operation, or `NA`. An extension operation gets the name of the
    /// most similar standard operation.
    public static String shortName(@Nullable OpCode op) {
        if (op == null) {
            return "NA";
        }
        return switch (op) {
            case PING -> "PING";
            case CREATE_SESSION -> "SESS";
            case CLOSE_SESSION -> "CLOS";
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, CREATE_IF_NOT_EXISTS -> "CREA";
            case DELETE, DELETE_CONTAINER, TRY_REMOVE, REMOVE_RECURSIVE -> "DELE";
            case SET_DATA -> "SETD";
            case SET_ACL -> "SETA";
            case RECONFIG -> "RECO";
            case SYNC -> "SYNC";
            case CHECK, CHECK_NOT_EXISTS, CHECK_STAT -> "CHEC";
            case EXISTS -> "EXIS";
            case GET_DATA -> "GETD";
            case GET_ACL -> "GETA";
            case GET_CHILDREN, GET_CHILDREN2, FILTERED_LIST, LIST_WITH_STATS_AND_DATA, LIST_RECURSIVE -> "GETC";
            case GET_ALL_CHILDREN_NUMBER -> "GETACN";
            case GET_EPHEMERALS -> "GETE";
            case MULTI -> "MULT";
            case MULTI_READ -> "MLTR";
            case SET_WATCHES -> "SETW";
            case SET_WATCHES2 -> "STW2";
            case ADD_WATCH -> "ADDW";
            case CHECK_WATCHES -> "CHKW";
            case REMOVE_WATCHES -> "REMW";
            case WHO_AM_I -> "HOMI";
            case ERROR, AUTH, SASL -> "NA";
        };
    }
}
