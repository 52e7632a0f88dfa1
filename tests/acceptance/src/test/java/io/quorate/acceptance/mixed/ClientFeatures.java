package io.quorate.acceptance.mixed;

import static io.quorate.acceptance.harness.KeeperAssertions.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.load.Parallel;
import io.quorate.harness.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.assertj.core.api.ThrowingConsumer;

/// Client features of a healthy ensemble, through each of its servers.
final class ClientFeatures {
    /// The settings that some features need.
    static final Map<String, String> SETTINGS = Map.of(
            "extendedTypesEnabled",
            "true",
            "enforceQuota",
            "true",
            "znode.container.checkIntervalMs",
            "500",
            "admin.enableServer",
            "true");

    static final List<Feature> FEATURES = List.of(
            new Feature("clients read each other's writes", ClientFeatures::exchange),
            new Feature("one-shot watches", ensemble -> eachPair(ensemble, ClientFeatures::watchOnce)),
            new Feature(
                    "persistent and recursive watches",
                    ensemble -> eachPair(ensemble, ClientFeatures::watchPersistently)),
            new Feature("sessions that move to another server", ClientFeatures::move),
            new Feature("ephemeral znodes are deleted with their session", ClientFeatures::endSessions),
            new Feature("sessions of silent clients expire", ClientFeatures::expire),
            new Feature("ACLs", ClientFeatures::enforceAcls),
            new Feature("empty containers are deleted", ClientFeatures::deleteContainers),
            new Feature("znodes with a TTL", ClientFeatures::expireTtls),
            new Feature("quotas are enforced", ClientFeatures::keepQuotas));

    private static final int SHORT_MILLIS = 5_000;

    private ClientFeatures() {}

    /// Two clients, on the same or different servers, and the parent znode for their test.
    private record ClientPair(ZooKeeper writer, ZooKeeper reader, String root, boolean readsAtZooKeeperLeader) {
        /// ZooKeeper's leader may answer a sync before it has applied what a follower has. A multi waits.
        void sync() throws Exception {
            reader.sync(root);
            if (readsAtZooKeeperLeader) {
                var _ = reader.multi(List.of(Op.check(root, -1)));
            }
        }
    }

    /// Through each pair of servers one writes and another reads.
    static void exchange(Ensemble ensemble) throws Exception {
        eachPair(ensemble, ClientFeatures::write);
    }

    private static void eachPair(Ensemble ensemble, ThrowingConsumer<ClientPair> exchange) throws Exception {
        List<StockClient> writers = each(ensemble);
        List<StockClient> readers = each(ensemble);
        Member leader = ensemble.leader();
        StockClient atLeader = readers.get(ensemble.members().indexOf(leader));
        for (StockClient writer : writers) {
            for (StockClient reader : readers) {
                String root = create(writer.zk(), "/pair-", CreateMode.PERSISTENT_SEQUENTIAL);
                var pair = new ClientPair(
                        writer.zk(), reader.zk(), root, reader.equals(atLeader) && leader.mayAnswerSyncEarly());
                pair.sync();
                exchange.accept(pair);
            }
        }
        Parallel.forEach(writers, StockClient::close);
        Parallel.forEach(readers, StockClient::close);
    }

    private static void atEachServer(Ensemble ensemble, ThrowingConsumer<StockClient> check) throws Exception {
        Parallel.forEach(ensemble.members(), member -> {
            try (StockClient client = StockClient.connect(member)) {
                check.accept(client);
            }
        });
    }

    private static List<StockClient> each(Ensemble ensemble) {
        return ensemble.members().stream().map(StockClient::connect).toList();
    }

    static String create(ZooKeeper zk, String path, CreateMode mode) throws Exception {
        return zk.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, mode);
    }

    private static void write(ClientPair pair) throws Exception {
        ZooKeeper zk = pair.writer;
        String root = pair.root;
        assertThat(create(zk, root + "/s-", CreateMode.PERSISTENT_SEQUENTIAL)).endsWith("0000000000");
        assertThat(zk.multi(List.of(
                        Op.setData(root, "1".getBytes(UTF_8), 0),
                        Op.create(root + "/m", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                        Op.check(root, 1))))
                .hasSize(3);
        assertFails(Code.BADVERSION, () -> zk.multi(List.of(Op.setData(root, null, 1), Op.check(root, 7))));
        zk.delete(root + "/s-0000000000", 0);
        assertThat(zk.setACL(root + "/m", Ids.READ_ACL_UNSAFE, 0).getAversion()).isEqualTo(1);
        pair.sync();
        assertThat(pair.reader.getChildren(root, false)).containsExactly("m");
        assertThat(pair.reader.getACL(root + "/m", null)).isEqualTo(Ids.READ_ACL_UNSAFE);
        assertThat(pair.reader.getData(root, false, null)).asString(UTF_8).isEqualTo("1");
    }

    private static void watchOnce(ClientPair pair) throws Exception {
        var events = new StockClient.Events();
        String path = pair.root + "/w";
        assertThat(pair.reader.exists(path, events)).isNull();
        create(pair.writer, path, CreateMode.PERSISTENT);
        awaitEvents(events, "NodeCreated " + path);
        assertThat(pair.reader.getChildren(path, events)).isEmpty();
        assertThat(pair.reader.getData(path, events, null)).isEmpty();
        Stat _ = pair.writer.setData(path, new byte[1], 0);
        create(pair.writer, path + "/c", CreateMode.PERSISTENT);
        awaitEvents(events, "NodeCreated " + path, "NodeDataChanged " + path, "NodeChildrenChanged " + path);
    }

    private static void watchPersistently(ClientPair pair) throws Exception {
        var events = new StockClient.Events();
        String path = pair.root + "/w";
        pair.reader.addWatch(pair.root, events, AddWatchMode.PERSISTENT_RECURSIVE);
        create(pair.writer, path, CreateMode.PERSISTENT);
        Stat _ = pair.writer.setData(path, new byte[1], 0);
        pair.writer.delete(path, 1);
        awaitEvents(events, "NodeCreated " + path, "NodeDataChanged " + path, "NodeDeleted " + path);
    }

    private static void awaitEvents(StockClient.Events events, String... expected) {
        Eventually.passes(
                "the events arrive", () -> assertThat(events.ofZnodes()).containsExactly(expected));
    }

    /// Moves a session to each server in turn, and back to the first.
    private static void move(Ensemble ensemble) throws Exception {
        String path;
        try (StockClient client = StockClient.connect(ensemble.member(1))) {
            ZooKeeper zk = client.zk();
            path = create(zk, "/moves", CreateMode.EPHEMERAL);
            String session = "sid=0x" + Long.toHexString(zk.getSessionId()) + ",";
            int moves = 0;
            for (int i = 1; i <= ensemble.members().size(); i++) {
                Member next = ensemble.members().get(i % ensemble.members().size());
                zk.updateServerList(next.address());
                // An idle client would notice its closed socket only at its next ping.
                zk.exists(path, false, (_, _, _, _) -> {}, null);
                Eventually.holds("the session has moved", () -> next.ask("cons").contains(session));
                Stat _ = zk.setData(path, new byte[0], moves++);
                assertThat(zk.exists(path, false).getEphemeralOwner()).isEqualTo(zk.getSessionId());
            }
        }
        awaitEnd(ensemble, path);
    }

    private static void endSessions(Ensemble ensemble) throws Exception {
        atEachServer(ensemble, client -> {
            String path = client.create("/ends-", CreateMode.EPHEMERAL_SEQUENTIAL);
            client.close();
            awaitEnd(ensemble, path);
        });
    }

    private static void expire(Ensemble ensemble) throws Exception {
        for (Member member : ensemble.members()) {
            try (var silent = new RawSession(member, SHORT_MILLIS)) {
                silent.createEphemeral("/expires-" + member.id());
            }
        }
        for (Member member : ensemble.members()) {
            awaitEnd(ensemble, "/expires-" + member.id());
        }
    }

    private static void awaitEnd(Ensemble ensemble, String path) throws Exception {
        atEachServer(ensemble, client -> awaitEnd(client, path));
    }

    private static void awaitEnd(StockClient client, String path) {
        Eventually.holds(path + " is gone", () -> client.zk().exists(path, false) == null);
    }

    private static void enforceAcls(Ensemble ensemble) throws Exception {
        atEachServer(ensemble, owner -> {
            owner.zk().addAuthInfo("digest", "lena:secret".getBytes(UTF_8));
            var acl = new ArrayList<>(Ids.READ_ACL_UNSAFE);
            acl.addAll(Ids.CREATOR_ALL_ACL);
            String path = owner.zk().create("/guarded-", new byte[0], acl, CreateMode.PERSISTENT_SEQUENTIAL);
            atEachServer(ensemble, other -> {
                other.zk().sync(path);
                assertThat(other.zk().getData(path, false, null)).isEmpty();
                assertFails(Code.NOAUTH, () -> other.zk().setData(path, new byte[0], -1));
                other.zk().addAuthInfo("digest", "lena:secret".getBytes(UTF_8));
                Stat _ = other.zk().setData(path, new byte[0], -1);
            });
        });
    }

    private static void deleteContainers(Ensemble ensemble) throws Exception {
        atEachServer(ensemble, client -> {
            String path = client.create("/container-" + client.zk().getSessionId(), CreateMode.CONTAINER);
            client.zk().delete(client.create(path + "/child"), 0);
            awaitEnd(client, path);
        });
    }

    private static void expireTtls(Ensemble ensemble) throws Exception {
        atEachServer(ensemble, client -> {
            long id = client.zk().getSessionId();
            createWithTtl(client.zk(), "/lasts-" + id, 1_000_000);
            createWithTtl(client.zk(), "/brief-" + id, 300);
            awaitEnd(client, "/brief-" + id);
            assertThat(client.zk().exists("/lasts-" + id, false)).isNotNull();
        });
    }

    static void createWithTtl(ZooKeeper zk, String path, long ttl) throws Exception {
        var stat = new Stat();
        String _ = zk.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, stat, ttl);
        assertThat(stat.getEphemeralOwner()).isZero();
    }

    private static void keepQuotas(Ensemble ensemble) throws Exception {
        try (StockClient leader = StockClient.connect(ensemble.leader())) {
            atEachServer(ensemble, client -> keepQuota(client.zk(), leader.zk()));
        }
    }

    private static void put(ZooKeeper zk, String path, String data) throws Exception {
        String _ = zk.create(path, data.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /// @param leader a client of the leader: ZooKeeper's leader checks its own count, which may lag behind a
    /// follower's reply
    private static void keepQuota(ZooKeeper zk, ZooKeeper leader) throws Exception {
        String top = "/limited-" + zk.getSessionId();
        String quota = "/zookeeper/quota" + top;
        put(zk, top, "1");
        put(zk, quota, "");
        put(zk, quota + "/zookeeper_limits", "count=-1,bytes=-1=;byteHardLimit=10;countHardLimit=3");
        put(zk, quota + "/zookeeper_stats", "count=0,bytes=0");
        put(zk, top + "/a", "22");
        put(zk, top + "/b", "333");
        Eventually.holds(
                "the leader has counted all three",
                () -> new String(leader.getData(quota + "/zookeeper_stats", false, null), UTF_8)
                        .equals("count=3,bytes=6"));
        assertFails(Code.QUOTAEXCEEDED, () -> put(zk, top + "/c", ""));
        assertFails(Code.QUOTAEXCEEDED, () -> zk.setData(top + "/a", new byte[9], 77));
        assertFails(
                Code.QUOTAEXCEEDED,
                () -> zk.multi(List.of(
                        Op.setData(top + "/b", new byte[4], -1),
                        Op.create(top + "/c", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))));
        Stat _ = zk.setData(top + "/a", new byte[6], -1);
        zk.delete(top + "/b", -1);
        assertThat(zk.getData(quota + "/zookeeper_stats", false, null))
                .asString(UTF_8)
                .isEqualTo("count=2,bytes=7");
        assertThat(zk.exists(quota + "/zookeeper_stats", false).getVersion()).isZero();
    }
}
