package io.quorate.acceptance.program;

import static io.quorate.acceptance.program.Application.done;

import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/// For every release of the client, with an ensemble that refuses growth.
final class AtTheMemoryLimit implements Steps {
    @Override
    public void take(Application application) throws Exception {
        ZooKeeper zk = application.zk();
        byte[] data = new byte[5000];
        try {
            zk.create("/more", data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        } catch (KeeperException.BadArgumentsException e) {
            done("is refused");
        }
        try {
            zk.multi(List.of(Op.check("/", -1), Op.create("/more", data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
        } catch (KeeperException.BadArgumentsException e) {
            done("is refused in a multi");
        }
        zk.create("/java", new byte[10], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        done("goes on");
    }
}
