package io.quorate.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.ThreeServers;
import io.quorate.launch.StatusCommand;
import io.quorate.top.TopCommand;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The commands get the conditions from servers with the default whitelist.
@Timeout(120)
final class LiveConditionsTest {
    private static final long POLL_NANOS = 500_000_000;

    @TempDir
    Path directory;

    private static void awaitOutput(String text, Supplier<CommandRun> command) {
        while (!command.get().out().contains(text)) {
            assertThat(Thread.currentThread().isInterrupted()).as(text).isFalse();
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    @Test
    void aServerWithoutALeaderSaysWhy() throws Exception {
        try (ThreeServers servers =
                new ThreeServers(directory, "").withDefaultAccess().start()) {
            servers.stop(2);
            servers.stop(3);
            String address = servers.address(1);
            String sentence = "This server has no leader and serves no clients";

            awaitOutput(
                    "CRITICAL not_serving on " + address + ": " + sentence + ": 1 of 3 voters can be reached.",
                    () -> CommandRun.of(new TopCommand(), "--server", address, "--count", 1));
            awaitOutput(
                    "not_serving: " + sentence,
                    () -> CommandRun.of(new DoctorCommand(), servers.config(1), "--server", address));
        }
    }

    @Test
    void aDedicatedLeaderIsHealthyAndCountsForTheQuorum() throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "leaderServes=no")
                .withDefaultAccess()
                .start()
                .awaitInSync()) {
            String all = "--server=" + servers.connectString();
            int follower = servers.leader() % 3 + 1;
            int other = follower % 3 + 1;

            assertThat(CommandRun.of(new DoctorCommand(), all).out())
                    .contains(servers.address() + ": leader")
                    .doesNotContain("ERROR");
            assertThat(CommandRun.of(new StatusCommand(), all, "--all").succeeded())
                    .contains("LEADING");
            assertThat(CommandRun.of(new StatusCommand(), all, "--can-stop", follower)
                            .succeeded())
                    .startsWith("Yes");
            CommandRun ofFollower = CommandRun.of(new StatusCommand(), "--server", servers.address(follower));
            assertThat(ofFollower.exitCode()).isEqualTo(1);
            assertThat(ofFollower.err()).contains("The leader is not among the servers that replied.");

            servers.stop(other);
            assertThat(CommandRun.of(new StatusCommand(), all, "--can-stop", follower)
                            .exitCode())
                    .isEqualTo(1);
        }
    }
}
