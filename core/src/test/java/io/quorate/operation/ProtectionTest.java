package io.quorate.operation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.model.users.Policy;
import io.quorate.model.users.PolicyText;
import io.quorate.model.users.ProtectedSubtree;
import io.quorate.model.users.ProtectedSubtree.Grant;
import io.quorate.model.users.SessionPasswords;
import io.quorate.model.users.User;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Quota;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tries each opcode in a protected subtree and above it. A new opcode does not compile until it is in the table.
final class ProtectionTest {
    private static final Identity OWNER = new Identity(User.SCHEME, "pay:0a");
    private static final Identity OTHER = new Identity(User.SCHEME, "kafka:0a");
    private static final Identity READER = new Identity(User.SCHEME, "audit:0a");
    private static final Identity FORMER = new Identity(User.SCHEME, "pay:0b");
    private static final Identity STRANGER = new Identity("digest", "pay:invented");
    private static final Stat ANY = new Stat(-1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1);
    private static final List<String> PATHS = List.of(
            "/teams/pay",
            "/teams/pay/secret",
            "/teams/pay/secret/new",
            "/teams/pay/",
            "/teams/pay/zookeeper_children",
            "/teams/pay//secret",
            "/teams//pay/secret",
            "//teams/pay/secret",
            "teams/pay/secret",
            "/teams/x/../pay/secret",
            "/teams",
            "/",
            "",
            "/zookeeper/quota/teams/pay");

    private static Policy policy(boolean isEnforced) {
        List<User> users = Stream.of("pay", "kafka", "audit")
                .map(name -> new User(
                        name, false, List.of(), List.of(new User.Link("0a", new Identity("sasl", name + " x")))))
                .toList();
        return new Policy(
                new SessionPasswords("5ec2e7", List.of()),
                users,
                List.of(
                        new ProtectedSubtree(
                                "/teams/pay",
                                "pay",
                                isEnforced,
                                List.of(new Grant("pay", "/teams/pay", true), new Grant("audit", "/teams/pay", false))),
                        new ProtectedSubtree(
                                "/kafka",
                                "kafka",
                                true,
                                List.of(new Grant("kafka", "/kafka", true), new Grant("audit", "/kafka/a/b", false)))));
    }

    private static InMemoryServer server(Policy policy, boolean hasSecret) {
        var server = new InMemoryServer().as(Identity.SUPER);
        server.settings = new WriteSettings(true, false, true);
        server.execute(new Request.Create(OpCode.CREATE, Policy.PATH, null, List.copyOf(Policy.ACL), 0, 0))
                .execute(new Request.SetData(Policy.PATH, PolicyText.encode(policy), 0))
                .create("/teams")
                .create("/teams/pay")
                .create("/kafka");
        // Both trees get the same zxid.
        return hasSecret
                ? server.create("/teams/pay/secret")
                : server.execute(new Request.SetData("/teams/pay", null, -1));
    }

    private static List<Request> requests(OpCode op, String path) {
        List<String> paths = List.of(path);
        return switch (op) {
            case CREATE, CREATE2, CREATE_IF_NOT_EXISTS -> List.of(create(op, path, 0, 0), create(op, path, 3, 0));
            case CREATE_CONTAINER -> List.of(create(op, path, 4, 0));
            case CREATE_TTL -> List.of(create(op, path, 5, 1000));
            case DELETE -> List.of(new Request.Delete(path, -1));
            case TRY_REMOVE -> List.of(new Request.TryRemove(path, -1));
            case REMOVE_RECURSIVE ->
                List.of(new Request.RemoveRecursive(path, 2), new Request.RemoveRecursive(path, 100));
            case SET_DATA -> List.of(new Request.SetData(path, null, -1));
            case SET_ACL -> List.of(new Request.SetAcl(path, List.copyOf(Acl.READ_ONLY), -1));
            case CHECK -> List.of(new Request.Multi(OpCode.MULTI, List.of(new Request.Check(path, -1))));
            case MULTI ->
                Stream.of(
                                OpCode.CREATE,
                                OpCode.DELETE,
                                OpCode.SET_DATA,
                                OpCode.REMOVE_RECURSIVE,
                                OpCode.TRY_REMOVE,
                                OpCode.CHECK_STAT,
                                OpCode.CHECK_NOT_EXISTS)
                        .<Request>map(member -> new Request.Multi(
                                op, List.of(requests(member, path).getFirst())))
                        .toList();
            case EXISTS, GET_DATA, GET_CHILDREN, GET_CHILDREN2 ->
                List.of(new Request.Watchable(op, path, false), new Request.Watchable(op, path, true));
            case GET_ACL, SYNC, GET_EPHEMERALS, GET_ALL_CHILDREN_NUMBER -> List.of(new Request.PathOnly(op, path));
            case MULTI_READ ->
                List.of(new Request.Multi(
                        op,
                        List.of(
                                new Request.Watchable(OpCode.GET_DATA, path, false),
                                new Request.Watchable(OpCode.GET_CHILDREN, path, false))));
            case ADD_WATCH, CHECK_WATCHES, REMOVE_WATCHES -> List.of(new Request.WatchSelection(op, path, 1));
            case SET_WATCHES, SET_WATCHES2 ->
                List.of(new Request.SetWatches(op, 0, paths, paths, paths, List.of(), List.of()));
            case FILTERED_LIST -> List.of(new Request.FilteredList(op, path, false, 1, false, false));
            case LIST_WITH_STATS_AND_DATA -> List.of(new Request.FilteredList(op, path, false, 0, true, true));
            case LIST_RECURSIVE -> List.of(new Request.ListRecursive(path, 100));
            case CHECK_NOT_EXISTS -> List.of(new Request.CheckNotExists(path, -1));
            case CHECK_STAT -> List.of(new Request.CheckStat(path, -1, ANY));
            // These name no znode, or no client can send them.
            case ERROR, PING, RECONFIG, DELETE_CONTAINER, AUTH, SASL, WHO_AM_I, CREATE_SESSION, CLOSE_SESSION ->
                List.of();
        };
    }

    private static Request create(OpCode op, String path, int flags, long ttl) {
        return new Request.Create(op, path, null, List.copyOf(Acl.OPEN), flags, ttl);
    }

    private static OperationResult run(InMemoryServer server, Identity client, Request request) {
        server.as(InMemoryServer.LOCALHOST, client);
        return request.op().kind() == OpCode.Kind.WRITE ? server.write(request) : server.read(request);
    }

    private static List<String> contentOf(InMemoryServer server) {
        List<String> znodes = new ArrayList<>();
        server.tree.seal().znodes().forEachRemaining(znode -> {
            if (ProtectedSubtree.isWithin(znode.path(), "/teams/pay")) {
                znodes.add(znode.path() + znode.stat());
            }
        });
        return znodes;
    }

    @ParameterizedTest
    @EnumSource
    void withoutAGrantNoReplyDependsOnTheSubtreeAndWithoutOneToWriteNothingChangesIt(OpCode op) {
        for (String path : PATHS) {
            for (Request request : requests(op, path)) {
                for (Identity client : List.of(STRANGER, FORMER, OTHER, READER)) {
                    InMemoryServer server = server(policy(true), true);
                    List<String> before = contentOf(server);
                    OperationResult result = run(server, client, request);

                    assertThat(contentOf(server))
                            .as("%s by %s", request, client)
                            .isEqualTo(before);
                    if (!client.equals(READER)) {
                        assertThat(result)
                                .as("%s by %s", request, client)
                                .usingRecursiveComparison()
                                .isEqualTo(run(server(policy(true), false), client, request));
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aGrantOrAnObservedSubtreeRefusesNothing(OpCode op) {
        for (Request request : requests(op, "/teams/pay/secret")) {
            OperationResult free = run(server(policy(true), true), Identity.SUPER, request);

            assertThat(run(server(policy(true), true), OWNER, request))
                    .usingRecursiveComparison()
                    .isEqualTo(free);
            assertThat(run(server(policy(false), true), STRANGER, request))
                    .usingRecursiveComparison()
                    .isEqualTo(free);
            if (op.kind() != OpCode.Kind.WRITE) {
                assertThat(run(server(policy(true), true), READER, request))
                        .usingRecursiveComparison()
                        .isEqualTo(free);
            }
        }
    }

    private static ErrorCode read(InMemoryServer server, Identity client, OpCode op, String path) {
        return run(server, client, new Request.Watchable(op, path, false)).error();
    }

    @Test
    void aGrantForAPartShowsOnlyThatItsAncestorsExist() {
        InMemoryServer server = server(policy(true), true)
                .create("/kafka/a")
                .create("/kafka/a/b")
                .create("/kafka/a/bc");

        assertThat(read(server, READER, OpCode.GET_DATA, "/kafka/a/b")).isEqualTo(ErrorCode.OK);
        assertThat(read(server, READER, OpCode.EXISTS, "/kafka")).isEqualTo(ErrorCode.OK);
        assertThat(read(server, READER, OpCode.GET_CHILDREN, "/kafka/a")).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(read(server, READER, OpCode.EXISTS, "/kafka/a/bc")).isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void aSequentialNameDoesNotLeaveTheGrant() {
        Policy policy = policy(true)
                .with(new ProtectedSubtree("/kafka", "kafka", true, List.of(new Grant("audit", "/kafka/inbox", true))));
        InMemoryServer server = server(policy, true).create("/kafka/inbox").as(READER);

        server.assertWrite(create(OpCode.CREATE, "/kafka/inbox", 2, 0), ErrorCode.NO_AUTH);
        server.assertWrite(create(OpCode.CREATE, "/kafka/inbox/", 2, 0), ErrorCode.OK);
    }

    @Test
    void aUserMatchesItsNameInAclsOnlyWhereItHasAGrant() {
        var former = new Acl(Acl.ALL, new Identity("digest", "pay:former"));
        InMemoryServer server =
                server(policy(true), true).create("/teams/pay/own", former).create("/teams/payroll", former);

        assertThat(read(server, OWNER, OpCode.GET_DATA, "/teams/pay/own")).isEqualTo(ErrorCode.OK);
        assertThat(read(server, READER, OpCode.GET_DATA, "/teams/pay/own")).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(read(server, OWNER, OpCode.GET_DATA, "/teams/payroll")).isEqualTo(ErrorCode.NO_AUTH);
    }

    private static InMemoryServer limited(String limits) {
        return server(policy(true), true)
                .create("/zookeeper/quota/kafka")
                .execute(new Request.Create(
                        OpCode.CREATE, Quota.limitsPath("/kafka"), limits.getBytes(UTF_8), List.copyOf(Acl.OPEN), 0, 0))
                .execute(new Request.Create(
                        OpCode.CREATE,
                        Quota.usagePath("/kafka"),
                        "count=0,bytes=0".getBytes(UTF_8),
                        List.copyOf(Acl.OPEN),
                        0,
                        0));
    }

    @Test
    void aFullTeamCanCreateTheZnodesOfAnElection() {
        InMemoryServer full = limited("countHardLimit=20").as(OTHER);
        IntStream.range(1, 20).forEach(i -> full.create("/kafka/" + i));
        full.assertWrite(create(OpCode.CREATE, "/kafka/more", 0, 0), ErrorCode.BAD_ARGUMENTS);
        full.execute(create(OpCode.CREATE_CONTAINER, "/kafka/election", 4, 0)).createEphemeral("/kafka/election/a");

        InMemoryServer grown = limited("byteHardLimit=100").as(OTHER);
        grown.execute(new Request.SetData("/kafka", new byte[105], -1));
        grown.assertWrite(new Request.SetData("/kafka", new byte[106], -1), ErrorCode.BAD_ARGUMENTS);
        grown.execute(new Request.Create(OpCode.CREATE, "/kafka/leader", new byte[5], List.copyOf(Acl.OPEN), 1, 0));
    }

    @Test
    void aTeamCanChangeNeitherThePolicyNorItsQuotaAndFailsAtItWithAnErrorThatEveryClientKnows() {
        InMemoryServer server = limited("countHardLimit=2");
        server.assertWrite(new Request.SetAcl(Policy.PATH, List.copyOf(Acl.OPEN), -1), ErrorCode.NO_AUTH);
        server.assertWrite(
                new Request.SetData(Policy.PATH, "secret 1\nwrite\n".getBytes(UTF_8), -1), ErrorCode.BAD_ARGUMENTS);
        server.as(OTHER);
        assertThat(server.results(create(OpCode.CREATE, "/kafka/one", 0, 0), create(OpCode.CREATE, "/kafka/two", 0, 0)))
                .extracting(Response.Result::error)
                .contains(ErrorCode.BAD_ARGUMENTS);
        server.create("/kafka/one");

        server.assertWrite(create(OpCode.CREATE, "/kafka/two", 0, 0), ErrorCode.BAD_ARGUMENTS);
        server.createEphemeral("/kafka/controller");
        server.assertWrite(create(OpCode.CREATE, "/kafka/more", 1, 0), ErrorCode.BAD_ARGUMENTS);
        for (String path : List.of(Policy.PATH, Quota.limitsPath("/kafka"), "/kafka")) {
            server.assertWrite(new Request.Delete(path, -1), ErrorCode.NO_AUTH);
        }
        server.assertRead(new Request.Watchable(OpCode.GET_DATA, Policy.PATH, false), ErrorCode.NO_AUTH);
    }

    @Test
    void aPolicyThatAClientHasPlantedUnderZooKeeperDoesNotCount() {
        byte[] data = PolicyText.encode(policy(true));
        var header = new TxnHeader(SessionId.NONE, 0, new Zxid(1), 0);
        Tree created = Tree.initial()
                .apply(header, new Txn.Create(OpCode.CREATE, Policy.PATH, data, Policy.ACL, false, 9, 0))
                .tree();
        Tree changed = Tree.initial()
                .apply(header, new Txn.Create(OpCode.CREATE, Policy.PATH, data, Acl.OPEN, false, 9, 0))
                .tree()
                .apply(header, new Txn.SetData(OpCode.SET_DATA, Policy.PATH, data, 1))
                .tree()
                .apply(header, new Txn.SetAcl(Policy.PATH, Policy.ACL, 1))
                .tree();

        assertThat(List.of(created, changed)).noneMatch(tree -> tree.policy().isOn());
    }

    @Test
    void eachOfManyRootsIsFoundAndNoOtherPath() {
        List<ProtectedSubtree> subtrees = IntStream.range(0, 1000)
                .mapToObj(i -> new ProtectedSubtree("/t/a " + 2 * i, "t", true, List.of()))
                .toList();
        Policy policy = PolicyText.decode(
                PolicyText.encode(new Policy(new SessionPasswords("1", List.of()), List.of(), subtrees)));

        for (int i = 0; i < 2000; i++) {
            assertThat(policy.subtreeOf("/t/a " + i + "/x")).isEqualTo(i % 2 == 0 ? subtrees.get(i / 2) : null);
        }
    }
}
