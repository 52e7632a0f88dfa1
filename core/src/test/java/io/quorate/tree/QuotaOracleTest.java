package io.quorate.tree;

import static io.quorate.tree.Trees.restarted;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.ZooKeeperJute;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.server.DataTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the quota usage in our tree and in ZooKeeper's after the same txns. Quotas are created and deleted,
/// nested, and set before or after their subtrees exist. Clients also write to usage znodes.
class QuotaOracleTest {
    private static final SessionId SESSION = new SessionId(0x1234);
    private static final List<String> COUNTED = List.of("/a", "/a/b", "/a/b/c", "/a/d", "/ab", "/e", "/e/f", "/e/f/g");
    private static final List<String> PREFIXES = List.of("/a", "/a/b", "/e", "/e/f/g");

    private final ApacheTree apache = new ApacheTree();
    private Tree ours = Tree.initial();

    private void apply(Txn txn) {
        TxnHeader header = new TxnHeader(SESSION, 0, ours.zxid().next(), 1000);
        apache.apply(new History.Step(header, txn));
        ours = ours.apply(header, txn).tree();
    }

    private void create(String path, byte[] data, boolean ephemeral) {
        String parent = path.substring(0, Math.max(1, path.lastIndexOf('/')));
        Znode above = ours.find(parent);
        if (above != null && !above.isEphemeral() && ours.find(path) == null) {
            int counter = above.storedStat().cversion() + 1;
            apply(new Txn.Create(OpCode.CREATE, path, data, Acl.OPEN, ephemeral, counter, 0));
        }
    }

    private void delete(String path) {
        Znode znode = ours.find(path);
        if (znode != null && znode.childCount() == 0) {
            apply(new Txn.Delete(OpCode.DELETE, path));
        }
    }

    private void setData(String path, byte[] data) {
        Znode znode = ours.find(path);
        if (znode != null) {
            apply(new Txn.SetData(
                    OpCode.SET_DATA, path, data, znode.storedStat().version() + 1));
        }
    }

    private void quota(String prefix) {
        for (int at = prefix.indexOf('/', 1); at > 0; at = prefix.indexOf('/', at + 1)) {
            create("/zookeeper/quota" + prefix.substring(0, at), new byte[0], false);
        }
        create("/zookeeper/quota" + prefix, new byte[0], false);
    }

    private void step(Random random) {
        String path = COUNTED.get(random.nextInt(COUNTED.size()));
        String prefix = PREFIXES.get(random.nextInt(PREFIXES.size()));
        switch (random.nextInt(20)) {
            case 0 -> quota(prefix);
            case 1, 2 -> create(Quota.limitsPath(prefix), "count=5,bytes=9".getBytes(UTF_8), false);
            case 3, 4 -> create(Quota.usagePath(prefix), new byte[0], false);
            case 5 -> delete(Quota.limitsPath(prefix));
            case 6 -> delete(Quota.usagePath(prefix));
            case 7 -> setData(Quota.usagePath(prefix), text(random));
            case 8 -> apply(new Txn.CloseSession(ours.ephemeralsOf(SESSION).keyList()));
            case 9, 10, 11 -> delete(path);
            case 12, 13, 14 -> setData(path, new byte[random.nextInt(20)]);
            default -> create(path, new byte[random.nextInt(20)], random.nextInt(4) == 0);
        }
    }

    private static byte[] text(Random random) {
        return List.of("count=100,bytes=7", "", "bytes=3,x=9", "count=1,bytes=2=;z=4;byteHardLimit=-1")
                .get(random.nextInt(4))
                .getBytes(UTF_8);
    }

    private void assertSame(DataTree theirs) {
        for (String path : History.paths(ours)) {
            assertThat(Objects.requireNonNull(ours.find(path)).data())
                    .as(path)
                    .isEqualTo(Objects.requireNonNull(theirs.getNode(path)).getData());
        }
        assertThat(ours.digest().treeDigest()).isEqualTo(theirs.getTreeDigest());
        for (String path : COUNTED) {
            assertThat(Quota.longestPrefix(ours.quotas(), path)).as(path).isEqualTo(theirs.getMaxPrefixWithQuota(path));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void usageMatchesZooKeeperAfterEveryTxnAndRestart(long seed) throws IOException {
        Random random = new Random(seed);
        for (int i = 0; i < 1500; i++) {
            step(random);
            assertSame(apache.tree());
            if (i % 50 == 0) {
                DataTree restarted = ZooKeeperJute.restarted(apache.tree());
                Tree before = ours;
                ours = restarted(ours);
                assertSame(restarted);
                ours = before;
            }
        }
    }

    @Test
    void quotaTextMatchesZooKeeper() {
        List<String> texts = new ArrayList<>(List.of("", "count=1", "bytes=,count=2", "x=1,,;y=2", "count==", "a=1=2"));
        texts.addAll(List.of("count", ";count=1", "count=x", "=5", "count=9223372036854775808", "b=2;a=1;count=-7"));
        for (String text : texts) {
            byte[] data = text.getBytes(UTF_8);
            assertThat(Objects.requireNonNull(QuotaText.parse(data)).toBytes())
                    .as(text)
                    .isEqualTo(new StatsTrack(data).getStatsBytes());
            assertThat(QuotaText.isValid(data)).as(text).isEqualTo(StatsTrack.isValidStatsData(data));
        }
        assertThat(QuotaText.parse(null)).isNull();
        assertThat(QuotaText.isValid(null)).isFalse();
    }

    /// The leader rejects a malformed usage, but a tree that already has one must tolerate it.
    @Test
    void aMalformedUsageIsRecountedOnRestart() {
        quota("/a");
        create(Quota.limitsPath("/a"), "count=5".getBytes(UTF_8), false);
        create(Quota.usagePath("/a"), new byte[0], false);
        setData(Quota.usagePath("/a"), new byte[] {'?'});
        create("/a", new byte[3], false);
        assertSame(apache.tree());
        assertThat(Objects.requireNonNull(restarted(ours).quotaOf("/a/x")).usage())
                .isEqualTo(QuotaText.usage(1, 3));
    }

    /// A limits znode without a prefix has no effect.
    @Test
    void theRootHasNoQuota() {
        for (String name : List.of("zookeeper_limits", "zookeeper_stats")) {
            ours = Trees.with(ours, "/zookeeper/quota/" + name, new byte[0]);
        }
        assertThat(ours.quotaOf("/a")).isNull();
        assertThat(ours.quotaOf("/")).isNull();
        assertThat(restarted(ours).quotas().isEmpty()).isTrue();
    }
}
