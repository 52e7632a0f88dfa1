package io.quorate.benchmark.survey;

import static io.quorate.benchmark.survey.Fixture.check;
import static io.quorate.benchmark.survey.Fixture.data;
import static io.quorate.benchmark.survey.Fixture.once;
import static io.quorate.benchmark.survey.Fixture.times;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.quorate.benchmark.load.Znodes;
import io.quorate.benchmark.survey.Feature.Operation;
import io.quorate.benchmark.survey.Feature.Preparation;
import io.quorate.benchmark.survey.Feature.Size;
import io.quorate.client.CreateMode;
import io.quorate.harness.FourLetterWord;
import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/// The operations of the client protocol, except those of {@link SessionFeatures} and {@link WatchFeatures}.
final class OperationFeatures {
    private static final Size BYTES = new Size(100, "bytes");
    private static final Size MANY_BYTES = new Size(50_000, "bytes");
    private static final Size SIBLINGS = new Size(200, "siblings");
    private static final Size CHILDREN = new Size(100, "children");
    private static final Size ENTRIES = new Size(5, "ACL entries");
    private static final Size OPERATIONS = new Size(10, "operations");
    static final Size EPHEMERALS = new Size(50, "ephemerals");
    static final Size SESSIONS = new Size(4, "other sessions");

    /// Operations between two unmeasured parts, which blur the clock.
    private static final int BATCH = 100;

    private static final int SMALL = Znodes.CONTENT_BYTES;

    private OperationFeatures() {}

    static Stream<Feature> all() {
        return Stream.concat(
                withTls(Stream.of(reads(), writes(), multis()).flatMap(features -> features)),
                Stream.of(
                        op(OpCode.RECONFIG, "", SESSIONS, OperationFeatures::reconfig)
                                .on(Setup.ENSEMBLE),
                        op(OpCode.SYNC, "-ensemble", SESSIONS, OperationFeatures::sync)
                                .on(Setup.ENSEMBLE),
                        op(OpCode.SET_DATA, "-ensemble", BYTES, f -> set(f, f.inFlight))
                                .on(Setup.ENSEMBLE)));
    }

    /// Each feature without and with TLS.
    static Stream<Feature> withTls(Stream<Feature> features) {
        return features.flatMap(feature -> Stream.of(feature, feature.withTls()));
    }

    static String name(OpCode op) {
        return "op-" + op.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Feature op(OpCode op, String variant, Size size, Preparation preparation) {
        return new Feature(name(op) + variant, size, preparation);
    }

    private static Stream<Feature> reads() {
        return Stream.of(
                op(OpCode.GET_DATA, "", BYTES, f -> get(f, f.inFlight)),
                op(OpCode.GET_DATA, "-alone", BYTES, f -> get(f, 1)),
                op(OpCode.GET_DATA, "-large", MANY_BYTES, f -> get(f, f.inFlight)),
                op(
                        OpCode.GET_DATA,
                        "-distinct",
                        SIBLINGS,
                        f -> f.send(
                                each(f.children(f.size), path -> read(OpCode.GET_DATA, path)),
                                Response.Data.class,
                                reply -> reply.stat().dataLength() == SMALL)),
                op(OpCode.GET_DATA, "-protected", ENTRIES, f -> {
                    String path = protect(f);
                    return f.repeat(
                            read(OpCode.GET_DATA, path),
                            Response.Data.class,
                            r -> r.stat().aversion() == 1);
                }),
                op(
                        OpCode.EXISTS,
                        "",
                        SIBLINGS,
                        f -> f.repeat(
                                read(OpCode.EXISTS, f.children(f.size).getLast()),
                                Response.StatOnly.class,
                                reply -> reply.stat().dataLength() == SMALL)),
                op(OpCode.EXISTS, "-missing", SIBLINGS, f -> {
                    Request request = read(OpCode.EXISTS, f.children(f.size).getLast() + "-missing");
                    List<Request> batch = Collections.nCopies(f.inFlight, request);
                    return () -> f.session.call(batch, ErrorCode.NO_NODE).size();
                }),
                op(OpCode.GET_CHILDREN, "", CHILDREN, OperationFeatures::list),
                op(OpCode.GET_CHILDREN, "-large", new Size(2_000, "children"), OperationFeatures::list),
                op(OpCode.GET_CHILDREN, "-changing", CHILDREN, f -> {
                    String path = f.children(f.size).getLast();
                    List<Request> requests = List.of(
                            new Request.Delete(path, -1),
                            Fixture.create(path, SMALL, CreateMode.PERSISTENT),
                            read(OpCode.GET_CHILDREN, f.root));
                    return once(() -> {
                        var reply = (Response.Names) f.session.call(requests).getLast();
                        check(reply.names().size() == f.size, reply);
                    });
                }),
                op(OpCode.GET_CHILDREN2, "", CHILDREN, f -> {
                    f.children(f.size);
                    Request request = read(OpCode.GET_CHILDREN2, f.root);
                    return f.repeat(
                            request, Response.NamesAndStat.class, r -> r.names().size() == f.size);
                }),
                op(OpCode.GET_ALL_CHILDREN_NUMBER, "", CHILDREN, f -> {
                    f.children(f.size);
                    var request = new Request.PathOnly(OpCode.GET_ALL_CHILDREN_NUMBER, f.root);
                    return f.repeat(request, Response.Count.class, reply -> reply.count() == f.size);
                }),
                op(OpCode.GET_EPHEMERALS, "", EPHEMERALS, f -> {
                    f.children(f.session, f.size, CreateMode.EPHEMERAL);
                    var request = new Request.PathOnly(OpCode.GET_EPHEMERALS, f.root);
                    return f.repeat(
                            request, Response.Names.class, r -> r.names().size() == f.size);
                }),
                op(
                        OpCode.GET_ACL,
                        "",
                        ENTRIES,
                        f -> f.repeat(
                                new Request.PathOnly(OpCode.GET_ACL, protect(f)),
                                Response.AclAndStat.class,
                                reply -> reply.acl().size() == f.size)),
                op(OpCode.SYNC, "", SESSIONS, OperationFeatures::sync));
    }

    private static Stream<Feature> writes() {
        return Stream.of(
                op(OpCode.SET_DATA, "", BYTES, f -> set(f, f.inFlight)),
                op(OpCode.SET_DATA, "-alone", BYTES, f -> set(f, 1)),
                op(OpCode.SET_DATA, "-large", MANY_BYTES, f -> set(f, 1)),
                op(OpCode.SET_DATA, "-conflict", BYTES, f -> {
                    var request = new Request.SetData(f.znode(0), data(f.size), 1);
                    List<Request> batch = Collections.nCopies(f.inFlight, request);
                    return () -> f.session.call(batch, ErrorCode.BAD_VERSION).size();
                }),
                op(OpCode.SET_ACL, "", ENTRIES, f -> {
                    String path = protect(f);
                    List<Request> batch = times(BATCH, i -> new Request.SetAcl(path, List.copyOf(acl(f, i)), -1));
                    return f.send(
                            batch,
                            Response.StatOnly.class,
                            reply -> reply.stat().aversion() > 1);
                }),
                create(OpCode.CREATE, "", CreateMode.PERSISTENT),
                create(OpCode.CREATE, "-ephemeral", CreateMode.EPHEMERAL),
                create(OpCode.CREATE, "-sequential", CreateMode.PERSISTENT_SEQUENTIAL),
                create(OpCode.CREATE2, "", CreateMode.PERSISTENT),
                create(OpCode.CREATE_CONTAINER, "", CreateMode.CONTAINER),
                create(OpCode.CREATE_TTL, "", CreateMode.PERSISTENT_WITH_TTL),
                op(
                        OpCode.CREATE,
                        "-large",
                        MANY_BYTES,
                        f -> creating(
                                f, times(4, i -> Fixture.create(f.root + "/new-" + i, f.size, CreateMode.PERSISTENT)))),
                op(
                        OpCode.CREATE,
                        "-acl",
                        ENTRIES,
                        f -> creating(
                                f,
                                times(
                                        BATCH,
                                        i -> new Request.Create(
                                                OpCode.CREATE,
                                                f.root + "/new-" + i,
                                                data(SMALL),
                                                List.copyOf(acl(f, i)),
                                                0,
                                                0)))),
                op(OpCode.DELETE, "", SIBLINGS, f -> {
                    f.children(f.size);
                    List<String> paths = Znodes.below(f.root, BATCH);
                    List<Request> deletes = each(paths, path -> new Request.Delete(path, -1));
                    return () -> {
                        f.unmeasured(
                                () -> f.session.call(new Request.Multi(OpCode.MULTI, each(paths, Znodes::create))));
                        return f.session.call(deletes).size();
                    };
                }));
    }

    private static Stream<Feature> multis() {
        Function<String, Request> set = path -> new Request.SetData(path, data(SMALL), -1);
        return Stream.of(
                op(OpCode.MULTI, "", OPERATIONS, f -> multi(f, OpCode.MULTI, each(f.children(f.size), set))),
                op(
                        OpCode.MULTI,
                        "-large",
                        new Size(100, "operations"),
                        f -> multi(f, OpCode.MULTI, each(f.children(f.size), set))),
                op(OpCode.MULTI, "-create-delete", OPERATIONS, f -> {
                    List<String> paths = Znodes.below(f.root, f.size / 2);
                    Stream<Request> deletes = paths.stream().map(path -> new Request.Delete(path, -1));
                    return multi(
                            f,
                            OpCode.MULTI,
                            Stream.concat(paths.stream().map(Znodes::create), deletes)
                                    .toList());
                }),
                op(
                        OpCode.CHECK,
                        "",
                        OPERATIONS,
                        f -> multi(f, OpCode.MULTI, each(f.children(f.size), path -> new Request.Check(path, 0)))),
                op(
                        OpCode.MULTI_READ,
                        "",
                        OPERATIONS,
                        f -> multi(
                                f, OpCode.MULTI_READ, each(f.children(f.size), path -> read(OpCode.GET_DATA, path)))));
    }

    static List<Request> each(List<String> paths, Function<String, Request> request) {
        return paths.stream().map(request).toList();
    }

    private static Request read(OpCode op, String path) {
        return new Request.Watchable(op, path, false);
    }

    private static Operation get(Fixture f, int inFlight) throws IOException {
        byte[] data = data(f.size);
        List<Request> batch = Collections.nCopies(inFlight, read(OpCode.GET_DATA, f.znode(f.size)));
        return f.send(batch, Response.Data.class, reply -> Arrays.equals(reply.data(), data));
    }

    private static Operation set(Fixture f, int inFlight) throws IOException {
        List<Request> batch = Collections.nCopies(inFlight, new Request.SetData(f.znode(0), data(f.size), -1));
        return f.send(batch, Response.StatOnly.class, reply -> reply.stat().dataLength() == f.size);
    }

    private static Operation list(Fixture f) throws IOException {
        f.children(f.size);
        return f.repeat(
                read(OpCode.GET_CHILDREN, f.root),
                Response.Names.class,
                r -> r.names().size() == f.size);
    }

    private static Operation sync(Fixture f) throws IOException {
        f.others(f.size);
        return f.repeat(new Request.PathOnly(OpCode.SYNC, f.root), Response.Path.class, r -> f.root.equals(r.path()));
    }

    private static Operation multi(Fixture f, OpCode op, List<Request> parts) {
        return f.repeat(
                new Request.Multi(op, parts),
                Response.Multi.class,
                r -> r.results().size() == parts.size());
    }

    private static Feature create(OpCode op, String variant, CreateMode mode) {
        long ttlMillis = op == OpCode.CREATE_TTL ? Duration.ofHours(1).toMillis() : 0;
        return op(op, variant, SIBLINGS, f -> {
            f.children(f.size);
            return creating(
                    f,
                    times(
                            BATCH,
                            i -> new Request.Create(
                                    op,
                                    f.root + "/new-" + i,
                                    data(SMALL),
                                    List.copyOf(Acl.OPEN),
                                    mode.flags(),
                                    ttlMillis)));
        });
    }

    /// The deletes fail if a reply has named the wrong path.
    private static Operation creating(Fixture f, List<Request> creates) {
        return () -> {
            List<String> paths =
                    f.session.call(creates).stream().map(Fixture::pathOf).toList();
            f.unmeasured(() -> f.session.call(Znodes.deleteAll(paths).toList()));
            return paths.size();
        };
    }

    /// An ACL that differs for each `number`. Only its last entry matches the fixture's session.
    private static List<Acl> acl(Fixture f, int number) {
        return times(
                f.size,
                i -> new Acl(
                        Acl.ALL,
                        i < f.size - 1
                                ? new Identity("digest", "user-" + number + "-" + i + ":hash")
                                : new Identity("ip", "127.0.0.1")));
    }

    private static String protect(Fixture f) throws IOException {
        String path = f.znode(SMALL);
        f.session.call(new Request.SetAcl(path, List.copyOf(acl(f, 0)), -1));
        return path;
    }

    /// Adds a member that the ensemble has already. The servers commit and store a new configuration all the same.
    private static Operation reconfig(Fixture f) throws IOException {
        f.others(f.size);
        f.session.logIn(Setup.USER, Setup.PASSWORD);
        String id = FourLetterWord.ask(f.target.port("clientPort"), "conf").replaceAll("(?s).*serverId=(\\d+).*", "$1");
        String member = text(f.session.call(read(OpCode.GET_DATA, "/zookeeper/config")))
                .lines()
                .filter(line -> line.startsWith("server." + id + "="))
                .map(line -> line.replaceAll(";.*", "") + ";" + f.target.connectString())
                .findFirst()
                .orElseThrow();
        var request = new Request.Reconfig(member, null, null, -1);
        return f.send(
                List.of(request), Response.Data.class, reply -> text(reply).contains(member));
    }

    private static String text(Response response) {
        return new String(requireNonNull(((Response.Data) response).data()), UTF_8);
    }
}
