package io.quorate.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.AtApacheServer;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Commands about a znode with everything below it, at Apache's server.
final class SubtreeCommandsTest extends AtApacheServer {
    @BeforeEach
    void plant() throws Exception {
        for (String path : List.of("/app", "/app/config", "/app/config/db", "/app/locks", "/app/locks/lock-1")) {
            run("create", path, "data of " + path);
        }
    }

    private Outcome run(String... words) throws Exception {
        return Outcome.at(server.address(), List.of(words));
    }

    /// Without what is told of the connection.
    private String out(String... words) throws Exception {
        Outcome outcome = run(words);
        assertThat(outcome.err()).isEmpty();
        return outcome.settled().out().replaceFirst("Connecting to .*\n", "");
    }

    @Test
    void aTreeIsDrawn() throws Exception {
        assertThat(out("tree", "/app")).isEqualTo("""
                /app
                ├── config
                │   └── db
                └── locks
                    └── lock-1
                """);
        assertThat(out("tree", "-d", "1", "/app")).doesNotContain("db");
    }

    @Test
    void whoTakesMostIsFirst() throws Exception {
        assertThat(out("du", "/app").lines().map(String::strip))
                .containsExactly(
                        "bytes       znodes",
                        "43            2  /app/locks",
                        "41            2  /app/config",
                        "96            5  /app");
    }

    @Test
    void znodesAreFoundByNameAndByContent() throws Exception {
        assertThat(out("find", "/", "lock-*")).isEqualTo("/app/locks/lock-1\n");
        assertThat(out("find", "/app", "d?")).isEqualTo("/app/config/db\n");
        assertThat(out("grep", "CONFIG/db", "/app")).isEmpty();
        assertThat(out("grep", "-i", "CONFIG/db", "/app")).isEqualTo("/app/config/db: data of /app/config/db\n");
    }

    @Test
    void aCopyHasEverythingButTheHistory() throws Exception {
        assertThat(run("cp", "/app", "/copy").err()).startsWith("Copied 5 znodes\n");
        assertThat(out("get", "/copy/config/db")).isEqualTo("data of /app/config/db\n");
        assertThat(run("cp", "/app/config", "/copy").err())
                .isEqualTo("/copy exists already; use -f to overwrite it.\n");
        assertThat(run("cp", "/app", "/app/below").err()).isEqualTo("/app/below is /app itself or below it.\n");
    }

    @Test
    void aMoveLeavesNothingBehind() throws Exception {
        assertThat(run("mv", "/app/locks", "/moved").err()).startsWith("Moved 2 znodes\n");
        assertThat(out("ls", "-R", "/")).contains("/moved/lock-1\n").doesNotContain("/app/locks");
        assertThat(run("mv", "/moved", "/app").exitCode()).isEqualTo(1);
        assertThat(out("ls", "/moved")).isEqualTo("[lock-1]\n");
    }

    @Test
    void theOwnerOfAProtectedSubtreeCopiesIt() throws Exception {
        Outcome.ofQuorate(server.address(), "--auth", "ada:secret", "setAcl", "/app", "auth::cdrwa,world:anyone:r");
        Outcome.ofQuorate(server.address(), "--auth", "ada:secret", "cp", "/app", "/copy");
        assertThat(out("getAcl", "-s", "/copy")).contains("ada", "aclVersion = 0", "numChildren = 2");
    }
}
