package io.quorate.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apache.ApacheServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Command lines of ZooKeeper in `quorate shell`, at Apache's server.
@Timeout(60)
final class OlderFormsTest {
    @AutoClose
    private static ApacheServer server;

    @BeforeAll
    static void start(@TempDir Path directory) {
        server = new ApacheServer(directory);
    }

    private static Outcome run(String line) throws Exception {
        return Outcome.ofQuorate(server.address(), line.split(" ", -1));
    }

    private static Outcome succeeded(String line) throws Exception {
        Outcome outcome = run(line);
        assertThat(outcome.exitCode()).as(line + ": " + outcome.err()).isZero();
        return outcome;
    }

    @Test
    void aVersionAfterThePathIsNoSecondZnodeToDelete() throws Exception {
        succeeded("touch /7 /8 /q /q/v /q/w /q/x");
        assertThat(run("delete /q/v 7").err()).contains("delete -v 7 /q/v", "has version 0, not 7");
        assertThat(Outcome.at(server.address(), List.of("delete", "/q/v", "7")).exitCode())
                .isEqualTo(1);
        succeeded("delete /q/v 0");
        succeeded("delete /q/w -1");
        assertThat(succeeded("ls /").out()).contains("7\n");
        succeeded("delete /q/x /7 8");
        assertThat(succeeded("ls /q").out()).isEmpty();
        assertThat(succeeded("ls /").out()).doesNotContain("7", "8");
    }

    @Test
    void aVersionAfterTheDataMustMatch() throws Exception {
        succeeded("create /versioned old");
        assertThat(succeeded("set /versioned new 0").err()).contains("set -v 0 /versioned");
        assertThat(run("set /versioned room 7").err()).contains("has version 1, not 7");
        assertThat(succeeded("get /versioned").out()).isEqualTo("new\n");
    }

    @Test
    void trueAfterThePathAsksForAWatchUnlessItIsAZnode() throws Exception {
        succeeded("put /watched/child hello");
        assertThat(succeeded("get /watched/child true").out()).isEqualTo("hello\n");
        assertThat(succeeded("ls /watched watch").out()).isEqualTo("child\n");
        assertThat(succeeded("stat /watched false").err()).contains("stat -w /watched");
        assertThat(run("get /watched typo").exitCode()).isEqualTo(1);
        succeeded("create /true second");
        assertThat(succeeded("get /watched/child true").out()).contains("hello", "second");
    }

    @Test
    void anAclThatTheServerAcceptsIsSet() throws Exception {
        succeeded("create /nothing x world:anyone:cdrwa,ip:10.0.0.1:,");
        assertThat(succeeded("getAcl /nothing").out()).isEqualTo("world:anyone:cdrwa\nip:10.0.0.1:\n");
        // The length of SHA-256 and SHA3-256, which servers can be configured to use.
        assertThat(succeeded("setAcl /nothing digest:user:" + "A".repeat(43) + "=:cdrwa")
                        .err())
                .isEqualTo("Changed the ACL of /nothing\n");
    }

    @Test
    void credentialsThatTheServerAcceptsAreSent() throws Exception {
        succeeded("addauth ip");
        assertThat(succeeded("addauth digest secret").err()).contains("USER:PASSWORD");
    }

    @Test
    void aMissingQuotaIsNoFailure() throws Exception {
        succeeded("create /free");
        assertThat(run("listquota /free"))
                .isEqualTo(new Outcome("", "There is no quota for /free. `setquota` sets one.\n", 0));
        assertThat(run("--output json listquota /free"))
                .isEqualTo(new Outcome("{\"path\":\"/free\",\"quota\":null}\n", "", 0));
    }

    @Test
    void anUnreadableTopIsListedBeforeTheError() throws Exception {
        succeeded("create /secret x ip:10.0.0.1:cdrwa");
        Outcome tree = Outcome.at(server.address(), List.of("tree", "/secret"));
        assertThat(tree.out()).contains("\n/secret\n");
        assertThat(tree.exitCode()).isEqualTo(1);
        assertThat(run("tree /secret").out()).isEqualTo("/secret\n");
        assertThat(run("ls -R /secret").out()).isEqualTo("/secret\n");
        assertThat(run("--output json ls -R /secret").out()).isEqualTo("{\"path\":\"/secret\"}\n");
    }
}
