package io.quorate.benchmark.survey;

import io.quorate.benchmark.load.Znodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;

/// The input of the toolkits. ZooKeeper's classes write it, so that both products read the same bytes.
final class DataFiles {
    private DataFiles() {}

    static String path(int number) {
        return "/znode-" + number;
    }

    /// Writes a snapshot with the znodes 1 to `znodes`, which is also its zxid.
    static Path snapshot(Path directory, int znodes) throws IOException, KeeperException {
        var tree = new DataTree();
        for (int i = 1; i <= znodes; i++) {
            tree.createNode(path(i), Znodes.content(path(i)), ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, i, i, i);
        }
        tree.lastProcessedZxid = znodes;
        Path file = directory.resolve("snapshot." + Long.toHexString(znodes));
        new FileSnap(directory.toFile()).serialize(tree, Map.of(), file.toFile(), false);
        return file;
    }

    /// Writes a txn log that creates the znodes 1 to `znodes`.
    static Path log(Path directory, int znodes) throws IOException {
        try (var log = new FileTxnLog(directory.toFile())) {
            for (int i = 1; i <= znodes; i++) {
                var header = new TxnHeader(1, i, i, i, ZooDefs.OpCode.create);
                var txn = new CreateTxn(path(i), Znodes.content(path(i)), ZooDefs.Ids.OPEN_ACL_UNSAFE, false, i);
                log.append(new Request(1, i, ZooDefs.OpCode.create, header, txn, i));
            }
            log.commit();
        }
        return directory.resolve("log.1");
    }
}
