package io.quorate.doctor;

import static io.quorate.doctor.AdvisedServer.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.doctor.AdviceCase.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Follows the advice of the findings about configurations, ids and JVM options.
final class ConfigurationAdviceTest {
    @TempDir
    Path temporary = Path.of("");

    @ParameterizedTest
    @MethodSource({"settings", "members", "jvmOptions"})
    void followingTheAdviceEndsTheFinding(AdviceCase advice) throws Exception {
        var server = new AdvisedServer(temporary.resolve(AdvisedServer.HOME), 1);
        server.set(THREE);
        advice.check(server);
    }

    static List<AdviceCase> settings() {
        return List.of(
                removed("forceSync=no"),
                removed("skipACL=yes"),
                removed("snapshot.trust.empty=true"),
                removed("digest.enabled=false"),
                new AdviceCase(
                        "when a session ends",
                        set("closeSessionTxn.enabled=false"),
                        "on all servers",
                        AdvisedServer::removeAdvised),
                new AdviceCase(
                        "may remove servers",
                        set("reconfigEnabled=true skipACL=yes"),
                        "Remove skipACL",
                        AdvisedServer::removeAdvised),
                changed("full snapshot", "snapCount=10", "snapCount=100000"),
                changed("expensive lists", "4lw.commands.whitelist=*", "=srvr,mntr,conf,envi,hash,ruok,isro"),
                changed("maxClientCnxns=0", "maxClientCnxns=0", "maxClientCnxns=60"),
                new AdviceCase("maxClientCnxns=0", set("maxClientCnxns=0"), "maxCnxns=10000", set("maxCnxns=10000")),
                changed("HTTP admin server", "admin.enableServer=true", "admin.serverAddress=127.0.0.1"),
                changed("tickTime=100", "tickTime=100", "tickTime=2000"),
                changed("60 minutes", "maxSessionTimeout=3600000", "maxSessionTimeout=600000"),
                changed("syncLimit is", "tickTime=500 syncLimit=2", "syncLimit=20"),
                changed("syncLimit is", "tickTime=100", "tickTime=2000 and syncLimit=5"),
                changed("initLimit is", "initLimit=2", "initLimit=10"),
                new AdviceCase(
                        "fill the heap",
                        standalone().then(set("jute.maxbuffer=100000000")),
                        "jute.maxbuffer=67108864",
                        AdvisedServer::setAdvised),
                new AdviceCase(
                        "is in the file",
                        set("jute.maxbuffer=2000000"),
                        "-Djute.maxbuffer=2000000 in SERVER_JVMFLAGS",
                        flags("-Djute.maxbuffer=2000000")),
                new AdviceCase("syncLimit is not set", remove("syncLimit"), "Correct it", set("syncLimit=5")),
                new AdviceCase("These keys tune", set("flushDelay=1"), "Remove these keys", remove("flushDelay")),
                new AdviceCase("peerType", set("peerType=observer"), "Remove the key", remove("peerType")),
                new AdviceCase("oraclePath", set("oraclePath=/run/mastership"), "Remove the key", remove("oraclePath")),
                new AdviceCase(
                        "may read the file",
                        set("ssl.keyStore.password=secret")
                                .then(server -> AdvisedServer.chmod(server.config, "rw-r--r--")),
                        "chmod 640",
                        AdvisedServer::runAdvised));
    }

    static List<AdviceCase> members() {
        Step one = remove("server.2").then(remove("server.3"));
        Step second = server -> server.addOther(2).set(THREE);
        String fourth = "server.4=zk4:2888:3888";
        return List.of(
                new AdviceCase("Only one server", one, "Remove the line", remove("server.1")),
                new AdviceCase("one voter", one, "Three voters", set(THREE)),
                new AdviceCase("two voters", remove("server.3"), "Add a third", set(THREE)),
                new AdviceCase(
                        "an oracle",
                        remove("server.3").then(set("oraclePath=/run/mastership")),
                        "third server in its place",
                        set(THREE).then(remove("oraclePath"))),
                new AdviceCase("4 voters", set(fourth), "Add a voter", set("server.5=zk5:2888:3888")),
                new AdviceCase("4 voters", set(fourth), "remove one", remove("server.4")),
                new AdviceCase("this machine only", set("server.1=localhost:2888:3888"), "Use names", set(THREE)),
                new AdviceCase(
                        "this machine only",
                        set("server.1=localhost:2888:3888 group.1=1:2:3"),
                        "Use names",
                        set(THREE)),
                new AdviceCase(
                        "is both", set("server.3=zk2:3888:4888"), "a port of its own", set("server.3=zk2:4887:4888")),
                new AdviceCase(
                        "differs",
                        second.then(set("server.3=0.0.0.0:2888:3888")),
                        "Make the lists the same",
                        set(THREE)),
                new AdviceCase(
                        "tickTime is", second.then(set("tickTime=3000")), "the same value", set("tickTime=2000")),
                new AdviceCase(
                        "the same dataDir",
                        standalone().then(server -> server.set("dataDir=" + server.addOther(2).files.data)),
                        "a directory of its own",
                        server -> server.set("dataDir=" + server.files.data)),
                new AdviceCase("its own id", second.then(myId("2")), "own server.N line", myId("1")),
                new AdviceCase(
                        "no such file",
                        server -> Files.delete(server.files.data.resolve("myid")),
                        "--myid N",
                        AdvisedServer::runAdvised),
                new AdviceCase("It says 'one'", myId("one"), "--myid N", AdvisedServer::runAdvised),
                new AdviceCase("It says 'one'", standalone().then(myId("one")), "Write 1", myId("1")),
                new AdviceCase("names only", myId("7"), "--myid N", AdvisedServer::runAdvised),
                new AdviceCase("names only", remove("server.1"), "no line, add one", set(THREE)),
                new AdviceCase(
                        "It says 300",
                        remove("server.1").then(set("server.300=zk1:2888:3888")).then(myId("300")),
                        "from 1 to 254",
                        remove("server.300").then(set(THREE)).then(myId("1"))),
                new AdviceCase("more than the number", myId("1 # zk1"), "Write 1 and nothing else", myId("1")));
    }

    static List<AdviceCase> jvmOptions() {
        Step data = server -> server.files.txns(1, 1, 5);
        Step smallHeap = server -> server.write("zookeeper-env.sh", "ZK_SERVER_HEAP=30");
        return List.of(
                new AdviceCase("security manager", flags("-Djava.security.manager"), "Remove it", flags("")),
                new AdviceCase("does not have", flags("-XX:+UseConcMarkSweepGC"), "Remove it", flags("")),
                new AdviceCase("does not have", flags("-XX:+PrintGCDateStamps"), "-Xlog:gc*", flags("-Xlog:gc*")),
                new AdviceCase(
                        "Two collectors", flags("-XX:+UseZGC -XX:+UseG1GC"), "all but one", flags("-XX:+UseG1GC")),
                new AdviceCase("SerialGC with", flags("-XX:+UseSerialGC"), "Remove -XX:+UseSerialGC", flags("")),
                new AdviceCase("No heap size", env(""), "ZK_SERVER_HEAP in java.env", env("ZK_SERVER_HEAP=600")),
                heap("swapped out", flags("-Xmx90000g")),
                heap("leaves little", env("ZK_SERVER_HEAP=90%")),
                heap("leaves little", env("ZK_SERVER_HEAP=50%\nJVMFLAGS=-XX:MaxRAMPercentage=90")),
                heap("needs a heap", data.then(env("ZK_SERVER_HEAP=30"))),
                heap("needs a heap", data.then(env("")).then(smallHeap)),
                heap("needs a heap", data.then(flags("-Xmx30m"))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server.1=192.168.25.140:2881:3881 server.2=192.168.25.140:2882:3882 server.3=192.168.25.140:2883:3883",
                THREE + " server.4=zk4:2888:3888:observer",
                THREE
                        + " server.4=zk4:2888:3888 group.1=1:2 group.2=3 group.3=4 weight.1=2 weight.2=1 weight.3=1 weight.4=1",
                THREE + " server.ID=0.0.0.0:2888:3888"
            })
    void theSampleConfigurationIsHealthyWithTheseMembers(String members) throws Exception {
        var first = new AdvisedServer(temporary, 1);
        for (int id = 1; members.contains("server." + id); id++) {
            AdvisedServer server = id == 1 ? first : first.addOther(id);
            server.remove("preAllocSize");
            Files.delete(server.home.resolve("java.env"));
            server.set(members.replace("ID", Integer.toString(id)));
        }
        assertHealthy(first);
        first.files.txns(1, 1, 5).snapshot();
        assertHealthy(first);
    }

    @Test
    void groupsInADynamicFileMayHaveAnEvenNumberOfVoters() throws Exception {
        var server = new AdvisedServer(temporary, 1);
        String four = (THREE + " server.4=zk4:2888:3888 ").replace(' ', '\n');
        server.set("reconfigEnabled=true dynamicConfigFile=" + temporary.resolve("zoo.cfg.dynamic"));
        server.write("zoo.cfg.dynamic", four + "group.1=1:2:3:4\nweight.4=0");
        assertHealthy(server);

        server.write("zoo.cfg.dynamic", four);
        var _ = server.select("4 voters");
        assertThat(server.advice()).contains("Use reconfig");
    }

    private static void assertHealthy(AdvisedServer server) throws Exception {
        assertThat(ServerFiles.sentences(server.examine())).allMatch(line -> line.startsWith("note "));
    }

    private static AdviceCase removed(String setting) {
        return new AdviceCase(setting, set(setting), "Remove ", AdvisedServer::removeAdvised);
    }

    private static AdviceCase changed(String what, String settings, String advice) {
        return new AdviceCase(what, set(settings), advice, AdvisedServer::setAdvised);
    }

    private static AdviceCase heap(String what, Step cause) {
        return new AdviceCase(what, cause, "remove any -Xmx", AdvisedServer::setAdvisedHeap);
    }

    private static Step set(String settings) {
        return server -> server.set(settings);
    }

    private static Step remove(String key) {
        return server -> server.remove(key);
    }

    private static Step standalone() {
        return remove("server.1").then(remove("server.2")).then(remove("server.3"));
    }

    private static Step myId(String text) {
        return server -> server.write("data/myid", text);
    }

    private static Step env(String text) {
        return server -> server.write("java.env", text);
    }

    private static Step flags(String flags) {
        return env("ZK_SERVER_HEAP=600\nSERVER_JVMFLAGS='" + flags + "'");
    }
}
