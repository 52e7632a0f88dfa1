package io.quorate.protocol;

import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.model.StoredStat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataTree;

/// Serializes records with ZooKeeper's own classes, as the reference for our codecs.
public final class ZooKeeperJute {
    private ZooKeeperJute() {}

    public static byte[] bytes(Record... records) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            for (Record each : records) {
                each.serialize(BinaryOutputArchive.getArchive(bytes), "record");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// Deserializes `bytes` into `blank`, and fails if any bytes are left over.
    public static <R extends Record> R read(byte[] bytes, R blank) {
        ByteArrayInputStream in = new ByteArrayInputStream(bytes);
        try {
            blank.deserialize(BinaryInputArchive.getArchive(in), "record");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (in.available() > 0) {
            throw new AssertionError(in.available() + " of " + bytes.length + " bytes are left");
        }
        return blank;
    }

    /// Serializes ZooKeeper's tree and loads it again, as a restart does.
    public static DataTree restarted(DataTree tree) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        tree.serialize(BinaryOutputArchive.getArchive(bytes), "tree");
        DataTree loaded = new DataTree();
        loaded.deserialize(BinaryInputArchive.getArchive(new ByteArrayInputStream(bytes.toByteArray())), "tree");
        return loaded;
    }

    public static List<ACL> acl(List<Acl> acl) {
        return acl.stream()
                .map(entry -> new ACL(
                        entry.permissions(),
                        new Id(entry.identity().scheme(), entry.identity().id())))
                .toList();
    }

    public static org.apache.zookeeper.data.Stat stat(Stat stat) {
        return new org.apache.zookeeper.data.Stat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctime(),
                stat.mtime(),
                stat.version(),
                stat.cversion(),
                stat.aversion(),
                stat.ephemeralOwner(),
                stat.dataLength(),
                stat.numChildren(),
                stat.pzxid());
    }

    public static StoredStat storedStat(StatPersisted stat) {
        return new StoredStat(
                stat.getCzxid(),
                stat.getMzxid(),
                stat.getCtime(),
                stat.getMtime(),
                stat.getVersion(),
                stat.getCversion(),
                stat.getAversion(),
                stat.getEphemeralOwner(),
                stat.getPzxid());
    }
}
