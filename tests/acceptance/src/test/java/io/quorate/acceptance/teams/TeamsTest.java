package io.quorate.acceptance.teams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.AuthPacket;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// What an operator does with teams, and what stock clients see of it.
final class TeamsTest extends OnTestbed {

    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(KeeperException.NoAuthException.class);
    }

    @Test
    void aSubtreeInUseIsObservedEnforcedAndGetsANewPassword() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of()).asProcesses().start();
        StockClient stranger = testbed.connect(ensemble.member(2));
        StockClient old = testbed.connect(ensemble.member(3));
        old.zk().addAuthInfo("digest", "pay:first".getBytes(UTF_8));
        old.create("/pay");
        old.create("/pay/keys", "secret".getBytes(UTF_8));
        old.zk().create("/pay/own", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        stranger.create("/pay/lock", CreateMode.EPHEMERAL);
        var admin = Administrator.enable(testbed, ensemble.connectString(), ensemble.member(1));
        Files.writeString(testbed.directory().resolve("first"), "\uFEFFfirst\r\n");

        assertThat(admin.command("team add pay /pay --password-file first")
                        .run()
                        .err())
                .contains("NOT PROTECTED YET");
        assertThat(stranger.zk().getData("/pay/keys", false, null)).asString().isEqualTo("secret");
        assertThat(admin.command("auth enforce /pay --yes").run().err())
                .containsPattern("ip:127.0.0.1 .* read +1 +observed +/pay/keys")
                .contains("--force")
                .doesNotContain("quorate:pay");
        assertThat(admin.run("auth enforce /pay --yes --force")).contains("1 session will expire");

        Eventually.holds("the lock is free", () -> old.zk().exists("/pay/lock", false) == null);
        assertThat(old.events().states()).containsOnly(KeeperState.SyncConnected);
        assertRefused(() -> admin.connect("pay:guessed").zk().getData("/pay/keys", false, null));
        assertThat(admin.run("auth who /pay/keys"))
                .containsPattern("pay +yes +yes +write /pay")
                .containsPattern("anybody. +no +no");

        String second = admin.add("user passwd pay");
        StockClient renewed = admin.connect("pay:" + second);
        renewed.zk().setData("/pay/own", null, -1);
        JsonNode first =
                new ObjectMapper().readTree(admin.run("user list pay --json")).at("/users/0/credentials/0");
        assertThat(first.get("connections").asInt()).isOne();
        old.create("/pay/lock", CreateMode.EPHEMERAL);
        admin.run("user revoke pay --yes " + first.get("id").asString());

        old.awaitEvent(KeeperState.Disconnected);
        assertThat(admin.run("shell get /zookeeper/quorate-clients/rules"))
                .contains(Long.toHexString(old.zk().getSessionId()));
        assertRefused(() -> admin.connect("pay:first").zk().getData("/pay/own", false, null));
        ensemble.leader().kill();
        Eventually.passes("the new password works", () -> renewed.zk().setData("/pay/own", null, -1));
        assertThat(admin.run("auth status")).contains("Users are on: 2 users, 1 subtree");
        for (Member member : ensemble.members()) {
            assertThat(member.logLines()).noneMatch(line -> line.contains(second) || line.contains(admin.password()));
        }
    }

    @Test
    void stockClientsWorkInANewTeamUpToItsLimitAlsoAfterARestore() throws Exception {
        Member server = testbed.standalone(Flavor.QUORATE, Map.of());
        var lost = Administrator.enable(testbed, server.address(), server);
        var admin = new Administrator(
                testbed,
                server.address(),
                Administrator.passwordIn(testbed.quorate("user", "passwd", "admin", "--config", server.config())
                        .succeeded()));
        String password = admin.add("team add app /teams/app --znodes 20 --rate 5000");
        String root = server.address() + "/teams/app";
        Path file = Files.writeString(testbed.directory().resolve("password"), password);

        try (var curator = CuratorFrameworkFactory.builder()
                .connectString(server.address())
                .retryPolicy(new RetryOneTime(100))
                .authorization("digest", ("app:" + password).getBytes(UTF_8))
                .build()) {
            curator.start();
            assertThat(new InterProcessMutex(curator, "/teams/app/locks/a").acquire(1, TimeUnit.MINUTES))
                    .isTrue();
        }
        assertThat(Programs.inSecureC("c_secure", "60", root, "sasl", "app", file.toString())
                        .run()
                        .succeeded())
                .contains("digest app:", "sasl app");
        assertThat(Programs.inPython("kazoo_sasl.py", root, "app", password)
                        .run()
                        .succeeded())
                .contains("app:");
        assertThat(Programs.inPython("kazoo_sasl.py", root, "app", "wrong")
                        .run()
                        .exitCode())
                .isNotZero();
        assertThat(Programs.inPython("kazoo_team.py", root, "app:" + password)
                        .run()
                        .succeeded())
                .contains("BadArgumentsError, and goes on");
        assertThat(lost.run("team list"))
                .containsPattern("app +/teams/app +protected +20 of 20 .* of 5,000 per server");

        admin.run("backup backups --config " + server.config());
        server.stop();
        Testbed.remove(server.versionTwo());
        testbed.quorate("restore", "backups", "--config", server.config()).succeeded();
        server.start();
        var _ = server.awaitServing();
        assertThat(admin.connect("app:" + password).zk().getData("/teams/app/own", false, null))
                .asString()
                .isEqualTo("mine");
        assertRefused(() -> testbed.connect(server).zk().getChildren("/teams/app", false));

        assertThat(admin.command("auth disable").withInput("y").run().succeeded())
                .contains("/teams/app", "expires");
        assertThat(testbed.connect(server).zk().getChildren("/teams/app", false))
                .contains("own");
    }

    @Test
    @Tag("long")
    void aThousandClientsOfOneUserLogInAtOnceAndTheAuditLogNamesIt() throws Exception {
        Member server = testbed.ensemble(1, Map.of("audit.enable", "true", "maxClientCnxns", "0"))
                .asProcesses()
                .start()
                .member(1);
        var admin = Administrator.enable(testbed, server.address(), server);
        Files.writeString(testbed.directory().resolve("chosen"), "chosen");
        admin.run("team add pay /pay --password-file chosen");
        List<RawSession> sessions = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            sessions.add(testbed.closing(new RawSession(server, 40_000)));
        }

        List<Integer> logins = new ArrayList<>();
        for (RawSession session : sessions) {
            logins.add(session.send(
                    ZooDefs.OpCode.auth,
                    out -> new AuthPacket(0, "digest", "pay:chosen".getBytes(UTF_8)).serialize(out, "")));
        }

        for (int i = 0; i < sessions.size(); i++) {
            assertThat(sessions.get(i).replyTo(logins.get(i)).error()).isZero();
            sessions.get(i).createEphemeral("/pay/" + i);
        }
        assertThat(admin.run("team list")).containsPattern("1,001 +0 +1000");
        try (Stream<Path> files = Files.walk(server.directory())) {
            Path audit = files.filter(file -> file.endsWith("zookeeper_audit.log"))
                    .findFirst()
                    .orElseThrow();
            assertThat(audit).content().containsPattern("user=\\S*pay\\s.*znode=/pay/0");
        }
    }

    @Test
    @Tag("long")
    void anEnsembleGetsTlsStepByStep() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of()).start();
        var admin = Administrator.enable(testbed, ensemble.connectString(), ensemble.member(1));
        Path files = testbed.directory().resolve("tls");
        String secure = "secure --dir " + files;

        for (int step = 1; step <= 3; step++) {
            assertThat(admin.run(secure)).startsWith("Step " + step).contains("Server 1", "Server 2", "Server 3");
            ensemble.restartEachWith(Files.readString(files.resolve("hosts/127.0.0.1/conf/step-" + step + ".cfg")));
        }
        admin.connect("app:secret").create("/before");
        String operator = " --client-configuration " + files.resolve("operator/client.properties");

        String last = admin.run(secure + operator);
        assertThat(last).containsPattern("locked out:\\R.*\\Rdigest:app +127.0.0.1 +1\\R\\R");
        Path config = ensemble.member(1).config();
        Files.write(
                config.resolveSibling("zookeeper-env.sh"),
                last.lines().filter(line -> line.contains("export")).limit(1).toList());
        ensemble.restartEachWith(Files.readString(files.resolve("hosts/127.0.0.1/conf/step-4.cfg")));

        assertThat(admin.run(secure + operator)).startsWith("Done");
        assertThat(admin.command("auth status" + operator).run().err()).isEmpty();
        assertThat(admin.command("team add late /late" + operator).run().succeeded())
                .contains("need TLS", "--add-client late");
        testbed.quorate("status", "--can-stop", "1", "--server", ensemble.connectString(), "--config", config)
                .succeeded();
        // No change of the tree opens the port again.
        admin.run("auth disable --yes" + operator);
        assertThatThrownBy(() -> admin.connect("app:secret").create("/after")).isInstanceOf(KeeperException.class);
    }

    @Test
    @Tag("long")
    void theFirstStepToTlsLocksNobodyOutOfAHardenedServer() throws Exception {
        Member server = testbed.standalone(Flavor.QUORATE, Map.of("hardened", "true"));
        var admin = Administrator.enable(testbed, server.address(), server);
        admin.run("secure --dir tls");

        server.stop();
        server.configure(Files.readString(testbed.directory().resolve("tls/hosts/127.0.0.1/conf/step-1.cfg")));
        server.start();
        var _ = server.awaitServing();

        assertThat(admin.connect("app:secret").zk().exists("/", false)).isNotNull();
        assertThat(admin.run("secure --dir tls")).contains("Step 4", "in place of the login");
    }

    @Test
    void theFilesOfAServerThatRequiresALoginAreEnoughAndARootThatIsAContainerStays() throws Exception {
        Member server =
                testbed.standalone(Flavor.QUORATE, Map.of("hardened", "true", "znode.container.checkIntervalMs", "50"));
        var admin = Administrator.enable(testbed, server.address(), server);
        StockClient root = admin.connect("admin:" + admin.password());
        for (String path : List.of("/team", "/other")) {
            root.create(path, CreateMode.CONTAINER);
            root.create(path + "/child");
        }
        admin.add("team add team /team");
        admin.run("auth enforce /team --yes");

        root.zk().delete("/team/child", -1);
        root.zk().delete("/other/child", -1);

        Eventually.holds("the other container is deleted", () -> root.zk().exists("/other", false) == null);
        assertThat(root.zk().exists("/team", false)).isNotNull();
        Command.Outcome undelete =
                testbed.quorate("undelete", "/team/child", "--yes", "--config", server.config(), "--auth", "a:b");
        assertThat(undelete.exitCode()).as(undelete.out()).isOne();
    }

    @Test
    @Tag("long")
    void usersWaitForTheLastZooKeeperAndBarTheWayBack() throws Exception {
        Ensemble ensemble = testbed.ensemble(List.of(Flavor.QUORATE, Flavor.QUORATE, Flavor.APACHE), Map.of())
                .startLedBy(2);
        assertThat(testbed.quorate(
                                "auth",
                                "enable",
                                "--server",
                                ensemble.connectString(),
                                "--config",
                                ensemble.member(1).config())
                        .err())
                .contains("would ignore all grants");

        ensemble.member(3).stop();
        ensemble.member(3).start(Flavor.QUORATE);
        ensemble.awaitServing();
        var admin = Administrator.enable(testbed, ensemble.connectString(), ensemble.member(1));

        assertThat(admin.command("migrate --back --check").run().out()).contains("The ensemble has users", "Not ready");
    }
}
