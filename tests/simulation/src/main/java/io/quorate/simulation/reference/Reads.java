package io.quorate.simulation.reference;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Computes the replies to reads.
record Reads(State state, Requester requester) {
    private static final String CONFIG = "/zookeeper/config";
    private static final String QUOTA = "/zookeeper/quota/";
    private static final String USAGE = "/zookeeper_stats";

    ExpectedReply answer(Request request) {
        return switch (request) {
            case Request.Watchable(OpCode op, String path, boolean watch) -> watchable(op, path, watch);
            case Request.PathOnly(OpCode op, String path) -> pathOnly(op, path);
            case Request.FilteredList list -> filtered(list);
            case Request.ListRecursive(String path, int limit) ->
                ifAllowed(path, Acl.READ, top -> recursive(top, limit));
            case Request.CheckNotExists(String path, int version) ->
                ZnodePath.isValid(path) && path != null
                        ? emptyOrError(Extensions.checkAbsent(find(path), version, requester))
                        : ExpectedReply.failed(ErrorCode.BAD_ARGUMENTS);
            case Request.CheckStat(String path, int version, Stat wanted) ->
                ZnodePath.isValid(path) && path != null
                        ? emptyOrError(Extensions.compareStat(find(path), version, wanted, requester))
                        : ExpectedReply.failed(ErrorCode.BAD_ARGUMENTS);
            case Request.Multi(OpCode op, List<Request> operations) when op == OpCode.MULTI_READ -> multi(operations);
            case Request.Bare(OpCode op) when op == OpCode.WHO_AM_I -> whoAmI();
            case Request.WatchSelection(OpCode op, String _, int mode) when op == OpCode.ADD_WATCH -> addWatch(mode);
            case Request.Malformed _ -> ExpectedReply.failed(ErrorCode.MARSHALLING_ERROR);
            default -> ExpectedReply.failed(ErrorCode.UNIMPLEMENTED);
        };
    }

    private static ExpectedReply emptyOrError(ErrorCode error) {
        return error == ErrorCode.OK ? ExpectedReply.of(new Response.Empty()) : ExpectedReply.failed(error);
    }

    private @Nullable ZnodeVersion find(String path) {
        return state.findVisible(path);
    }

    private ExpectedReply filtered(Request.FilteredList list) {
        String path = list.path();
        if (path == null) {
            return ExpectedReply.failed(ErrorCode.MARSHALLING_ERROR);
        }
        if (list.filter() > 2) {
            return ExpectedReply.failed(ErrorCode.BAD_ARGUMENTS);
        }
        ZnodeVersion parent = find(path);
        if (parent == null) {
            return ExpectedReply.failed(ErrorCode.NO_NODE);
        }
        List<ZnodeVersion> children = new ArrayList<>();
        for (String name : parent.children()) {
            ZnodeVersion child = find(ZnodePath.child(parent.path(), name));
            if (child != null) {
                children.add(child);
            }
        }
        boolean exposesChildren = list.filter() > 0 || list.withStats() || list.withData();
        if (!may(parent, Acl.READ) || (exposesChildren && children.stream().anyMatch(child -> !may(child, Acl.READ)))) {
            return ExpectedReply.failed(ErrorCode.NO_AUTH);
        }
        children.removeIf(child -> list.filter() > 0 && child.isEphemeral() != (list.filter() == 2));
        List<String> names =
                children.stream().map(child -> ZnodePath.name(child.path())).toList();
        if (list.op() == OpCode.FILTERED_LIST) {
            return replyFor(path, new Response.NamesAndStat(names, parent.clientStat()));
        }
        List<Stat> stats = new ArrayList<>();
        List<byte @Nullable []> data = new ArrayList<>();
        for (ZnodeVersion child : children) {
            if (list.withStats()) {
                stats.add(child.clientStat());
            }
            if (list.withData()) {
                data.add(child.data());
            }
        }
        return replyFor(path, new Response.Listing(names, parent.clientStat(), stats, data));
    }

    private ExpectedReply recursive(ZnodeVersion top, int limit) {
        List<String> all = new ArrayList<>();
        List<String> level = List.of(top.path());
        while (!level.isEmpty()) {
            List<String> next = new ArrayList<>();
            for (String parent : level) {
                ZnodeVersion entry = find(parent);
                for (String name : entry == null ? List.<String>of() : entry.children()) {
                    ZnodeVersion child = find(ZnodePath.child(parent, name));
                    if (child != null && may(child, Acl.READ)) {
                        next.add(child.path());
                    }
                }
            }
            all.addAll(next);
            level = next;
        }
        long count = Math.min(Integer.toUnsignedLong(limit), all.size());
        return ExpectedReply.of(new Response.Names(all.subList(0, (int) count)));
    }

    /// The reply to a request for a page of children; null if `path` is not a page path. In the simulation, all
    /// children fit into one page.
    private @Nullable ExpectedReply page(OpCode op, String path, boolean watch) {
        String mark = "/zookeeper_children";
        boolean first = path.endsWith(mark);
        String after = first ? "" : ZnodePath.name(path);
        String marked = first ? path : ZnodePath.parent(path);
        if (!marked.endsWith(mark) || (!first && after.isEmpty())) {
            return null;
        }
        String parent = marked.substring(0, marked.length() - mark.length());
        ZnodeVersion entry = find(parent.isEmpty() ? "/" : parent);
        if (entry == null || !may(entry, Acl.READ)) {
            return ExpectedReply.failed(entry == null ? ErrorCode.NO_NODE : ErrorCode.NO_AUTH);
        }
        if (watch) {
            return ExpectedReply.failed(ErrorCode.BAD_ARGUMENTS);
        }
        List<String> names = entry.children().stream()
                .filter(name -> name.compareTo(after) > 0)
                .toList();
        return op == OpCode.GET_CHILDREN
                ? ExpectedReply.of(new Response.Names(names))
                : replyFor(entry.path(), new Response.NamesAndStat(names, entry.clientStat()));
    }

    private ExpectedReply watchable(OpCode op, @Nullable String path, boolean watch) {
        if (path == null) {
            return ExpectedReply.failed(ErrorCode.MARSHALLING_ERROR);
        }
        if (op == OpCode.EXISTS && path.indexOf('\0') >= 0) {
            return ExpectedReply.failed(ErrorCode.BAD_ARGUMENTS);
        }
        ZnodeVersion entry = find(path);
        boolean lists = op == OpCode.GET_CHILDREN || op == OpCode.GET_CHILDREN2;
        ExpectedReply page = entry == null && lists ? page(op, path, watch) : null;
        if (page != null) {
            return page;
        }
        if (entry == null) {
            return ExpectedReply.failed(ErrorCode.NO_NODE);
        }
        if (!may(entry, Acl.READ)) {
            return ExpectedReply.failed(ErrorCode.NO_AUTH);
        }
        return switch (op) {
            case EXISTS -> replyFor(path, new Response.StatOnly(entry.clientStat()));
            case GET_DATA -> replyFor(path, new Response.Data(entry.data(), entry.clientStat()));
            case GET_CHILDREN -> ExpectedReply.of(new Response.Names(entry.children()));
            case GET_CHILDREN2 -> replyFor(path, new Response.NamesAndStat(entry.children(), entry.clientStat()));
            default -> ExpectedReply.failed(ErrorCode.UNIMPLEMENTED);
        };
    }

    private ExpectedReply pathOnly(OpCode op, @Nullable String path) {
        return switch (op) {
            case GET_ACL -> ifAllowed(path, Acl.READ | Acl.ADMIN, this::acl);
            case GET_ALL_CHILDREN_NUMBER -> ifAllowed(path, Acl.READ, this::descendants);
            case GET_EPHEMERALS -> ephemerals(path);
            case SYNC -> ExpectedReply.of(new Response.Path(path));
            default -> ExpectedReply.failed(ErrorCode.UNIMPLEMENTED);
        };
    }

    /// The reply for a znode that must exist and grant one of the `permissions`.
    private ExpectedReply ifAllowed(
            @Nullable String path, int permissions, Function<ZnodeVersion, ExpectedReply> reply) {
        if (path == null) {
            return ExpectedReply.failed(ErrorCode.MARSHALLING_ERROR);
        }
        ZnodeVersion entry = find(path);
        if (entry == null) {
            return ExpectedReply.failed(ErrorCode.NO_NODE);
        }
        return may(entry, permissions) ? reply.apply(entry) : ExpectedReply.failed(ErrorCode.NO_AUTH);
    }

    private ExpectedReply acl(ZnodeVersion entry) {
        List<Acl> acl = may(entry, Acl.ADMIN) ? entry.acl() : Permissions.shownToReader(entry.acl());
        return replyFor(entry.path(), new Response.AclAndStat(acl, entry.clientStat()));
    }

    private ExpectedReply descendants(ZnodeVersion top) {
        int count = Math.max(state.below(top.path()).size() - 1, Features.below(top.path()));
        return ExpectedReply.of(new Response.Count(count));
    }

    private ExpectedReply ephemerals(@Nullable String prefix) {
        List<String> mine = state.ephemeralsOf(requester.session());
        boolean all = prefix == null || prefix.isBlank();
        return ExpectedReply.of(new Response.Names(
                all
                        ? mine
                        : mine.stream().filter(path -> path.startsWith(prefix)).toList()));
    }

    private ExpectedReply whoAmI() {
        return ExpectedReply.of(new Response.Identities(requester.identities().stream()
                .map(identity -> new Identity(identity.scheme(), Permissions.userName(identity)))
                .toList()));
    }

    private static ExpectedReply addWatch(int mode) {
        if (mode != 0 && mode != 1) {
            return ExpectedReply.failed(ErrorCode.MARSHALLING_ERROR);
        }
        return ExpectedReply.of(new Response.WatchAdded());
    }

    private ExpectedReply multi(List<Request> operations) {
        List<Response.Result> results = new ArrayList<>();
        boolean local = false;
        for (Request operation : operations) {
            boolean legal = operation instanceof Request.Watchable(OpCode op, String path, boolean _)
                    && (op == OpCode.GET_DATA || op == OpCode.GET_CHILDREN)
                    && path != null;
            if (!legal) {
                return ExpectedReply.failed(ErrorCode.MARSHALLING_ERROR);
            }
            // A multiRead ignores the watch flags.
            ExpectedReply answer = watchable(operation.op(), ((Request.Watchable) operation).path(), false);
            local |= answer.local();
            results.add(
                    answer.error() == ErrorCode.OK
                            ? new Response.Result(operation.op(), ErrorCode.OK, answer.response())
                            : Response.Result.failed(answer.error()));
        }
        return new ExpectedReply(ErrorCode.OK, new Response.Multi(results), local);
    }

    private boolean may(ZnodeVersion entry, int permission) {
        return Permissions.allow(entry.acl(), permission, requester.identities());
    }

    private static ExpectedReply replyFor(String path, Response response) {
        boolean local = path.equals(CONFIG) || (path.startsWith(QUOTA) && path.endsWith(USAGE));
        return new ExpectedReply(ErrorCode.OK, response, local);
    }
}
