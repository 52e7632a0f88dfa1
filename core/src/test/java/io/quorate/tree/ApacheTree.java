package io.quorate.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.ZooKeeperJute;
import io.quorate.protocol.txn.DigestAt;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnDigest;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.DataTree.ProcessTxnResult;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.util.SerializeUtils;

/// Wraps ZooKeeper's `DataTree`, to apply our txns to it and compare it with our tree.
final class ApacheTree {
    private final DataTree tree = new DataTree();

    ProcessTxnResult apply(History.Step step) {
        try {
            TxnLogEntry entry = SerializeUtils.deserializeTxn(TxnCodec.encode(step.header(), step.txn(), null));
            return tree.processTxn(entry.getHeader(), entry.getTxn());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    DataTree tree() {
        return tree;
    }

    List<DigestAt> pastDigests() {
        return tree.getDigestLog().stream()
                .map(past -> new DigestAt(
                        new Zxid(past.getZxid()), new TxnDigest(past.getDigestVersion(), past.getDigest())))
                .toList();
    }

    /// Asserts that `ours` has exactly the same znodes, digest and counters.
    void assertSame(Tree ours) {
        List<String> paths = History.paths(ours);
        for (String path : paths) {
            DataNode theirs = tree.getNode(path);
            assertThat(theirs).as(path).isNotNull();
            assertSameZnode(path, Objects.requireNonNull(ours.find(path)), theirs);
        }
        assertThat(tree.getNodeCount()).isEqualTo(ours.znodeCount()).isEqualTo(paths.size() + 1);
        assertThat(ours.digest().treeDigest()).isEqualTo(tree.getTreeDigest());
        assertThat(ours.approximateDataSize()).isEqualTo(tree.cachedApproximateDataSize());
        assertThat(ours.ephemeralCount()).isEqualTo(tree.getEphemeralsCount());
        assertThat(ours.containers().keyList()).isEqualTo(List.copyOf(new TreeSet<>(tree.getContainers())));
        assertThat(ours.ttls().keyList()).isEqualTo(List.copyOf(new TreeSet<>(tree.getTtls())));
        for (long session : tree.getSessions()) {
            assertThat(ours.ephemeralsOf(new SessionId(session)).keyList())
                    .isEqualTo(List.copyOf(new TreeSet<>(tree.getEphemerals(session))));
        }
        assertThat(ours.zxid().value()).isEqualTo(tree.lastProcessedZxid);
    }

    private void assertSameZnode(String path, Znode ours, DataNode theirs) {
        assertThat(ours.storedStat()).as(path).isEqualTo(ZooKeeperJute.storedStat(theirs.stat));
        assertThat(ours.data()).as(path).isEqualTo(theirs.getData());
        assertThat(ours.childNameList()).as(path).isEqualTo(List.copyOf(new TreeSet<>(theirs.getChildren())));
        assertThat(ZooKeeperJute.acl(ours.acl())).as(path).isEqualTo(tree.getACL(theirs));
        Stat stat = new Stat();
        theirs.copyStat(stat);
        assertThat(ZooKeeperJute.stat(ours.stat())).as(path).isEqualTo(stat);
    }
}
