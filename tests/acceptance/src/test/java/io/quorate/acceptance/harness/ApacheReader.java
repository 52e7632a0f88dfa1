package io.quorate.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CheckedInputStream;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.server.persistence.TxnLog.TxnIterator;

/// Reads the files of a stopped server with ZooKeeper's classes.
public final class ApacheReader {
    private ApacheReader() {}

    /// The state that a restart recovers.
    ///
    /// @param sessions timeouts by session id
    public record Restored(DataTree tree, Map<Long, Integer> sessions, long zxid) {
        TreeImage image() throws Exception {
            return TreeImage.of(tree);
        }
    }

    /// Loads the newest snapshot and replays the log. Fails on a digest mismatch.
    public static Restored restore(Member member) throws Exception {
        File directory = member.dataDirectory().toFile();
        var tree = new DataTree();
        if (consistent(member)) {
            tree.addDigestWatcher(zxid -> {
                throw new AssertionError(
                        "the digest does not agree at 0x" + Long.toHexString(zxid) + " in " + directory);
            });
        }
        var sessions = new HashMap<Long, Integer>();
        var files = new FileTxnSnapLog(directory, directory);
        try {
            long zxid = files.restore(tree, sessions, (_, _, _) -> {});
            return new Restored(tree, sessions, zxid);
        } finally {
            files.close();
        }
    }

    /// Reads all txn logs, verifies their checksums and returns the zxids. Fails on a gap, unless a snapshot from
    /// the leader covers it.
    static List<Long> zxidsInLogs(Member member) throws Exception {
        var zxids = new ArrayList<Long>();
        try (var log = new FileTxnLog(member.versionTwo().toFile());
                TxnIterator txns = log.read(0)) {
            if (txns.getHeader() == null) {
                return zxids;
            }
            do {
                // Before 3.6, a closeSession txn had no body.
                assertThat(txns.getTxn() != null || txns.getHeader().getType() == OpCode.closeSession)
                        .as("there is a txn in %s", member)
                        .isTrue();
                zxids.add(txns.getHeader().getZxid());
            } while (txns.next());
        }
        List<Long> snapshots =
                member.data().snapshots().stream().map(DataFiles::zxid).toList();
        for (int i = 1; i < zxids.size(); i++) {
            long before = zxids.get(i - 1);
            long zxid = zxids.get(i);
            assertThat(follows(zxid, before)
                            || snapshots.stream().anyMatch(snapshot -> snapshot > before && follows(zxid, snapshot)))
                    .as("0x%x follows 0x%x in the log of %s", zxid, before, member)
                    .isTrue();
        }
        return zxids;
    }

    /// Whether the server's snapshots are consistent. ZooKeeper's are fuzzy, so their digest may belong to another
    /// zxid than the one stored with it. That includes a snapshot that a ZooKeeper leader has sent.
    private static boolean consistent(Member member) throws IOException {
        return member.flavor() == Flavor.QUORATE
                && !member.hasChangedFlavor()
                && member.logLines().stream().noneMatch(line -> line.contains("the leader sent a fuzzy snapshot"));
    }

    private static boolean follows(long zxid, long before) {
        return zxid == before + 1 || (zxid >>> 32 > before >>> 32 && (zxid & 0xffffffffL) == 1);
    }

    /// Reads every snapshot, verifies its checksums and returns the count. An incomplete snapshot, which ZooKeeper
    /// leaves when it is stopped, is not counted.
    static int readSnapshots(Member member) throws Exception {
        int whole = 0;
        for (Path snapshot : member.data().snapshots()) {
            if (SnapStream.isValidSnapshot(snapshot.toFile())) {
                readSnapshot(snapshot, DataFiles.zxid(snapshot), consistent(member));
                whole++;
            } else {
                assertThat(consistent(member)).as("%s is incomplete", snapshot).isFalse();
            }
        }
        return whole;
    }

    /// @param consistent false for a fuzzy snapshot
    private static void readSnapshot(Path snapshot, long zxid, boolean consistent) throws Exception {
        var tree = new DataTree();
        try (CheckedInputStream in = SnapStream.getInputStream(snapshot.toFile())) {
            var archive = BinaryInputArchive.getArchive(in);
            FileSnap.deserialize(tree, new HashMap<>(), archive);
            SnapStream.checkSealIntegrity(in, archive);
            if (tree.deserializeZxidDigest(archive, zxid)) {
                SnapStream.checkSealIntegrity(in, archive);
            }
            DataTree.ZxidDigest digest = tree.getDigestFromLoadedSnapshot();
            if (consistent && digest != null) {
                assertThat(digest.getZxid())
                        .as("zxid of the digest in %s", snapshot)
                        .isEqualTo(zxid);
                assertThat(digest.getDigest()).as("digest in %s", snapshot).isEqualTo(tree.getTreeDigest());
            }
            if (tree.deserializeLastProcessedZxid(archive)) {
                SnapStream.checkSealIntegrity(in, archive);
            }
        }
    }
}
