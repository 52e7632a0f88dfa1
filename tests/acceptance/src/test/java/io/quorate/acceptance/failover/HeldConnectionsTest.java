package io.quorate.acceptance.failover;

import static io.quorate.acceptance.harness.Fault.PARTITION;
import static io.quorate.acceptance.harness.Fault.STOP;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.HangingDisk;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.secure.Jaas;
import io.quorate.acceptance.secure.TlsFiles;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Connections survive a change of leader together with the features that they use.
final class HeldConnectionsTest extends OnTestbed {
    /// These need no process. Each follows a handover on request.
    private static final List<Fault> CHANGES = List.of(STOP, PARTITION);

    private final Loads loads = new Loads(testbed);

    private void survive(Ensemble ensemble) throws Exception {
        loads.survive(CHANGES, ensemble, ensemble.member(3));
        loads.finish();
    }

    /// Each writer's ACL admits only one of the session's identities.
    @Test
    void aConnectionKeepsItsTlsSaslAndDigestIdentities() throws Exception {
        TlsFiles tls = TlsFiles.in(testbed.directory());
        Path logins = Files.writeString(testbed.directory().resolve("jaas.conf"), Jaas.USERS);
        Ensemble ensemble = testbed.proxiedEnsemble(3, Load.settings(tls.settings(Jaas.PROVIDER)));
        int securePort = Ports.reserve();
        for (Member member : ensemble.members()) {
            Jaas.use(logins, member);
            member.configure("secureClientPort=" + (member.id() == 1 ? securePort : Ports.reserve()));
        }
        ensemble.start();

        AutoCloseable _ = testbed.closing(Jaas.useForClients(logins));
        ZKClientConfig config = Jaas.login("Alice", tls.client("alice"));
        StockClient alice =
                testbed.closing(StockClient.connect("127.0.0.1:" + securePort, Load.SESSION_MILLIS, config));
        alice.awaitEvent(KeeperState.SaslAuthenticated);
        alice.zk().addAuthInfo("digest", "alice:secret".getBytes(UTF_8));
        for (Id id : List.of(
                new Id("x509", "CN=alice"),
                new Id("sasl", "alice"),
                new Id("digest", DigestAuthenticationProvider.generateDigest("alice:secret")))) {
            // The client searches the list for null, which an immutable list rejects.
            List<ACL> acl = new ArrayList<>(List.of(new ACL(Perms.ALL, id)));
            loads.add(new WriterLoad(alice, alice, id.getScheme(), acl, Integer.BYTES));
        }
        survive(ensemble);
    }

    @Test
    @Tag("long")
    void largeValuesInFlightAreWrittenOnce() throws Exception {
        // On a busy machine, these values make the servers patient, so that they wait for syncLimit.
        Ensemble ensemble = testbed.proxiedEnsemble(3, Load.settings(Map.of("syncLimit", "20")))
                .start();
        loads.addWriters(ensemble.members().subList(0, 2), 500_000);
        survive(ensemble);
    }

    @Test
    void localAndUpgradedSessionsContinueAlsoAtAnObserver() throws Exception {
        var plan = new Ensemble.Plan(Collections.nCopies(4, QUORATE), 4, Set.of(4));
        var settings = Map.of("localSessionsEnabled", "true", "localSessionsUpgradingEnabled", "true");
        Ensemble ensemble =
                testbed.proxiedEnsemble(plan, Load.settings(settings)).start();
        loads.addWriters(ensemble.member(1), ensemble.member(4));
        StockClient upgraded = loads.connect(ensemble.member(4));
        upgraded.create("/upgraded", CreateMode.EPHEMERAL);
        loads.add(new WriterLoad(upgraded, upgraded, "global", WriterLoad.OPEN, Integer.BYTES));

        survive(ensemble);

        assertThat(ensemble.member(1).metric("zk_global_sessions")).isOne();
        upgraded.assertOwns("/upgraded");
    }

    @Test
    @Tag("long")
    void clientsSurviveAReconfigurationThatRemovesTheLeader() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Load.settings(Map.of("reconfigEnabled", "true", "skipACL", "yes")))
                .start();
        Member removed = ensemble.member(3);
        Ensemble.handOverTo(removed);
        loads.addWriters(ensemble.member(1), ensemble.member(2)).awaitProgress();
        StockClient operator = loads.connect(ensemble.member(1));

        byte[] config = operator.admin().reconfigure(null, "3", null, -1, new Stat());

        assertThat(new String(config, UTF_8)).contains("server.1=", "server.2=").doesNotContain("server.3=");
        Member _ = Ensemble.leaderAmong(ensemble.allExcept(removed));
        loads.finish();
        WriterLoad.assertUndisturbed(operator);
    }

    @Test
    void aLeaderWhoseDiskHangsHandsOverBeforeItsQueueIsFull() throws Exception {
        handOverAfter(
                testbed.ensemble(3, Load.settings(Map.of())), HangingDisk::hang, "its disk does not complete writes");
    }

    /// The delay is so long that on a busy machine, too, the followers are far quicker and the writes fill the queue.
    @Test
    @Tag("long")
    void aLeaderWhoseDiskStaysSlowHandsOverWhenItsQueueIsFull() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Load.settings(Map.of("leaderTimeoutMillis", "20000")));
        handOverAfter(ensemble, disk -> disk.slowDown(2000), "its disk is far slower");
    }

    private void handOverAfter(Ensemble ensemble, ThrowingConsumer<HangingDisk> fault, String reason) throws Exception {
        Member leader = ensemble.member(3);
        HangingDisk disk = testbed.closing(new HangingDisk(leader));
        ensemble.start();
        loads.addWriters(ensemble.member(1), ensemble.member(2));
        Ensemble.handOverTo(leader);
        loads.awaitProgress();

        StockClient writer = testbed.closing(StockClient.connect(ensemble.member(1)));
        writer.create("/large");

        fault.accept(disk);
        Eventually.passes("the leader hands over, and logs the reason", () -> {
            writer.zk().setData("/large", new byte[1_000_000], -1);
            assertThat(leader.logAfter(0)).containsPattern("hands over the leadership to \\d: " + reason);
        });

        Member _ = Ensemble.leaderAmong(ensemble.allExcept(leader));
        loads.awaitProgress();
        disk.resume();
        ensemble.awaitServing();
        loads.finish();
    }
}
