package io.quorate.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.DigestScheme;
import io.quorate.auth.IpScheme;
import io.quorate.auth.Schemes;
import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.users.Policy;
import io.quorate.model.users.PolicyText;
import io.quorate.model.users.ProtectedSubtree;
import io.quorate.model.users.ProtectedSubtree.Grant;
import io.quorate.model.users.SessionPasswords;
import io.quorate.model.users.User;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Logins and grants in an ensemble. The test stands in for the thread that checks passwords.
final class UsersTest {
    private static final User PAY =
            new User("pay", false, List.of(new User.Password("0a", 0, false, 1, "1", "1", "")), List.of());
    private static final Grant GRANT = new Grant("pay", "/pay", true);
    private static final ProtectedSubtree SUBTREE = new ProtectedSubtree("/pay", "pay", true, List.of(GRANT));
    private static final Policy POLICY =
            new Policy(new SessionPasswords("5ec2e7", List.of()), List.of(PAY), List.of(SUBTREE));

    private final Queue<Runnable> checks = new ArrayDeque<>();
    private LoginOutcome outcome = new LoginOutcome.Proven(PAY.identityOf("0a"));
    private TestEnsemble ensemble = new TestEnsemble(3, 1);
    private TestClient operator = ensemble.client("operator");

    private void start(long seed) {
        ensemble = new TestEnsemble(3, seed);
        var digests = new DigestScheme("SHA1", "super:gG7s8t3oDEtIqF6DM9LlI/R+9Ss=");
        ensemble.auth = new AuthSettings(false, new Schemes(List.of(new IpScheme(), digests)), Set.of(), false, false);
        ensemble.onEffect = (server, effect) -> {
            if (effect instanceof Effect.CheckLogin login) {
                checks.add(() -> server.post(new Event.LoginChecked(login.connection(), outcome, login.isAwaited())));
            } else if (effect instanceof Effect.EvaluateSaslToken sasl) {
                var proven = new SaslOutcome.Proven(new byte[0], PAY.identityOf("0a"), null);
                checks.add(() -> server.post(new Event.SaslEvaluated(sasl.connection(), sasl.xid(), proven)));
            }
        };
        ensemble.startServing();
        operator = connect(1, "super");
        ensemble.create(operator, "/pay", 0);
        ensemble.call(operator, new Request.Create(OpCode.CREATE, Policy.PATH, null, List.copyOf(Policy.ACL), 0, 0));
    }

    private TestClient connect(long server, String user) {
        TestClient client = ensemble.connectingClient(server, SessionId.NONE, 20_000);
        ensemble.await(client::isConnected, 5);
        client.send(new Request.Auth(0, "digest", (user + ":" + user).getBytes(UTF_8)));
        return client;
    }

    private void store(Policy policy) {
        assertThat(ensemble.errorOf(operator, new Request.SetData(Policy.PATH, PolicyText.encode(policy), -1)))
                .isEqualTo(ErrorCode.OK);
        ensemble.run(50);
    }

    private void finishChecks() {
        while (!checks.isEmpty()) {
            checks.remove().run();
        }
        ensemble.run(20);
    }

    @Test
    void requestsWaitBehindALoginAndOpenConnectionsAreCheckedAfterwards() {
        start(1);
        TestClient earlier = connect(2, "pay");
        store(POLICY);
        TestClient later = connect(3, "pay");
        later.create("/pay/a");
        later.exists("/pay/a");
        ensemble.run(50);
        assertThat(later.read()).isEmpty();

        finishChecks();

        assertThat(later.read()).containsExactly("AUTH: OK", "CREATE /pay/a: OK", "EXISTS /pay/a: OK");
        ensemble.create(earlier, "/pay/b", 0);
    }

    @Test
    void aRevocationDisconnectsALockHolderBeforeItsLockIsFreeAndACheckInFlightGivesNothing() {
        start(1);
        store(POLICY);
        TestClient holder = connect(2, "pay");
        finishChecks();
        ensemble.create(holder, "/pay/lock", 1);
        TestClient late = connect(3, "pay");

        store(POLICY.with(PAY.replacing(PAY.passwords().getFirst().revoked())));
        finishChecks();

        assertThat(holder.hasLostConnection()).isTrue();
        assertThat(ensemble.tree(1).find("/pay/lock")).isNotNull();
        assertThat(ensemble.errorOf(late, Requests.exists("/pay", false))).isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void aRevokedPasswordGivesNothingButKeepsTheConnection() {
        start(1);
        TestClient earlier = connect(2, "pay");
        List<Acl> own = List.of(new Acl(Acl.ALL, new Identity(Identity.AUTH, "")));
        ensemble.call(earlier, new Request.Create(OpCode.CREATE, "/own", null, own, 0, 0));
        outcome = new LoginOutcome.Revoked();
        store(POLICY);

        TestClient later = connect(3, "pay");
        later.create("/own/a");
        ensemble.run(50);
        finishChecks();

        assertThat(earlier.hasLostConnection()).isTrue();
        assertThat(later.read()).containsExactly("AUTH: OK", "CREATE /own/a: NO_AUTH");
        assertThat(later.isConnected()).isTrue();
    }

    @Test
    void aRevokedSaslPasswordMatchesNoAcl() {
        start(1);
        store(POLICY);
        List<Acl> own = List.of(new Acl(Acl.ALL, new Identity(Identity.AUTH, "")));
        ensemble.call(connectWithSasl(), new Request.Create(OpCode.CREATE, "/own", null, own, 0, 0));
        ensemble.create(connectWithSasl(), "/own/a", 0);

        store(POLICY.with(PAY.replacing(PAY.passwords().getFirst().revoked())));

        assertThat(ensemble.errorOf(connectWithSasl(), new Request.Delete("/own/a", -1)))
                .isEqualTo(ErrorCode.NO_AUTH);
    }

    private TestClient connectWithSasl() {
        TestClient client = ensemble.connectingClient(2, SessionId.NONE, 20_000);
        ensemble.await(client::isConnected, 5);
        client.send(new Request.Sasl(new byte[0]));
        ensemble.run(20);
        finishChecks();
        return client;
    }

    @Test
    void aClientThatHasMissedEventsIsDisconnectedWhenItGetsAGrant() {
        start(1);
        store(POLICY);
        TestClient waiter = connect(2, "pay");
        TestClient idle = connect(2, "pay");
        TestClient stranger = connect(2, "nobody");
        waiter.watch("/pay/jobs");
        idle.watch("/pay/other");
        stranger.watchAll();
        ensemble.run(20);
        finishChecks();
        Policy without = POLICY.with(SUBTREE.with(List.of()));
        store(without);
        ensemble.create(operator, "/pay/jobs", 0);
        store(without.with(without.userOrNew("reports")));
        assertThat(waiter.isConnected()).isTrue();

        store(POLICY.with(SUBTREE.with(List.of(new Grant("pay", "/pay/jobs", false)))));

        assertThat(waiter.hasLostConnection()).isTrue();
        assertThat(idle.isConnected()).isTrue();
        assertThat(stranger.isConnected()).isTrue();
        store(POLICY.with(SUBTREE.enforcing(false)));
        assertThat(stranger.hasLostConnection()).isTrue();
    }

    @Test
    void aContainerAboveAGrantIsKept() {
        start(1);
        store(POLICY.with(SUBTREE.with(new Grant("pay", "/pay/jobs/report", true))));
        for (String container : List.of("/pay/jobs", "/pay/other")) {
            ensemble.call(
                    operator,
                    new Request.Create(OpCode.CREATE_CONTAINER, container, null, List.copyOf(Acl.OPEN), 4, 0));
            ensemble.create(operator, container + "/a", 0);
            ensemble.call(operator, new Request.Delete(container + "/a", -1));
        }

        ensemble.await(() -> ensemble.tree(1).find("/pay/other") == null, 180);

        assertThat(ensemble.tree(1).find("/pay/jobs")).isNotNull();
    }

    @Test
    void onlyASessionThatIsOlderThanTheUsersKeepsThePasswordThatFollowsFromItsId() {
        start(1);
        TestClient old = connect(2, "a");
        store(POLICY);
        TestClient young = connect(2, "b");

        TestClient resumed = ensemble.connectingClient(3, old.session, 20_000);
        TestClient thief = ensemble.connectingClient(3, young.session, 20_000);
        ensemble.run(100);

        assertThat(resumed.expired).isZero();
        assertThat(thief.expired).isOne();
        assertThat(young.isConnected()).isTrue();
    }

    /// Each write and each event follows the grants at its place in the order of txns.
    @Test
    void grantsChangeWhileLeadersFail() {
        int changes = 0;
        for (long seed = 0; seed < 30; seed++) {
            start(seed);
            store(POLICY);
            long steady = ensemble.leaderId() % 3 + 1;
            operator = connect(steady, "super");
            TestClient writer = connect(steady, "pay");
            TestClient stranger = connect(steady, "nobody");
            stranger.watchAll();
            finishChecks();
            for (int round = 0; round < 20 && writer.isConnected() && operator.isConnected(); round++) {
                Policy next = ensemble.random.nextBoolean() ? POLICY : POLICY.with(SUBTREE.with(List.of()));
                operator.send(new Request.SetData(Policy.PATH, PolicyText.encode(next), -1));
                writer.create("/pay/" + round);
                ensemble.run(ensemble.random.nextInt(4));
                if (ensemble.leader() != null && ensemble.leaderId() != steady && ensemble.random.nextInt(4) == 0) {
                    ensemble.restart(ensemble.leaderId());
                }
                ensemble.run(ensemble.random.nextInt(30));
            }
            ensemble.awaitAllServing();
            ensemble.await(ensemble::haveSameState, 20);

            changes += assertFollowsGrants(ensemble.server(steady), writer.session);
            assertThat(stranger.read()).noneMatch(line -> line.startsWith("event"));
        }
        assertThat(changes).isGreaterThan(100);
    }

    /// Returns the number of the session's writes.
    private static int assertFollowsGrants(TestEnsemble.Server server, SessionId session) {
        int writes = 0;
        Policy policy = Policy.OFF;
        for (LoggedTxn logged : server.disk.log()) {
            if (logged.txn() instanceof Txn.SetData set && set.path().equals(Policy.PATH)) {
                policy = PolicyText.decode(set.data());
            } else if (logged.header().session().equals(session)
                    && logged.header().cxid() > 0) {
                writes++;
                assertThat(logged.txn() instanceof Txn.Create)
                        .isEqualTo(policy.subtrees().contains(SUBTREE));
            }
        }
        return writes;
    }
}
