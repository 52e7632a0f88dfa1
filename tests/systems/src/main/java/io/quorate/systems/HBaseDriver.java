package io.quorate.systems;

import java.util.HashSet;
import java.util.Set;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.ResultScanner;
import org.apache.hadoop.hbase.client.Table;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;
import org.apache.hadoop.hbase.util.Bytes;

/// Two masters and a region server, on local files. A write puts a row.
final class HBaseDriver extends Driver {
    private static final TableName TABLE = TableName.valueOf("numbers");
    private static final byte[] FAMILY = {'f'};
    private static final String PACKAGE = "org.apache.hadoop.hbase.";

    private final Connection connection;
    private final Table table;

    HBaseDriver() throws Exception {
        Texts.writeSite(
                "hbase-site.xml",
                """
                hbase.cluster.distributed=true
                hbase.rootdir=file://%s/hbase
                hbase.unsafe.stream.capability.enforce=false
                hbase.wal.provider=filesystem
                hbase.master.hostname=localhost
                hbase.master.ipc.address=127.0.0.1
                hbase.master.port=0
                hbase.master.info.port=-1
                hbase.unsafe.regionserver.hostname=localhost
                hbase.regionserver.ipc.address=127.0.0.1
                hbase.regionserver.port=0
                hbase.regionserver.info.port=-1
                """.formatted(Texts.HERE) + (EMBEDDED ? embeddedServer() : "hbase.zookeeper.quorum=" + ZOOKEEPER));
        if (EMBEDDED) {
            daemons.start("zookeeper", Daemons.java(PACKAGE + "zookeeper.HQuorumPeer"));
        }
        daemons.start("master-0", Daemons.java(PACKAGE + "master.HMaster", "start"));
        daemons.start("master-1", Daemons.java(PACKAGE + "master.HMaster", "start"));
        daemons.start("regions", Daemons.java(PACKAGE + "regionserver.HRegionServer", "start"));
        connection = ConnectionFactory.createConnection();
        retry(() -> connection
                .getAdmin()
                .createTable(TableDescriptorBuilder.newBuilder(TABLE)
                        .setColumnFamily(ColumnFamilyDescriptorBuilder.of(FAMILY))
                        .build()));
        table = connection.getTable(TABLE);
    }

    private static String embeddedServer() {
        return """
                hbase.zookeeper.quorum=localhost
                hbase.zookeeper.property.dataDir=%s/zookeeper
                hbase.zookeeper.property.clientPort=%s
                hbase.zookeeper.property.clientPortAddress=127.0.0.1
                hbase.zookeeper.property.admin.enableServer=false
                """.formatted(Texts.HERE, ZOOKEEPER.replaceAll(".*:", ""));
    }

    @Override
    void write(int number) throws Exception {
        table.put(new Put(Bytes.toBytes(number)).addColumn(FAMILY, FAMILY, FAMILY));
    }

    /// A new client finds the master in a znode.
    @Override
    void administer(String name) throws Exception {
        try (Connection fresh = ConnectionFactory.createConnection();
                Admin admin = fresh.getAdmin()) {
            admin.cloneTableSchema(TABLE, TableName.valueOf(name), false);
            require(admin.getBackupMasters().size() == 1, "the backup master is missing");
        }
    }

    @Override
    Set<Integer> readBack() throws Exception {
        Set<Integer> found = new HashSet<>();
        try (ResultScanner rows = connection.getTable(TABLE).getScanner(FAMILY)) {
            rows.forEach(row -> found.add(Bytes.toInt(row.getRow())));
        }
        return found;
    }
}
