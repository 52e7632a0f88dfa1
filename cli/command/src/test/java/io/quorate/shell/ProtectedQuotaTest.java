package io.quorate.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.AtApacheServer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An operator protects `/zookeeper/quota`, and a team tries to change its quota.
final class ProtectedQuotaTest extends AtApacheServer {
    private static final String PROTECT = "setAcl /zookeeper/quota auth::cdrwa world:anyone:r";

    private Outcome as(String user, String line) throws Exception {
        return Outcome.ofQuorate(
                server.address(),
                Stream.concat(Stream.of("--auth", user + ":password"), Stream.of(line.split(" ", -1)))
                        .toArray(String[]::new));
    }

    private String asOperator(String line) throws Exception {
        Outcome outcome = as("ops", line);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }

    @BeforeEach
    void createZnodes() throws Exception {
        asOperator("touch /teams /teams/a /teams/b /teams/a/data");
    }

    @Test
    void aNewQuotaIsProtectedAlsoBelowTheOpenZnodesOfAnOlderOne() throws Exception {
        asOperator("setquota -n 5 /teams/b");
        asOperator(PROTECT);
        asOperator("setquota -n 5 /teams/a");

        for (String line : new String[] {"delquota /teams/a", "delquota -n /teams/a", "setquota -n 99 /teams/a"}) {
            assertThat(as("team", line).err()).as(line).startsWith("No permission");
        }
        assertThat(asOperator("listquota /teams/a")).contains("znodes  2, soft limit 5");
        assertThat(as("team", "listquota /teams/a/data").err()).contains("the quota of /teams/a.");

        asOperator("delquota /teams/a");
        assertThat(asOperator("ls /zookeeper/quota/teams")).isEqualTo("b\n");
    }

    @Test
    void aRefusedDelquotaChangesNothing() throws Exception {
        asOperator("setquota -n 5 /teams/a");
        asOperator(PROTECT);

        assertThat(as("team", "delquota /teams/a").err()).contains("`getAcl /zookeeper/quota` shows");
        assertThat(asOperator("listquota /teams/a")).contains("soft limit 5");
    }

    @Test
    void anAclWithHiddenHashesIsNotCopied() throws Exception {
        asOperator("setAcl /zookeeper/quota auth::cdrwa world:anyone:cr");

        assertThat(as("team", "setquota -n 5 /teams/a").err()).contains("permission admin");
        assertThat(asOperator("ls /zookeeper/quota")).isEmpty();
    }
}
