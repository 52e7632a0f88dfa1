package io.quorate.teams;

import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.ThreeServers;
import io.quorate.init.InitCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Declared teams, and what the commands refuse. The acceptance tests use stock clients.
@Timeout(180)
final class TeamCommandTest {
    @TempDir
    Path directory;

    private static CommandRun run(String line, Object... access) {
        Object command = line.startsWith("team")
                ? new TeamCommand()
                : line.startsWith("user") ? new UserCommand() : new AuthCommand();
        return CommandRun.of(
                command,
                Stream.concat(Stream.of(line.split(" ")).skip(1), Stream.of(access))
                        .toArray());
    }

    @Test
    void theTeamsOfInitAreAppliedAndMistakesChangeNothing() throws Exception {
        Path files = directory.resolve("ensemble/teams");
        assertThat(CommandRun.of(
                                new InitCommand(),
                                "--dir",
                                directory.resolve("ensemble"),
                                "--team",
                                "pay=/pay",
                                "--team",
                                "kafka=/systems/kafka",
                                "zk1")
                        .succeeded())
                .contains("team apply");
        Path list = files.resolve("teams");
        Files.writeString(
                list,
                "\uFEFF"
                        + Files.readString(list)
                                .replace("/pay", "\t/pay/\u00a0--bytes 1M # payments")
                                .replace("\n", "\r\n\r\n"));
        try (var servers =
                new ThreeServers(directory, "").withListedClientPorts().start()) {
            Object[] local = {"--config", servers.config(1)};
            Object[] admin = {
                "--server",
                servers.address(2),
                "--auth",
                "admin:" + Files.readString(files.resolve("admin.password")).strip()
            };
            assertThat(run("auth enable", "--server", servers.address(1)).refused())
                    .contains("Not allowed");
            assertThat(run("team add pay /pay", local).refused()).contains("auth enable");

            String applied = run("team apply " + list, local).succeeded();

            assertThat(run("team apply " + list, admin).succeeded())
                    .isEqualTo(applied)
                    .contains("/systems/kafka, which is protected");
            String before = run("user list --json", admin).succeeded();
            Map<String, String> refusals = Map.of(
                    "team add other /pay/part", "cannot overlap",
                    "team add other /systems", "cannot overlap",
                    "team add other /", "cannot be /",
                    "team add admin /a", "is an administrator",
                    "team add other /a --bytes lots", "expected a number",
                    "user add super", "cannot be a name",
                    "user grant kafka read /open", "in no team's subtree",
                    "user revoke admin --yes", "No administrator",
                    "auth enforce /pay/part", "not the root",
                    "auth disable --json", "--yes");
            refusals.forEach((line, message) ->
                    assertThat(run(line, admin).err()).as(line).contains(message));
            assertThat(run("user list --json", admin).succeeded())
                    .isEqualTo(before)
                    .contains("also for SASL");

            assertThat(run("user revoke pay --yes", local).refused()).contains("are unknown. Log in");
            assertThat(run("user delete pay --yes", local).refused()).contains("are unknown. Log in");
            run("user delete pay --yes", admin).succeeded();
            assertThat(run("team list", admin).succeeded()).containsPattern("pay +/pay +protected +1 +0 of 1,048,576");
            Files.writeString(list, Files.readString(list) + "late /late\n");
            Files.writeString(files.resolve("late.password"), "late");
            CommandRun again = run("team apply " + list, admin);
            assertThat(again.refused()).contains("pay is not set up", "revoked");
            assertThat(again.out()).contains("/late, which is protected");

            run("user add pay --password-file " + files.resolve("pay.password"), admin)
                    .succeeded();
            assertThat(run("team apply " + list, admin).succeeded()).contains("/pay, which is protected");
        }
    }

    @Test
    void aLimitThatIsExceededIsNotTurnedOnButStaysAsItIs() throws Exception {
        try (var servers =
                new ThreeServers(directory, "").withListedClientPorts().start()) {
            Path password = Files.writeString(directory.resolve("password"), "secret");
            run("auth enable --password-file " + password, "--config", servers.config(1))
                    .succeeded();
            Object[] admin = {"--server", servers.address(2), "--auth", "admin:secret"};
            ZooKeeper client = servers.connect();
            String _ = client.create("/app", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            run("team add app /app --znodes 2", admin).succeeded();
            for (String path : List.of("/app/a", "/app/b")) {
                String _ = client.create(path, null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }

            assertThat(run("auth enforce /app --yes", admin).refused()).contains("quorate team limit app");

            run("team limit app --znodes 2", admin).succeeded();
            run("team limit app --znodes 3", admin).succeeded();
            assertThat(run("auth enforce /app --yes", admin).succeeded()).contains("is protected");
        }
    }
}
