package io.quorate.runtime.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares a configuration file at start-up with a changed version.
final class ConfigReloadTest {
    @TempDir
    Path directory;

    private ConfigReload revision(String start, String now) throws Exception {
        String common = "dataDir=" + directory + "\nclientPort=2181\n";
        return reload(directory.resolve("zoo.cfg"), common + start, common + now, new Properties());
    }

    static ConfigReload reload(Path file, String start, String now, Properties system) throws InvalidConfigException {
        var entries = ConfigText.parse(start, null).entries();
        return ConfigReload.of(
                file, entries, entries, ConfigText.parse(now, null).entries(), Key.Trait.RELOADABLE, system);
    }

    @Test
    void limitsApplyAtOnceAndOtherKeysAfterRestart() throws Exception {
        ConfigReload revision = revision(
                "tickTime=2000\nmaxClientCnxns=5\nslowRequestMillis=9\n",
                "tickTime=3000\nmaxClientCnxns=7\nsnapCount=12\n");
        assertThat(revision.changed()).isEqualTo(Map.of("maxClientCnxns", "7", "slowRequestMillis", "(not set)"));
        assertThat(revision.needRestart()).containsExactly("snapCount", "tickTime");
        assertThat(revision.config().clients().maxPerAddress()).isEqualTo(7);
        assertThat(revision.config().clients().slowRequestMillis()).isEqualTo(1000);
        assertThat(revision.config().timing().tickMillis()).isEqualTo(2000);
        assertThat(revision.config().storage().snapshotLimits().txns()).isEqualTo(100_000);
    }

    @Test
    void invalidFileIsRejected() {
        assertThatThrownBy(() -> revision("", "maxClientCnxns=7\ntickTime=soon\n"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("tickTime");
    }

    @Test
    void misspelledKeyIsReported() throws Exception {
        assertThat(revision("hostName=a\n", "hostName=a\nmaxClientCnxn=7\n").warnings())
                .isEqualTo(List.of("maxClientCnxn is not a known key and has no effect; did you mean maxClientCnxns?"));
    }

    @Test
    void aNewWarningIsReportedWhateverItsWording() throws Exception {
        assertThat(revision("forceSync=no\n", "forceSync=no\nmaxBatchSize=5\n").warnings())
                .singleElement()
                .asString()
                .endsWith("maxBatchSize.");
    }

    @Test
    void reconfigurationIsNotAChange() throws Exception {
        Path members = Files.writeString(directory.resolve("zoo.cfg.dynamic.100000000"), "server.1=h:1:2;2181\n");
        ConfigReload revision = revision("server.1=h:1:2;2181\npeerType=participant\n", "dynamicConfigFile=" + members);
        assertThat(revision.changed()).isEmpty();
        assertThat(revision.needRestart()).isEmpty();
    }

    @Test
    void aTypoLiftsNoLimitButOneFromTheStartIsTolerated() throws Exception {
        for (String typo : List.of("enforceQuota=ture", "maxCnxns=1O", "logLevel=LOUD")) {
            assertThatThrownBy(() -> revision("enforceQuota=true\nmaxCnxns=10\n", typo))
                    .hasMessageStartingWith(typo)
                    .hasMessageNotContaining("Using");
            assertThat(revision(typo, typo + "\nmaxClientCnxns=7").changed()).containsOnlyKeys("maxClientCnxns");
        }
    }

    @Test
    void switchingFailoverOnOrOffNeedsARestart() throws Exception {
        ConfigReload revision = revision("maxClientHoldMillis=0", "leaderTimeoutMillis=800");
        assertThat(revision.changed()).isEmpty();
        assertThat(revision.needRestart()).containsExactly("leaderTimeoutMillis", "maxClientHoldMillis");
    }

    @Test
    void anEditedListOfServersNeedsARestart() throws Exception {
        assertThat(revision("server.1=h:1:2", "server.1=h:3:4").needRestart()).containsExactly("the list of servers");
    }
}
