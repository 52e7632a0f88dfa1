package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.delete;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.protocol.ZooKeeperJute;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.Trees;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Writes that would crash a ZooKeeper server must be rejected, and harmless ones accepted.
class ZooKeeperLimitsTest {
    private static final Txn REFUSED = new Txn.Failed(ErrorCode.BAD_ARGUMENTS);

    private final InMemoryServer service = new InMemoryServer();
    private final DataTree zooKeeper = new DataTree();

    private static Request.Create creation(String path) {
        return new Request.Create(OpCode.CREATE, path, new byte[0], Acl.OPEN, 0, 0);
    }

    /// Creates a znode without checks, as an earlier leader might have.
    private void add(String path) throws KeeperException {
        service.tree = Trees.with(service.tree, path, new byte[0]);
        zooKeeper.createNode(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, 1, 1);
    }

    private void addParents(String path) throws KeeperException {
        for (int at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1)) {
            if (service.tree.find(path.substring(0, at)) == null) {
                add(path.substring(0, at));
            }
        }
    }

    @Test
    void treeDepthIsLimitedToWhatZooKeeperCanSerialize() throws Exception {
        String deepest = "/a".repeat(ZooKeeperLimits.MAX_DEPTH);
        addParents(deepest);
        assertThat(service.prepareForZooKeepers(creation(deepest))).isInstanceOf(Txn.Create.class);
        add(deepest);
        // A quota makes ZooKeeper count the subtree, which is recursive in all releases.
        addParents("/zookeeper/quota/a/zookeeper_limits");
        add("/zookeeper/quota/a/zookeeper_limits");
        assertThatCode(() -> add("/zookeeper/quota/a/zookeeper_stats")).doesNotThrowAnyException();
        assertThatCode(() -> ZooKeeperJute.restarted(zooKeeper)).doesNotThrowAnyException();

        String deeper = deepest + "/a";
        assertThat(service.prepareForZooKeepers(creation(deeper))).isEqualTo(REFUSED);
        assertThat(service.warnings.getLast()).contains("1500 levels");
        assertThat(service.prepareForZooKeepers(Requests.multi(creation(deeper))))
                .isEqualTo(new Txn.Multi(List.of(REFUSED)));
        assertThat(service.prepare(creation(deeper))).isInstanceOf(Txn.Create.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/zookeeperx/zookeeper_limits", "/zookeeper/quota/ /zookeeper_limits"})
    void limitsWhoseDeletionCrashesZooKeeperCannotBeDeleted(String limits) throws Exception {
        addParents(limits);
        assertThat(service.prepareForZooKeepers(creation(limits))).isEqualTo(REFUSED);
        add(limits);
        assertThat(service.prepareForZooKeepers(delete(limits))).isEqualTo(REFUSED);
        assertThat(service.prepare(delete(limits))).isInstanceOf(Txn.Delete.class);
    }

    @Test
    void zooKeeperThrowsWhenDeletingLimitsOfABlankName() throws Exception {
        String limits = "/zookeeper/quota/ /zookeeper_limits";
        addParents(limits);
        add(limits);
        assertThatThrownBy(() -> zooKeeper.deleteNode(limits, 2)).isInstanceOf(NullPointerException.class);
    }

    /// Affects ZooKeeper up to 3.9.6.
    @Test
    void limitsThatCrashZooKeeperOnRestartAreRejected() throws Exception {
        String limits = "/zookeeper/quota/zookeeper_limits_of_mine/a/zookeeper_limits";
        addParents(limits);
        service.assertPrepares(creation(limits), REFUSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/zookeeper/quota/a/zookeeper_limits", "/zookeeper/quota/a/ /zookeeper_limits"})
    void normalLimitsCanBeCreatedAndDeleted(String limits) throws Exception {
        addParents(limits);
        assertThat(service.prepareForZooKeepers(creation(limits))).isInstanceOf(Txn.Create.class);
        add(limits);
        assertThatCode(() -> ZooKeeperJute.restarted(zooKeeper)).doesNotThrowAnyException();
        assertThat(service.prepareForZooKeepers(delete(limits))).isInstanceOf(Txn.Delete.class);
        assertThatCode(() -> zooKeeper.deleteNode(limits, 2)).doesNotThrowAnyException();
    }
}
