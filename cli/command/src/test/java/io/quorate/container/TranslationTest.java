package io.quorate.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.configuration.ServerConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.URIParameter;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the variables of each dialect become.
final class TranslationTest {
    private FakeContainer container;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        container = new FakeContainer(root).set("ALLOW_ANONYMOUS_LOGIN=yes");
    }

    @Test
    void withoutVariablesAServerIsStandaloneAndKeepsEverythingInData() throws Exception {
        ServerConfig config = container.volumes("/data").startAs(1, "any");

        assertThat(config.membership().standalone()).isTrue();
        assertThat(config.directories().log()).isEqualTo(Path.of("/data"));
        assertThat(config.warnings()).isEmpty();
        assertThat(container.exports()).containsEntry("ZOO_LOG_DIR", "/data/logs");
        assertThat(container.messages()).doesNotContain("Warning");
    }

    @Test
    void officialVariablesMakeAnEnsemble() throws Exception {
        container.volumes("/data", "/datalog");
        container.set(
                "ZOO_MY_ID=2",
                "ZOO_SERVERS=server.1=a:2888:3888;2181\nserver.2=0.0.0.0:2888:3888;2181 server.3=c:2888:3888;2181\n",
                "ZOO_TICK_TIME=500",
                "ZOO_CFG_EXTRA=syncLimit=7 snapCount=50",
                "SERVER_JVMFLAGS=-Da=b\n-Dc=d");

        ServerConfig config = container.startAs(2, "official");

        assertThat(config.membership().ensemble().voters()).isEqualTo(3);
        assertThat(config.warnings()).isEmpty();
        assertThat(container.start("official"))
                .containsAllEntriesOf(Map.of("tickTime", "500", "syncLimit", "7", "snapCount", "50"))
                .containsEntry("dataLogDir", "/datalog")
                .doesNotContainKey("clientPort");
        assertThat(container.file("/data/myid")).hasContent("2");
        assertThat(container.exports().get("SERVER_JVMFLAGS"))
                .contains("-Dio.quorate.console=false")
                .endsWith("-Dzookeeper.admin.serverAddress=0.0.0.0 -Da=b -Dc=d");
    }

    @Test
    void officialServersWithoutAClientPortGetOneUnlessTheyHaveTls() throws Exception {
        container.set("ZOO_SERVERS=server.1=a:2888:3888", "ZOO_PORT=2182");
        assertThat(container.start("official")).containsEntry("clientPort", "2182");

        container.set("ZOO_CFG_EXTRA=secureClientPort=2281");
        assertThat(container.start("official")).doesNotContainKey("clientPort");
    }

    @Test
    void officialServerMayBeAnEnsembleOfOne() throws Exception {
        ServerConfig config = container.set("ZOO_STANDALONE_ENABLED=false").startAs(1, "official");

        assertThat(config.membership().standalone()).isFalse();
        assertThat(container.file("/data/myid")).hasContent("1");
    }

    @Test
    void existingIdWinsExceptWithConfluent() throws Exception {
        container.write("/data/myid", "3\n").set("ZOO_MY_ID=zk-0").start("official");
        assertThat(container.file("/data/myid")).hasContent("3");
        assertThat(container.exports()).containsEntry("ZOO_MY_ID", "");
        assertThat(container.messages()).contains("ZOO_MY_ID is zk-0, but /data/myid has 3");

        container.write("/var/lib/zookeeper/data/myid", "3\n").set("ZOOKEEPER_SERVER_ID=1");
        container.start("confluent");
        assertThat(container.file("/var/lib/zookeeper/data/myid")).hasContent("1");
    }

    @Test
    void defaultsOfTheOfficialImageReachBitnamiOnlyFromTheUser() throws Exception {
        assertThat(container.start("bitnami")).containsEntry("initLimit", "10").doesNotContainKey("dataLogDir");

        assertThat(container
                        .set("ZOO_INIT_LIMIT=5", "ZOO_DATA_LOG_DIR=/datalog")
                        .start("bitnami"))
                .containsAllEntriesOf(Map.of("initLimit", "5", "dataLogDir", "/datalog"));
    }

    @Test
    void configurationThatNamesTheHttpAddressKeepsTheConsole() throws Exception {
        container
                .write("/conf/zoo.cfg", "dataDir=/data\nadmin.serverAddress=0.0.0.0\n")
                .start("any");

        assertThat(container.exports()).containsEntry("SERVER_JVMFLAGS", "-Dquorate.dialect=official");
    }

    @Test
    void configurationFollowsTheVariablesUntilItIsEdited() throws Exception {
        container.start("official");
        assertThat(container.set("ZOO_TICK_TIME=100").start("official")).containsEntry("tickTime", "100");

        Files.writeString(container.file("/conf/zoo.cfg"), "snapCount=9\n", StandardOpenOption.APPEND);
        assertThat(container.set("ZOO_TICK_TIME=200").start("official"))
                .containsAllEntriesOf(Map.of("tickTime", "100", "snapCount", "9"));
        assertThat(container.messages()).contains("/conf/zoo.cfg has been edited");
    }

    @Test
    void aFileThatTheServerHasRewrittenFollowsTheVariablesButKeepsItsMembers() throws Exception {
        container
                .set("ZOO_SERVERS=server.1=a:2888:3888;2181", "ZOO_CFG_EXTRA=reconfigEnabled=true")
                .start("official");
        Path file = container.file("/conf/zoo.cfg");
        Files.writeString(file, Files.readString(file).replaceAll("server\\.1=.*", "dynamicConfigFile=/conf/members"));

        for (String tick : List.of("100", "100", "200")) {
            assertThat(container.set("ZOO_TICK_TIME=" + tick).start("official"))
                    .containsAllEntriesOf(Map.of("tickTime", tick, "dynamicConfigFile", "/conf/members"))
                    .doesNotContainKey("server.1");
        }
    }

    @Test
    void aPortThatNoMemberLineNamesFollowsTheVariables() throws Exception {
        String extra = "ZOO_CFG_EXTRA=reconfigEnabled=true";
        container.set("ZOO_SERVERS=server.1=a:2888:3888;2181", extra).start("official");
        Path file = container.file("/conf/zoo.cfg");
        Files.writeString(file, Files.readString(file).replaceAll("server\\.1=.*", "dynamicConfigFile=/conf/members"));
        Files.writeString(container.file("/conf/members"), "server.1=a:2888:3888:participant;0.0.0.0:2182\n");

        assertThat(container
                        .set(extra + " secureClientPort=2281 clientPort=2181")
                        .start("official"))
                .containsEntry("secureClientPort", "2281")
                .doesNotContainKey("clientPort");
        assertThat(container.set(extra).start("official")).doesNotContainKey("secureClientPort");
    }

    @Test
    void confluentKeepsEditsOnlyWhileTheVariablesAreTheSame() throws Exception {
        container.start("confluent");
        Files.writeString(container.file("/etc/kafka/zookeeper.properties"), "a=b\n", StandardOpenOption.APPEND);
        assertThat(container.start("confluent")).containsKey("a");

        assertThat(container.set("ZOOKEEPER_TICK_TIME=200").start("confluent")).doesNotContainKey("a");
    }

    @Test
    void bitnamiVariablesMakeAnEnsemble() throws Exception {
        container.write("/secrets/port", "2182\n");
        container.set(
                "ZOO_SERVER_ID=5",
                "ZOO_SERVERS=a:2888:3888::4 b:2888:3888::5,c:2888:3888::6;d:2888:3888:observer::9 ",
                "ZOO_PORT_NUMBER_FILE=/secrets/port",
                "ZOO_DATA_LOG_DIR=",
                "ZOO_LISTEN_ALLIPS_ENABLED=YES",
                "ZOO_ENABLE_PROMETHEUS_METRICS=true",
                "ZOO_CFG_jute_maxbuffer=2000000",
                "ZOO_HEAP_SIZE=512",
                "ZOO_LOG_LEVEL=ERROR");

        assertThat(container.startAs(5, "bitnami").warnings()).isEmpty();
        assertThat(container.start("bitnami"))
                .containsAllEntriesOf(Map.of(
                        "server.5", "b:2888:3888",
                        "server.9", "d:2888:3888:observer",
                        "quorumListenOnAllIPs", "true",
                        "metricsProvider.httpPort", "7000",
                        "jute.maxbuffer", "2000000",
                        "admin.enableServer", "true"))
                .doesNotContainKeys("dataLogDir", "secureClientPort");
        assertThat(container.file("/bitnami/zookeeper/data/myid")).hasContent("5");
        assertThat(container.exports()).containsEntry("ZK_SERVER_HEAP", "512");
        assertThat(container.exports().get("SERVER_JVMFLAGS")).contains("console.threshold=ERROR");
    }

    @Test
    void bitnamiServersWithoutIdsAreNumberedAndASingleOneIsStandalone() throws Exception {
        assertThat(container.set("ZOO_SERVERS=a:2888:3888").start("bitnami")).doesNotContainKey("server.1");
        assertThat(container.set("ZOO_SERVERS=a:2888:3888,[::1]:2888:3888").start("bitnami"))
                .containsEntry("server.2", "[::1]:2888:3888")
                .containsEntry("clientPort", "2181");
        assertThat(container.set("ZOO_RECONFIG_ENABLED=yes").start("bitnami"))
                .containsEntry("server.2", "[::1]:2888:3888;2181");
    }

    @Test
    void anyCharacterOfAPasswordReachesTheServer() throws Exception {
        String password = "${user.home}${none} a,\"\u00e4\\u#\nb\\";
        container.set(
                "ZOO_ENABLE_AUTH=yes",
                "ZOO_SERVER_USERS=a@b/c",
                "ZOO_SERVER_PASSWORDS=" + password,
                "ZOO_CLIENT_USER=a@b/c",
                "ZOO_CLIENT_PASSWORD=" + password,
                "ZOO_TLS_CLIENT_ENABLE=yes",
                "ZOO_TLS_CLIENT_KEYSTORE_PASSWORD=" + password,
                "ZOO_TLS_CLIENT_TRUSTSTORE_PASSWORD=doubled\\\\for the other images");

        assertThat(container.start("bitnami"))
                .containsEntry("ssl.keyStore.password", password)
                .containsEntry("ssl.trustStore.password", "doubled\\for the other images");
        assertThat(jaas("Server")).isEqualTo(Map.of("user_a@b/c", password));
        assertThat(jaas("Client")).isEqualTo(Map.of("username", "a@b/c", "password", password));
    }

    @Test
    void bitnamiUsersBecomeAJaasConfiguration() throws Exception {
        container.write("/secrets/passwords", "a\"b\\c,second\n");
        container.set(
                "ZOO_ENABLE_AUTH=yes",
                "ZOO_SERVER_USERS=kafka,solr",
                "ZOO_SERVER_PASSWORDS_FILE=/secrets/passwords",
                "ZOO_CLIENT_USER=solr",
                "ZOO_CLIENT_PASSWORD=second",
                "ZOO_ENABLE_QUORUM_AUTH=yes",
                "ZOO_QUORUM_LEARNER_USER=peer",
                "ZOO_QUORUM_LEARNER_PASSWORD=third",
                "ZOO_QUORUM_SERVER_USERS=peer",
                "ZOO_QUORUM_SERVER_PASSWORDS=third");

        assertThat(container.start("bitnami")).containsEntry("quorum.auth.serverRequireSasl", "true");

        assertThat(jaas("Server")).isEqualTo(Map.of("user_kafka", "a\"b\\c", "user_solr", "second"));
        assertThat(jaas("Client")).isEqualTo(Map.of("username", "solr", "password", "second"));
        assertThat(jaas("QuorumServer")).isEqualTo(Map.of("user_peer", "third"));
        assertThat(jaas("QuorumLearner")).isEqualTo(Map.of("username", "peer", "password", "third"));
        assertThat(container.exports().get("SERVER_JVMFLAGS")).contains("login.config=" + BitnamiLogins.FILE);
    }

    private Map<String, ?> jaas(String section) throws Exception {
        // The server's reader of JAAS files defines it.
        System.setProperty("quorate.dollar", "$");
        URI file = container.file(BitnamiLogins.FILE).toUri();
        return Configuration.getInstance("JavaLoginConfig", new URIParameter(file))
                .getAppConfigurationEntry(section)[0]
                .getOptions();
    }

    @Test
    void onlyANewFirstServerRestrictsTheRootAndARestartDoesNotForgetIt() throws Exception {
        container.set("ZOO_ENABLE_AUTH=yes", "ZOO_SERVER_USERS=a", "ZOO_SERVER_PASSWORDS=b", "ZOO_SERVER_ID=2");
        container.start("bitnami");
        assertThat(container.exports()).doesNotContainKey("QUORATE_RESTRICT_ROOT");

        Files.delete(container.file("/bitnami/zookeeper/data/myid"));
        container.set("ZOO_SERVER_ID=1").start("bitnami");
        container.start("bitnami");
        assertThat(container.exports()).containsKey("QUORATE_RESTRICT_ROOT");
    }

    @Test
    void confluentVariablesMakeAnEnsemble() throws Exception {
        container.volumes("/var/lib/zookeeper/data", "/var/lib/zookeeper/log");
        container.set(
                "ZOOKEEPER_SERVER_ID=3",
                "ZOOKEEPER_CLIENT_PORT=32181",
                "ZOOKEEPER_SERVERS=a:2888:3888;b:2888:3888;c:2888:3888;",
                "ZOOKEEPER_GROUPS=1:2:3",
                "ZOOKEEPER_WEIGHTS=1;1;2",
                "ZOOKEEPER_PEER_PORT=2888",
                "KAFKA_HEAP_OPTS=-Xmx300m",
                "KAFKA_OPTS=-Dzookeeper.4lw.commands.whitelist=*",
                "KAFKA_JMX_PORT=9101",
                "KAFKA_JMX_OPTS=-Dcom.sun.management.jmxremote.authenticate=true");

        assertThat(container.startAs(3, "confluent").warnings()).isEmpty();
        assertThat(container.start("confluent"))
                .containsAllEntriesOf(Map.of(
                        "dataLogDir", "/var/lib/zookeeper/log",
                        "clientPort", "32181",
                        "server.3", "c:2888:3888",
                        "group.1", "1:2:3",
                        "weight.3", "2"));
        assertThat(container.exports().get("SERVER_JVMFLAGS"))
                .contains("jmxremote.port=9101", "authenticate=true")
                .doesNotContain("authenticate=false")
                .endsWith("-Xmx300m -Dzookeeper.4lw.commands.whitelist=*");
    }

    @Test
    void confluentServerWithOnlyATlsPortGetsNoOther() throws Exception {
        assertThat(container.set("ZOOKEEPER_SECURE_CLIENT_PORT=2182").start("confluent"))
                .containsEntry("secureClientPort", "2182")
                .doesNotContainKey("clientPort");
    }
}
