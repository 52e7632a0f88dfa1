package io.quorate.systems;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.HAUtil;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.hdfs.tools.DFSHAAdmin;
import org.apache.hadoop.util.ToolRunner;

/// Two NameNodes, each with a failover controller. A write creates a directory.
final class HadoopDriver extends Driver {
    private static final String NAMENODE = "server.namenode.NameNode";
    private static final String CONTROLLER = "tools.DFSZKFailoverController";

    private final FileSystem files;

    HadoopDriver() throws Exception {
        Texts.writeSite("hdfs-site.xml", """
                ha.zookeeper.quorum=%s
                fs.defaultFS=hdfs://ns
                dfs.nameservices=ns
                dfs.ha.namenodes.ns=0,1
                dfs.ha.automatic-failover.enabled=true
                dfs.ha.fencing.methods=shell(true)
                dfs.namenode.shared.edits.dir=file://%s/edits
                dfs.client.failover.proxy.provider.ns=org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider
                """.formatted(ZOOKEEPER, Texts.HERE) + settings(0) + settings(1));
        // The jars lack the web pages.
        Texts.write("webapps/hdfs/index.html", "");
        Texts.write("webapps/static/index.html", "");
        Daemons.run(hdfs(0, NAMENODE, "-format"));
        Daemons.run(new ProcessBuilder("cp", "-R", "name-0", "name-1"));
        Daemons.run(hdfs(0, CONTROLLER, "-formatZK"));
        for (int id = 0; id < 2; id++) {
            daemons.start("namenode-" + id, hdfs(id, NAMENODE));
            daemons.start("controller-" + id, hdfs(id, CONTROLLER));
        }
        files = FileSystem.get(new HdfsConfiguration());
    }

    private static String settings(int id) {
        return """
                dfs.namenode.rpc-address.ns.%d=%s
                dfs.namenode.http-address.ns.%1$d=%s
                dfs.ha.zkfc.port.ns.%1$d=%d
                dfs.namenode.name.dir.ns.%1$d=file://%s/name-%1$d
                """.formatted(id, address(id), address(2 + id), port(4 + id), Texts.HERE);
    }

    private static ProcessBuilder hdfs(int id, String main, String... arguments) {
        ProcessBuilder command = Daemons.java("org.apache.hadoop.hdfs." + main, "-Ddfs.ha.namenode.id=" + id);
        command.command().addAll(List.of(arguments));
        return command;
    }

    @Override
    void write(int number) throws Exception {
        require(files.mkdirs(new Path("/" + number)), "the directory was not created");
    }

    /// Hands over to the other NameNode.
    @Override
    void administer(String name) throws Exception {
        int active = HAUtil.getAddressOfActive(files).getPort() == port(0) ? 0 : 1;
        String[] arguments = {"-failover", "" + active, "" + (1 - active)};
        require(ToolRunner.run(new DFSHAAdmin(), arguments) == 0, "the failover has failed");
    }

    @Override
    Set<Integer> readBack() throws Exception {
        return Stream.of(files.listStatus(new Path("/")))
                .map(file -> Integer.valueOf(file.getPath().getName()))
                .collect(Collectors.toSet());
    }
}
