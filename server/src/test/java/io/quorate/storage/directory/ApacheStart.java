package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.storage.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.util.SerializeUtils;

/// What a member of an Apache ZooKeeper ensemble has loaded at its start, by ZooKeeper's own code.
record ApacheStart(Zxid last, int znodes, long acceptedEpoch, long currentEpoch) {
    /// @throws IOException if ZooKeeper refuses the files
    static ApacheStart on(Path dataDir, Path logDir) throws Exception {
        FileTxnSnapLog files = new FileTxnSnapLog(logDir.toFile(), dataDir.toFile());
        try {
            QuorumPeer peer = new QuorumPeer();
            ZKDatabase database = new ZKDatabase(files);
            peer.setTxnFactory(files);
            peer.setZKDatabase(database);
            // The first step of QuorumPeer.start. The others open ports.
            Method load = QuorumPeer.class.getDeclaredMethod("loadDataBase");
            load.setAccessible(true);
            load.invoke(peer);
            return new ApacheStart(
                    new Zxid(database.getDataTreeLastProcessedZxid()),
                    database.getNodeCount(),
                    peer.getAcceptedEpoch(),
                    peer.getCurrentEpoch());
        } catch (InvocationTargetException e) {
            throw e.getTargetException().getCause() instanceof IOException refusal ? refusal : e;
        } finally {
            files.close();
        }
    }

    /// Logs `txn` as a ZooKeeper does after its start.
    static void log(Path dataDir, Path logDir, LoggedTxn txn) throws IOException {
        FileTxnSnapLog files = new FileTxnSnapLog(logDir.toFile(), dataDir.toFile());
        TxnLogEntry entry = SerializeUtils.deserializeTxn(txn.encoded());
        files.append(new Request(entry.getHeader(), entry.getTxn(), entry.getDigest()));
        files.commit();
        files.close();
    }

    /// Replaces the files in `version-2` of the real directory `to` with those of `from`.
    static void copy(Disk disk, Path from, Path to) throws IOException {
        Path source = from.resolve("version-2");
        Path target = Files.createDirectories(to.resolve("version-2"));
        try (Stream<Path> old = Files.list(target)) {
            for (Path file : old.toList()) {
                Files.delete(file);
            }
        }
        for (String name : disk.exists(source) ? disk.list(source) : List.<String>of()) {
            try (InputStream content = disk.read(source.resolve(name), 0)) {
                Files.copy(content, target.resolve(name));
            }
        }
    }
}
