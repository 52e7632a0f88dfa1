package io.quorate.runtime.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each table row has a zoo.cfg line as people write it, the resulting value here, the value in Apache
/// ZooKeeper (checked live), and a part of the warning or error; `-` means none. The rest of the file
/// configures one of three servers.
final class SpellingsTest {
    private static final List<String> OTHERS = List.of(
            "clientPort=0", "initLimit=10", "syncLimit=5", "server.1=a:1:2", "server.2=b:1:2", "server.3=c:1:2");

    /// @param here reads the value that this server uses
    /// @param apache see {@link ApacheConfig}
    private record Effect(String key, Function<ServerConfig, @Nullable Object> here, String apache) {}

    private static final List<Effect> EFFECTS = List.of(
            new Effect("tickTime", config -> config.timing().tickMillis(), "getTickTime"),
            new Effect("initLimit", config -> config.timing().initLimitTicks(), "getInitLimit"),
            new Effect("syncLimit", config -> config.timing().syncLimitTicks(), "getSyncLimit"),
            new Effect(
                    "minSessionTimeout", config -> config.timing().minSessionTimeoutMillis(), "getMinSessionTimeout"),
            new Effect(
                    "maxSessionTimeout", config -> config.timing().maxSessionTimeoutMillis(), "getMaxSessionTimeout"),
            new Effect("maxClientCnxns", config -> config.clients().maxPerAddress(), "getMaxClientCnxns"),
            new Effect("clientPortListenBacklog", config -> config.clients().backlog(), "getClientPortListenBacklog"),
            new Effect(
                    "connectToLearnerMasterLimit",
                    config -> config.peers().limits().connectTicks(),
                    "getConnectToLearnerMasterLimit"),
            new Effect(
                    "observerMasterPort", config -> config.membership().observerMasterPort(), "getObserverMasterPort"),
            new Effect(
                    "autopurge.purgeInterval",
                    config -> config.storage().purgeInterval().toHours(),
                    "getPurgeInterval"),
            new Effect(
                    "autopurge.snapRetainCount", config -> config.storage().retainedSnapshots(), "getSnapRetainCount"),
            new Effect(
                    "reconfigEnabled", config -> config.membership().settings().reconfigurable(), "isReconfigEnabled"),
            new Effect("server.3", config -> config.membership().ensemble().voters(), ApacheConfig.STARTS),
            new Effect("leaderServes", config -> config.membership().service().leaderServes(), ApacheConfig.STARTS),
            new Effect("group.1", config -> config.membership().ensemble().voters(), ApacheConfig.STARTS),
            new Effect("peerType", config -> config.membership().own().role(), "getPeerType"),
            new Effect("skipACL", config -> config.auth().skipAcl(), "server.ZooKeeperServer#skipACL"),
            new Effect("forceSync", config -> config.storage().sync(), ApacheConfig.STARTS),
            new Effect(
                    "snapCount",
                    config -> config.storage().snapshotLimits().txns(),
                    "server.ZooKeeperServer#getSnapCount"),
            new Effect(
                    "snapSizeLimitInKb",
                    config -> config.storage().snapshotLimits().bytes(),
                    "server.ZooKeeperServer#getSnapSizeInBytes"),
            new Effect(
                    "preAllocSize",
                    config -> config.storage().preallocationBytes(),
                    "server.persistence.FilePadding#getPreAllocSize"),
            new Effect(
                    "fsync.warningthresholdms",
                    config -> config.storage().flushWarningMillis(),
                    "server.persistence.FileTxnLog#fsyncWarningThresholdMS"),
            new Effect(
                    "snapshot.compression.method",
                    config -> config.storage().snapshotForm().compression(),
                    "server.persistence.SnapStream#getStreamMode"),
            new Effect(
                    "enforceQuota",
                    config -> config.znodes().writes().enforceQuota(),
                    "server.ZooKeeperServer#enforceQuota"),
            new Effect(
                    "digest.enabled",
                    config -> config.znodes().writes().digests(),
                    "server.ZooKeeperServer#isDigestEnabled"),
            new Effect(
                    "fastleader.minNotificationInterval",
                    config -> config.peers().limits().minRepeatMillis(),
                    "server.quorum.FastLeaderElection#minNotificationInterval"),
            new Effect(
                    "connection_throttle_tokens",
                    config -> config.clients().throttling().connectionTokens().size(),
                    "server.BlueThrottle#DEFAULT_CONNECTION_THROTTLE_TOKENS"),
            new Effect("4lw.commands.whitelist", ServerConfig::fourLetterWords, ApacheConfig.STARTS),
            new Effect("admin.enableServer", config -> config.admin().enabled(), ApacheConfig.STARTS),
            new Effect(
                    "metricsProvider.className",
                    config -> !config.admin().metrics().isEmpty(),
                    "getMetricsProviderClassName"),
            new Effect("authProvider.1", config -> config.auth().schemes().named("x509") != null, ApacheConfig.STARTS));

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            tickTime=2000                                | 2000      | 2000         | -
            tickTime=2000 # two seconds                  | 2000      | refused      | tickTime=2000 # two seconds is read as 2000
            tickTime="2000"                              | 2000      | refused      | is read as 2000
            tickTime=2,000                               | refused   | refused      | tickTime=2,000 cannot be used
            tickTime=2s                                  | refused   | refused      | expected milliseconds, a whole number, such as 2000
            tickTime=                                    | 3000      | refused      | -
            tickTime=0                                   | refused   | refused      | tickTime is not set
            tickTime=-1                                  | refused   | refused      | tickTime=-1 cannot be used
            tickTime=2                                   | 2         | 2            | if you meant seconds, write 2000
            initLimit=-1                                 | refused   | -1           | initLimit=-1 cannot be used
            initLimit=20000                              | 20000     | 20000        | if you meant milliseconds, write 6
            syncLimit=5000                               | 5000      | 5000         | syncLimit=5000 is in ticks, so a hung server goes unnoticed for 4 h
            syncLimit=2147483647                         | refused   | 2147483647   | less than 25 days in total
            minSessionTimeout=2                          | 2         | 2            | if you meant ticks, write 6000
            minSessionTimeout=0                          | 1         | 0            | -
            minSessionTimeout=-5                         | 1         | -5           | -
            minSessionTimeout=90000                      | refused   | refused      | must not be larger than maxSessionTimeout
            maxSessionTimeout=20                         | refused   | refused      | must not be larger than maxSessionTimeout
            maxSessionTimeout=-1                         | 60000     | 60000        | -
            maxClientCnxns=-1                            | 0         | -1           | -
            maxClientCnxns=0                             | 0         | 0            | -
            maxClientCnxns=unlimited                     | refused   | refused      | or 0 for no limit
            clientPortListenBacklog=-5                   | -1        | -5           | -
            clientPortListenBacklog=0                    | -1        | 0            | -
            connectToLearnerMasterLimit=-1               | 0         | -1           | -
            observerMasterPort=-1                        | 0         | 0            | -
            observerMasterPort=70000                     | refused   | 70000        | observerMasterPort=70000 cannot be used
            autopurge.purgeInterval=-1                   | 0         | -1           | -
            autopurge.purgeInterval=1 # hour             | 1         | refused      | is read as 1
            autopurge.purgeInterval=90m                  | 1         | 1            | -
            autopurge.purgeInterval=2d                   | 48        | 48           | -
            autopurge.purgeInterval=86400000             | 86400000  | -425         | is in hours, which is 9863 years
            autopurge.purgeInterval=daily                | refused   | refused      | expected hours
            autopurge.snapRetainCount=1                  | 3         | 3            | 3 snapshots are kept
            reconfigEnabled=TRUE                         | true      | true         | -
            reconfigEnabled=yes                          | refused   | refused      | Choose 'true' or 'false.'
            reconfigEnabled=true # for now               | true      | refused      | is read as true
            server.3=c:1:2 # the third                   | 3         | refused      | server.3=c:1:2 # the third is read as c:1:2
            server.3=c:1:2:                              | 3         | starts       | -
            server.3=c:1:2;                              | 3         | starts       | -
            server.3=c:1:2:participant;0                 | 3         | starts       | -
            group.1=1:2:3:                               | 3         | starts       | -
            server.3=c:1                                 | refused   | refused      | does not have the form
            peerType=Participant                         | PARTICIPANT | PARTICIPANT | -
            peerType=voter                               | refused   | refused      | Unrecognised peertype: voter
            skipACL=yes                                  | true      | true         | every client may read and change every znode
            skipACL=yes # for now                        | false     | false        | comments on lines of their own. Using no
            skipACL=true                                 | false     | false        | expected yes or no
            zookeeper.skipACL=yes                        | false     | false        | zookeeper.skipACL has no effect in the file: remove the prefix and write skipACL
            forceSync=no                                 | false     | starts         | may be lost in a power failure
            forceSync=NO                                 | true      | starts         | forceSync=NO cannot be used: expected no or yes
            leaderServes=NO                              | true      | starts       | leaderServes=NO cannot be used: expected no or yes
            zookeeper.forceSync=no                       | true      | starts         | remove the prefix and write forceSync
            snapCount=7                                  | 7         | 7            | -
            snapCount=0                                  | 2         | 2            | -
            snapCount=-1                                 | 2         | 2            | -
            snapCount=50,000                             | 100000    | 100000       | snapCount=50,000 cannot be used: expected a number of txns. Using 100000
            snapCount=50000 # as before                  | 50000     | 100000       | is read as 50000: write comments on lines of their own
            snapCount="7"                                | 7         | 100000       | is read as 7
            snapCount=0X10                               | 16        | 16           | -
            skipACL="yes"                                | false     | false        | Using no
            digest.enabled="true"                        | false     | false        | Using false, as ZooKeeper does
            enforceQuota="true"                          | true      | false        | is read as true
            admin.enableServer="false"                   | false     | starts       | is read as false
            snapCount=3000000000                         | 100000    | 100000       | Using 100000
            zookeeper.snapCount=7                        | 100000    | 100000       | remove the prefix and write snapCount
            snapSizeLimitInKb=4000000000                 | 2199023254528 | 4096000000000 | -
            snapSizeLimitInKb=-1                         | 0         | -1024        | -
            preAllocSize=64M                             | 67108864  | 67108864     | preAllocSize=64M cannot be used: expected KiB. Using 65536
            preAllocSize=67108864                        | 68719476736 | 68719476736 | 64 GiB per log file
            fsync.warningthresholdms=-1                  | 0         | -1           | -
            fsync.warningthresholdms=99999999999         | 2147483647 | 99999999999 | -
            fsync.warningthresholdms=1s                  | 1000      | 1000         | Using 1000
            snapshot.compression.method=GZ               | GZIP      | GZIP         | -
            snapshot.compression.method=zip              | NONE      | CHECKED      | Snapshots are not compressed
            enforceQuota=True                            | true      | true         | -
            enforceQuota=yes                             | false     | false        | enforceQuota=yes cannot be used: expected true or false
            digest.enabled=on                            | false     | false        | Using false, as ZooKeeper does
            fastleader.minNotificationInterval=0         | 200       | 0            | Using 200
            fastleader.minNotificationInterval=300ms     | 200       | 200          | Using 200
            connection_throttle_tokens=-1                | 0         | -1           | -
            connection_throttle_tokens=5                 | 5         | 5            | -
            4lw.commands.whitelist=srvr,Ruok             | `[Ruok, srvr]` | starts    | contains unknown words: Ruok
            admin.enableServer=FALSE                     | false     | starts         | -
            admin.enableServer=yes                       | true      | starts         | Using true
            metricsProvider.className=com.example.Lost   | refused   | refused      | metrics provider class was not found
            authProvider.1=com.example.Lost              | false     | starts         | The server starts without this scheme
            authProvider.1=org.apache.zookeeper.server.auth.X509AuthenticationProvider | true | starts | -
            metricsProvider.className=org.apache.zookeeper.metrics.impl.NullMetricsProvider | false | org.apache.zookeeper.metrics.impl.NullMetricsProvider | -
            """)
    void lineHasTheExpectedEffect(String line, String here, String apache, String said) throws Exception {
        String key = line.substring(0, line.indexOf('='));
        Effect effect = EFFECTS.stream()
                .filter(candidate -> candidate.key().equals(KnownKeys.withoutPrefix(key)))
                .findFirst()
                .orElseThrow();
        Path file = write(key, line);

        assertThat(ApacheConfig.ask(file, effect.apache()))
                .as("Apache ZooKeeper")
                .isEqualTo(apache);

        String effective;
        List<String> sentences;
        try {
            ServerConfig config = ConfigReader.read(List.of(file.toString()), new Properties());
            effective = shown(effect.here().apply(config));
            sentences = config.warnings();
        } catch (InvalidConfigException e) {
            effective = ApacheConfig.REFUSED;
            sentences = List.of(String.valueOf(e.getMessage()));
        }
        assertThat(effective).isEqualTo(here);
        if (said.equals("-")) {
            assertThat(sentences).isEmpty();
        } else {
            assertThat(sentences).singleElement().asString().contains(said);
        }
    }

    private Path write(String key, String line) throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        return Files.writeString(
                directory.resolve("zoo.cfg"),
                Stream.concat(
                                OTHERS.stream().filter(other -> !other.startsWith(key + "=")),
                                Stream.of(line, "dataDir=" + directory))
                        .collect(Collectors.joining("\n")));
    }

    private static String shown(@Nullable Object value) {
        return value instanceof Set<?> words
                ? words.stream().map(String::valueOf).sorted().toList().toString()
                : String.valueOf(value);
    }
}
