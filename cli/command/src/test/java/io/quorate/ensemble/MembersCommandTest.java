package io.quorate.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ServerAddress;
import io.quorate.command.CommandRun;
import io.quorate.command.ThreeServers;
import io.quorate.harness.Eventually;
import io.quorate.launch.StatusCommand;
import io.quorate.probe.Probe;
import io.quorate.probe.ServerEntry;
import io.quorate.top.TopCommand;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `members` and `status` with one address, and the default whitelist.
@Timeout(180)
@SuppressWarnings("NullAway.Init") // each test has its own settings
final class MembersCommandTest {
    private static final String SUPER_USER = "super:super";
    private static final String SUPER_DIGEST =
            "DigestAuthenticationProvider.superDigest=super:gG7s8t3oDEtIqF6DM9LlI/R+9Ss=\n";

    @TempDir
    private Path directory;

    @AutoClose
    private ThreeServers servers;

    /// The server that the commands name.
    private int leader;

    private void start(boolean isReconfigurable) throws Exception {
        servers = new ThreeServers(
                        directory, "standaloneEnabled=false\nreconfigEnabled=" + isReconfigurable + "\n" + SUPER_DIGEST)
                .withDefaultAccess()
                .withListedClientPorts()
                .start()
                .awaitInSync();
        leader = servers.leader();
    }

    private CommandRun members(Object... arguments) {
        return CommandRun.of(
                new MembersCommand(),
                Stream.concat(Stream.of("-s", servers.address(leader)), Stream.of(arguments))
                        .toArray());
    }

    private CommandRun change(Object... arguments) {
        return members(Stream.concat(Stream.of("--auth", SUPER_USER), Stream.of(arguments))
                .toArray());
    }

    private void awaitListed(String pattern) {
        Eventually.passes(pattern, () -> assertThat(members().succeeded()).containsPattern(pattern));
    }

    @Test
    void aMemberIsRemovedAddedAndPromoted() throws Exception {
        start(true);
        int follower = leader % 3 + 1;
        awaitListed("(?m)^" + follower + " +127.0.0.1 +follower +yes +0 +" + servers.address(follower));
        assertThat(members("remove", follower).refused()).contains("Nothing was changed.", "super user");

        CommandRun removal = change("remove", follower);
        assertThat(removal.succeeded()).contains("is removed");
        assertThat(removal.err()).contains("2 voters survive no more failures than 1");
        assertThat(members("--json").succeeded().lines()).hasSize(2);
        Eventually.passes(
                "status shows the removal",
                () -> assertThat(CommandRun.of(new StatusCommand(), "-s", servers.connectString())
                                .succeeded())
                        .containsPattern(servers.address(follower) + " .* " + follower + " +\\(removed"));

        assertThat(change("add", follower, "zk9").refused()).contains("The members have different ports");
        assertThat(change("add", follower, servers.specification(follower), "--observer")
                        .succeeded())
                .contains("is an observer now");
        awaitListed("(?m)^" + follower + " +127.0.0.1 +observer +no ");
        servers.await(() -> change("promote", follower).exitCode() == 0);
        awaitListed("(?m)^" + follower + " +127.0.0.1 +follower +yes ");
        assertThat(change("add", follower, servers.specification(follower)).succeeded())
                .contains("is a member already");
    }

    @Test
    void anEnsembleWithoutClientAddressesPublishesNoneForANewMember() throws Exception {
        servers = new ThreeServers(directory, "reconfigEnabled=true\n" + SUPER_DIGEST)
                .start()
                .awaitInSync();
        leader = servers.leader();
        int follower = leader % 3 + 1;
        String _ = change("remove", follower, "--unchecked").succeeded();

        String line = servers.specification(follower).replaceFirst(";.*", "") + ";" + servers.address(follower);
        String _ = change("add", follower, line, "--observer").succeeded();

        awaitListed("(?m)^" + follower + " +127.0.0.1 +\\w+ +no ");
        assertThat(ServerEntry.in(Probe.PLAIN.ask(ServerAddress.parse(servers.address(leader)), "conf", 60_000)))
                .hasSize(3)
                .allMatch(entry -> entry.client().isEmpty());
    }

    @Test
    void aStepThatWouldLoseTheQuorumIsRefused() throws Exception {
        start(true);
        int stopped = leader % 3 + 1;
        int running = stopped % 3 + 1;
        servers.stop(stopped);
        servers.awaitInSync();
        awaitListed("(?m)^" + stopped + " +127.0.0.1 +unreachable +yes ");

        assertThat(change("remove", running).refused()).contains("Nothing was changed.", "no quorum");
        assertThat(change("remove", 9).refused()).contains("has no server 9");
        String _ = change("remove", stopped).succeeded();
        assertThat(change("add", stopped, servers.specification(stopped)).refused())
                .contains("is not in sync", "Start it first");
        assertThat(members("--json").succeeded().lines()).hasSize(2);
    }

    @Test
    void withoutReconfigurationOneAddressStillLeadsToAllMembers() throws Exception {
        start(false);
        int follower = leader % 3 + 1;
        assertThat(change("remove", follower).refused()).contains("reconfigEnabled=true");
        for (String invalid : List.of("add 4", "add zk4 zk4", "remove", "fire 1", "promote 1 --observer")) {
            assertThat(members((Object[]) invalid.split(" ", -1)).failed(2)).startsWith("Usage: ");
        }

        String address = servers.address(follower);
        assertThat(CommandRun.of(new StatusCommand(), "--all", "-s", address).succeeded())
                .containsPattern(servers.address(leader) + " +LEADING .* " + leader + " +127.0.0.1");
        assertThat(CommandRun.of(new StatusCommand(), "--json", "-s", address)
                        .succeeded()
                        .lines())
                .singleElement()
                .asString()
                .contains("\"id\":" + follower, "\"other_members\":[");
        try (Socket replaced = ThreeServers.closedPort()) {
            String outdated = address + "," + servers.address(leader) + ",127.0.0.1:" + replaced.getLocalPort();
            assertThat(CommandRun.of(new MembersCommand(), "-s", outdated).succeeded())
                    .contains(servers.address(follower % 3 + 1));
        }
        servers.stop();
        assertThat(members().refused()).contains("The members are unknown", "does not reply");
        assertThat(CommandRun.of(new TopCommand(), "--count", 1, "-s", address).exitCode())
                .isOne();
    }
}
