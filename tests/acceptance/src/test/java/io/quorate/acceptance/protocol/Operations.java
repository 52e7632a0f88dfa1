package io.quorate.acceptance.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.acceptance.load.Parallel;
import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.ZooDefs;
import org.jspecify.annotations.Nullable;

/// Sends each opcode that either server knows, with valid arguments.
final class Operations {
    private static final byte[] DATA = "data".getBytes(UTF_8);

    private Operations() {}

    static List<Row> rows(ServerPair pair) throws Exception {
        return Parallel.map(names().entrySet(), named -> row(named.getValue(), named.getKey(), pair));
    }

    private static Row row(String name, int code, ServerPair pair) throws Exception {
        String root = "/op-" + name;
        OpCode op = OpCode.of(code);
        Request asked = op == null ? null : request(op, root);
        if (asked == null) {
            return Row.untried(name, code);
        }
        Request watching = new Request.Watchable(OpCode.GET_DATA, root + "/c", true);
        return pair.row(name, code, ServerPair.asking(creation(root), creation(root + "/c"), watching, asked));
    }

    /// Apache's name where it has one.
    private static Map<Integer, String> names() throws IllegalAccessException {
        Map<Integer, String> names = new TreeMap<>();
        for (OpCode op : OpCode.values()) {
            names.put(op.code(), camel(op.name()));
        }
        for (Field field : ZooDefs.OpCode.class.getFields()) {
            names.put(field.getInt(null), field.getName());
        }
        return names;
    }

    private static String camel(String name) {
        StringBuilder camel = new StringBuilder();
        for (String word : name.toLowerCase(Locale.ROOT).split("_", -1)) {
            camel.append(camel.isEmpty() ? word : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1));
        }
        return camel.toString();
    }

    static Request creation(String path) {
        return creation(path, "data");
    }

    static Request creation(String path, String data) {
        return new Request.Create(OpCode.CREATE, path, data.getBytes(UTF_8), List.copyOf(Acl.OPEN), 0, 0);
    }

    /// Null for opcodes that clients do not send.
    private static @Nullable Request request(OpCode op, String root) {
        String child = root + "/c";
        return switch (op) {
            case CREATE, CREATE2, CREATE_IF_NOT_EXISTS -> created(op, root, 0);
            case CREATE_CONTAINER -> created(op, root, 4);
            case CREATE_TTL -> created(op, root, 5);
            case DELETE -> new Request.Delete(child, 0);
            case EXISTS, GET_DATA, GET_CHILDREN, GET_CHILDREN2 -> new Request.Watchable(op, root, true);
            case SET_DATA -> new Request.SetData(root, DATA, 0);
            case SET_ACL -> new Request.SetAcl(root, List.copyOf(Acl.OPEN), 0);
            case GET_ACL, SYNC, GET_EPHEMERALS, GET_ALL_CHILDREN_NUMBER -> new Request.PathOnly(op, root);
            case CHECK -> multi(new Request.Check(root, 0));
            case MULTI -> multi(new Request.Delete(child, 0));
            case MULTI_READ -> new Request.Multi(op, List.of(new Request.Watchable(OpCode.GET_DATA, root, false)));
            case RECONFIG -> new Request.Reconfig("server.9=127.0.0.1:1:2;3", null, null, -1);
            case ADD_WATCH -> new Request.WatchSelection(op, root, 0);
            case CHECK_WATCHES, REMOVE_WATCHES -> new Request.WatchSelection(op, child, 3);
            case AUTH -> new Request.Auth(0, "digest", "user:password".getBytes(UTF_8));
            case SASL -> new Request.Sasl(new byte[0]);
            case SET_WATCHES, SET_WATCHES2 ->
                new Request.SetWatches(op, 0, List.of(), List.of(), List.of(), List.of(), List.of());
            case WHO_AM_I, PING, CLOSE_SESSION -> new Request.Bare(op);
            case FILTERED_LIST -> new Request.FilteredList(op, root, false, 0, false, false);
            case LIST_WITH_STATS_AND_DATA -> new Request.FilteredList(op, root, false, 0, true, true);
            case CHECK_NOT_EXISTS -> new Request.CheckNotExists(root + "/none", -1);
            case CHECK_STAT -> new Request.CheckStat(root, 0, anyStat());
            case REMOVE_RECURSIVE -> new Request.RemoveRecursive(root, 10);
            case TRY_REMOVE -> new Request.TryRemove(child, 0);
            case LIST_RECURSIVE -> new Request.ListRecursive(root, 10);
            case ERROR, DELETE_CONTAINER, CREATE_SESSION -> null;
        };
    }

    private static Request created(OpCode op, String root, int flags) {
        return new Request.Create(
                op, root + "/new", DATA, List.copyOf(Acl.OPEN), flags, op == OpCode.CREATE_TTL ? 60_000 : 0);
    }

    private static Request multi(Request part) {
        return new Request.Multi(OpCode.MULTI, List.of(part));
    }

    /// Fields with -1 match any value.
    private static Stat anyStat() {
        return new Stat(-1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1);
    }
}
