package io.quorate.acceptance.baddays;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.ProcessReaper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.OutputArchive;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.SnapStream;

/// A snapshot with many znodes. It is written once, without a tree in memory, and copied to each server.
final class LargeTree {
    private static final int ZNODES_PER_PARENT = 1000;
    private static final int ZNODES_PER_HEAP_MIB = 1500;
    private static final int SHIPPED_HEAP_MIB = 1000;
    private static final int VALUE_BYTES = 20;
    private static final long OPEN_ACL = -1;

    /// With epoch 0, the leader would send the whole tree to each follower.
    private static final long EPOCH = 1;

    private final Path snapshot;
    private final int znodes;

    LargeTree(Path directory, int znodes) {
        this.snapshot = directory.resolve("snapshot." + Long.toHexString(zxid(znodes)));
        this.znodes = znodes;
    }

    /// Also gives the server its shipped collector, as that of the tests would pause it for seconds.
    synchronized void copyTo(Member member) throws IOException {
        if (!Files.exists(snapshot)) {
            write();
        }
        Files.copy(snapshot, Files.createDirectories(member.versionTwo()).resolve(snapshot.getFileName()));
        Files.writeString(member.data().acceptedEpoch(), Long.toString(EPOCH));
        Files.writeString(member.data().currentEpoch(), Long.toString(EPOCH));
        String heap = "-Xms%1$dm -Xmx%1$dm".formatted(Math.max(SHIPPED_HEAP_MIB, znodes / ZNODES_PER_HEAP_MIB));
        if (member.flavor() == Flavor.QUORATE) {
            member.setEnvironment("SERVER_JVMFLAGS", ProcessReaper.MARKER + " -XX:TieredStopAtLevel=1");
            member.setEnvironment("_JAVA_OPTIONS", heap);
        } else {
            member.setEnvironment("_JAVA_OPTIONS", heap + " -XX:-UseSerialGC -XX:+UseG1GC");
        }
    }

    private static long zxid(int counter) {
        return (EPOCH << Integer.SIZE) | counter;
    }

    private void write() throws IOException {
        try (var file = SnapStream.getOutputStream(snapshot.toFile(), false)) {
            OutputArchive out = BinaryOutputArchive.getArchive(file);
            out.writeRecord(new FileHeader(FileSnap.SNAP_MAGIC, 2, -1), "header");
            out.writeInt(0, "sessions");
            out.writeInt(0, "acls");
            for (String path : List.of("", "/zookeeper", "/zookeeper/config", "/zookeeper/quota")) {
                writeZnode(out, path, 0, 0);
            }
            for (int i = 0; i < znodes; i++) {
                String parent = "/tree-" + i / ZNODES_PER_PARENT;
                writeZnode(out, i % ZNODES_PER_PARENT == 0 ? parent : parent + "/" + i, zxid(i + 1), VALUE_BYTES);
            }
            out.writeString("/", "end");
            SnapStream.sealStream(file, out);
        }
    }

    private static void writeZnode(OutputArchive out, String path, long zxid, int valueBytes) throws IOException {
        var stat = new StatPersisted(zxid, zxid, 0, 0, 0, 0, 0, 0, zxid);
        out.writeString(path, "path");
        out.writeRecord(new DataNode(new byte[valueBytes], OPEN_ACL, stat), "node");
    }
}
