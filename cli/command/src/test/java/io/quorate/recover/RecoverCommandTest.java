package io.quorate.recover;

import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.command.CommandRun;
import io.quorate.command.ThreeServers;
import io.quorate.command.VanishingFiles;
import io.quorate.ensemble.RejoinCommand;
import io.quorate.launch.StatusCommand;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Rejoin;
import io.quorate.runtime.StartFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `quorate recover` on server 3 of real servers. Servers 1 and 2 are lost with a newer write, and return.
@Timeout(300)
final class RecoverCommandTest {
    private static final int SURVIVOR = 3;

    @TempDir
    Path directory;

    @AutoClose
    @SuppressWarnings("NullAway.Init") // each test has its own settings
    private ThreeServers servers;

    private CommandRun recover(Object... options) {
        List<Object> arguments = new ArrayList<>(List.of(servers.config(SURVIVOR), "--yes"));
        arguments.addAll(List.of(options));
        return CommandRun.of(new RecoverCommand(), arguments.toArray());
    }

    /// Retries, as a busy machine may change the leader.
    private static void create(ZooKeeper client, String path, CreateMode mode) throws Exception {
        while (true) {
            try {
                String _ = client.create(path, null, OPEN_ACL_UNSAFE, mode);
                return;
            } catch (KeeperException.NodeExistsException _) {
                return;
            } catch (KeeperException.ConnectionLossException _) {
                // Try again.
            }
        }
    }

    private List<String> children(int id) throws Exception {
        ZooKeeper client = servers.connect(id);
        try {
            while (true) {
                try {
                    client.sync("/");
                    return client.getChildren("/", false);
                } catch (KeeperException.ConnectionLossException _) {
                    // Try again.
                }
            }
        } finally {
            client.close();
        }
    }

    /// Leaves the survivor stopped and the others running.
    private void writeWithAndWithoutSurvivor() throws Exception {
        ZooKeeper client = servers.connect(1);
        create(client, "/kept", PERSISTENT);
        create(client, "/lock", EPHEMERAL);
        assertThat(children(SURVIVOR)).contains("kept", "lock");
        servers.stop(SURVIVOR);
        create(client, "/lost", PERSISTENT);
        assertThat(children(2)).contains("lost");
        client.close();
    }

    private void startAloneAndWrite() throws Exception {
        servers.launch(SURVIVOR);
        servers.await(() -> servers.status(SURVIVOR).serving());
        ZooKeeper client = servers.connect(SURVIVOR);
        create(client, "/new", PERSISTENT);
        client.close();
    }

    @Test
    void theSurvivorServesAloneUntilItsConfigurationIsPutBack() throws Exception {
        servers = new ThreeServers(directory, "group.1=1:2:3\n").start();
        Path config = servers.config(SURVIVOR);
        Files.setPosixFilePermissions(config, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(config.resolveSibling("java.env"), "ZK_SERVER_HEAP=1200");
        VanishingFiles.during(
                List.of(Files.createFile(servers.log(SURVIVOR).resolve("version-2/unfinished-test"))),
                directory.resolve("aside"),
                () -> assertThat(recover().refused()).contains("The server must be stopped"));
        writeWithAndWithoutSurvivor();
        servers.stop();
        servers.launch(2);
        assertThat(recover().refused()).contains("the data of servers 2 and 3 makes a quorum");
        servers.stop(2);
        Files.writeString(Path.of(config + ".before-recovery-100300"), "# of an abandoned recovery\n");

        assertThat(recover().succeeded())
                .contains("Server 1 cannot be reached", "Recovered at epoch 100300", "cp " + config)
                .contains("zkServer.sh --config " + config.getParent() + " start " + config);
        assertThat(recover().refused()).contains("No recovery is needed");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(config)))
                .isEqualTo("rw-------");
        startAloneAndWrite();
        assertThat(children(SURVIVOR)).containsExactlyInAnyOrder("zookeeper", "kept", "new");

        for (int id : List.of(1, 2)) {
            servers.launch(id);
            servers.await(() -> servers.status(id).rejoining().reason() == Rejoin.SUPERSEDED);
        }
        servers.await(() -> CommandRun.of(new StatusCommand(), "--server", servers.connectString())
                .err()
                .contains("Server 3 serves as the only voter. To end that, put"));
        Files.copy(Path.of(config + ".before-recovery-100300"), config, StandardCopyOption.REPLACE_EXISTING);
        servers.stop(SURVIVOR);
        servers.start();
        for (int id : ThreeServers.IDS) {
            assertThat(children(id)).containsExactlyInAnyOrder("zookeeper", "kept", "new");
            assertThat(servers.log(id).resolve("version-2")).isDirectoryContaining("glob:**/replaced-*-log.*");
        }
    }

    @Test
    void withReconfigurationLostServersReturnAndGetTheirVotesBack() throws Exception {
        servers = new ThreeServers(directory, "reconfigEnabled=true\nskipACL=yes\n").start();
        writeWithAndWithoutSurvivor();
        servers.stop();
        String members = recover().succeeded().replaceFirst("(?s).*reconfig -members '(.*)'.*", "$1");
        startAloneAndWrite();
        servers.start();
        servers.await(() ->
                Stream.of(1, 2).noneMatch(id -> servers.status(id).config().mayLead(new ServerId(id))));
        reconfigure(members);
        servers.stop(SURVIVOR);
        assertThat(children(1)).containsExactlyInAnyOrder("zookeeper", "kept", "new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"static", "kept", "dynamic", "directory"})
    void aRecoveredServerDoesNotStartBesideTheLostServersAndItsRecoveryCanBeUndone(String members) throws Exception {
        servers = new ThreeServers(directory, members.matches("d.*") ? "reconfigEnabled=true\n" : "");
        Path config = servers.config(SURVIVOR);
        if (members.equals("directory")) {
            Files.writeString(config, "reconfigDirectory=" + servers.data(SURVIVOR), StandardOpenOption.APPEND);
        }
        servers.start();
        writeWithAndWithoutSurvivor();
        assertThat(recover().refused()).contains("The ensemble has a leader");
        servers.stop();
        String command = "quorate rejoin 3 --config " + config;
        assertThat((members.equals("kept") ? recover("--keep-members") : recover()).succeeded())
                .contains(command);
        servers.launch(1);
        servers.launch(2);
        servers.awaitInSync();

        assertThatExceptionOfType(StartFailedException.class)
                .isThrownBy(() -> servers.launch(SURVIVOR))
                .withMessageContainingAll("the servers [1, 2] serve without it", command);

        assertThat(CommandRun.of(new RejoinCommand(), SURVIVOR, "--config", config, "--yes")
                        .succeeded())
                .contains("The recovery is undone");
        servers.start().awaitInSync();
        for (int id : ThreeServers.IDS) {
            assertThat(children(id)).contains("kept", "lost");
        }
        assertThat(servers.log(SURVIVOR).resolve("version-2")).isDirectoryContaining("glob:**/replaced-*-log.*");
    }

    private String refusedStart() {
        return String.valueOf(assertThatExceptionOfType(StartFailedException.class)
                .isThrownBy(() -> servers.launch(SURVIVOR))
                .actual()
                .getMessage());
    }

    private void startLostServers() throws Exception {
        servers.launch(1);
        servers.launch(2);
        servers.awaitInSync();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedStartHoldsUntilTheRecoveryIsRepeated(boolean keepsMembers) throws Exception {
        servers = new ThreeServers(directory, "").start();
        Path config = servers.config(SURVIVOR);
        String former = Files.readString(config);
        writeWithAndWithoutSurvivor();
        servers.stop();
        Object[] options = keepsMembers ? new Object[] {"--keep-members"} : new Object[0];
        String _ = recover(options).succeeded();
        startLostServers();
        String _ = refusedStart();
        servers.stop();

        assertThat(refusedStart()).contains("quorate rejoin 3", "stop those servers, and run `quorate recover");

        String steps = recover(options).succeeded();
        if (!keepsMembers) {
            assertThat(Path.of(steps.replaceFirst("(?s).* cp (\\S+) .*", "$1"))).hasContent(former);
            return;
        }
        servers.launch(SURVIVOR);
        servers.launch(1);
        assertThat(children(1)).containsExactlyInAnyOrder("zookeeper", "kept");
    }

    @Test
    void aLostServerWithALaterEpochPreventsTheFirstStartWithoutALeader() throws Exception {
        servers = new ThreeServers(directory, "").start();
        writeWithAndWithoutSurvivor();
        servers.stop();
        String _ = recover().succeeded();
        startLostServers();
        servers.stop();
        servers.launch(1);

        assertThat(refusedStart()).contains("the servers [1]", "undo the recovery");
    }

    @Test
    void aRecoveredObserverDoesNotStartBesideServingVoters() throws Exception {
        servers = new ThreeServers(directory, "");
        for (int id : ThreeServers.IDS) {
            Path config = servers.config(id);
            Files.writeString(config, Files.readString(config).replaceFirst("server\\.3=.*", "$0:observer"));
        }
        servers.start();
        assertThat(children(SURVIVOR)).contains("zookeeper");
        servers.stop();
        String steps = recover().succeeded();
        servers.launch(1);
        servers.launch(2);
        ZooKeeper client = servers.connect(1);
        create(client, "/later", PERSISTENT);
        client.close();

        assertThat(refusedStart()).contains("the servers [1, 2]", "quorate rejoin 3");
        assertThat(steps).contains("quorate rejoin 3").doesNotContain("is final");

        assertThat(CommandRun.of(new RejoinCommand(), SURVIVOR, "--config", servers.config(SURVIVOR), "--yes")
                        .succeeded())
                .contains("The recovery is undone");
        servers.start();
        assertThat(children(SURVIVOR)).contains("later");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptiedServerDoesNotStartWithTheMembersOfItsRecovery(boolean reconfigurable) throws Exception {
        servers = new ThreeServers(directory, "reconfigEnabled=" + reconfigurable + "\n").start();
        writeWithAndWithoutSurvivor();
        servers.stop();
        String steps = recover().succeeded();
        for (Path files : List.of(servers.data(SURVIVOR), servers.log(SURVIVOR))) {
            Files.move(files.resolve("version-2"), files.resolve("version-2.old"));
        }
        Path copy = Path.of(servers.config(SURVIVOR) + ".before-recovery-100300");

        assertThat(refusedStart()).contains("mv " + copy);
        assertThat(steps.contains("only while it serves")).isEqualTo(!reconfigurable);

        Files.move(copy, servers.config(SURVIVOR), StandardCopyOption.REPLACE_EXISTING);
        servers.start();
        assertThat(children(SURVIVOR)).contains("kept", "lost");
    }

    @Test
    void replacementsWithoutWritesDoNotPreventTheFirstStart() throws Exception {
        servers = new ThreeServers(directory, "").start();
        writeWithAndWithoutSurvivor();
        servers.stop();
        String _ = recover("--keep-members").succeeded();
        for (int id : List.of(1, 2)) {
            for (Path files : List.of(servers.data(id), servers.log(id))) {
                Files.move(files.resolve("version-2"), files.resolve("version-2.old"));
            }
            servers.launch(id);
        }
        servers.awaitInSync();

        servers.start().awaitInSync();

        assertThat(children(1)).containsExactlyInAnyOrder("zookeeper", "kept");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {2, SURVIVOR})
    void afterAStandaloneStartTheOperatorChoosesBetweenTwoHistories(int alone) throws Exception {
        servers = new ThreeServers(directory, "").start();
        writeWithAndWithoutSurvivor();
        servers.stop();
        String members = Files.readString(servers.config(alone));
        Files.writeString(servers.config(alone), members.replaceAll("(?m)^server\\..*", ""));
        for (int starts = 0; starts < 3; starts++) {
            servers.launch(alone);
            servers.await(() -> servers.status(alone).serving());
            servers.stop(alone);
        }
        Files.writeString(servers.config(alone), members);
        servers.launch(2);

        assertThat(recover("--keep-members").succeeded())
                .contains("That is another history", "The writes that only server 2 has");
    }

    private void reconfigure(String members) throws Exception {
        var admin = new ZooKeeperAdmin(servers.address(SURVIVOR), 40_000, _ -> {});
        while (servers.status(SURVIVOR).config().groups() != null) {
            try {
                byte[] _ = admin.reconfigure(null, null, members, -1, null);
            } catch (KeeperException.ConnectionLossException
                    | KeeperException.NewConfigNoQuorum
                    | KeeperException.ReconfigInProgress _) {
                // Try again.
            }
        }
        admin.close();
        servers.await(
                () -> Stream.of(1, 2).allMatch(id -> servers.status(id).config().groups() == null));
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePrintedStepsBringTheDataOfAnObserverToNewVoters(boolean reconfigurable) throws Exception {
        servers = new ThreeServers(directory, "skipACL=yes\nreconfigEnabled=" + reconfigurable + "\n");
        List<String> former = new ArrayList<>();
        for (int id : ThreeServers.IDS) {
            former.add(Files.readString(servers.config(id)).replaceFirst("server\\.3=.*", "$0:observer")
                    + (id == SURVIVOR ? "peerType=observer\n" : ""));
            Files.writeString(servers.config(id), former.getLast());
        }
        servers.start();
        writeWithAndWithoutSurvivor();
        servers.stop();

        String steps = recover().succeeded();
        assertThat(steps).contains("This server was an observer");
        startAloneAndWrite();
        if (!reconfigurable) {
            servers.stop(SURVIVOR);
            usePrintedMembers(SURVIVOR, steps);
            servers.launch(SURVIVOR);
        }
        for (int id : List.of(1, 2)) {
            for (Path files : List.of(servers.data(id), servers.log(id))) {
                Files.move(files.resolve("version-2"), files.resolve("version-2.old"));
            }
            usePrintedMembers(id, steps);
            servers.launch(id);
        }
        assertThat(children(1)).contains("new");
        assertThat(children(2)).contains("new");
        if (reconfigurable) {
            reconfigure(steps.replaceFirst("(?s).*reconfig -members '(.*)'.*", "$1"));
        } else {
            servers.stop();
            for (int id : ThreeServers.IDS) {
                Files.writeString(servers.config(id), former.get(id - 1));
            }
            servers.start();
        }

        servers.await(() -> servers.status(SURVIVOR).state() == ServerState.OBSERVING);
        for (int id : ThreeServers.IDS) {
            assertThat(children(id)).containsExactlyInAnyOrder("zookeeper", "kept", "new");
        }
    }

    @Test
    void aHardenedEnsembleThatBeginsAnewHasAClosedRoot() throws Exception {
        servers = new ThreeServers(directory, "hardened=true\ndb.autocreate=false\n");
        servers.launch(SURVIVOR);
        servers.stop();

        String _ = recover("--allow-empty").succeeded();
        servers.launch(SURVIVOR);
        servers.await(() -> servers.status(SURVIVOR).serving());

        ZooKeeper stranger = servers.connect(SURVIVOR);
        stranger.addAuthInfo("digest", "any:body".getBytes(StandardCharsets.UTF_8));
        assertThatExceptionOfType(KeeperException.NoAuthException.class)
                .isThrownBy(() -> create(stranger, "/mine", PERSISTENT));
        stranger.close();
    }

    @Test
    void aSecondRecoveryGivesAllServersTheirVotesBack() throws Exception {
        servers = new ThreeServers(directory, "reconfigEnabled=true\n").start();
        writeWithAndWithoutSurvivor();
        servers.stop();
        String _ = recover().succeeded();
        startAloneAndWrite();
        servers.launch(2);
        assertThat(children(2)).contains("new");
        servers.stop();

        String steps =
                CommandRun.of(new RecoverCommand(), servers.config(2), "--yes").succeeded();

        assertThat(steps).contains("reconfig -members 'server.1=").doesNotContain("weight.");
    }

    private void usePrintedMembers(int id, String steps) throws IOException {
        Predicate<String> listsMembers = line -> line.matches("((server|group|weight)\\.\\d+|dynamicConfigFile)=.*");
        List<String> lines = new ArrayList<>(Files.readAllLines(servers.config(id)));
        lines.removeIf(listsMembers);
        steps.lines().map(String::strip).filter(listsMembers).forEach(lines::add);
        Files.write(servers.config(id), lines);
    }

    @Test
    void argumentsAreCheckedAndKeptMembersChangeNoConfiguration() throws Exception {
        servers = new ThreeServers(directory, "");
        assertThat(recover().refused()).contains("has no data to continue from");
        servers.start();
        writeWithAndWithoutSurvivor();
        servers.stop();
        String config = Files.readString(servers.config(SURVIVOR));
        assertThat(recover("--lost", 7).refused()).contains("--lost is 7");
        assertThat(recover("--epoch", 1).refused()).contains("The new epoch is 1, expected more than");

        assertThat(recover("--keep-members", "--epoch", 5000).succeeded()).contains("It serves when a quorum");
        assertThat(servers.config(SURVIVOR)).hasContent(config);
        servers.launch(SURVIVOR);
        servers.launch(1);
        servers.await(() -> servers.status(1).serving());
        assertThat(servers.status(1).epoch()).isGreaterThan(5000);
        assertThat(children(1)).containsExactlyInAnyOrder("zookeeper", "kept");
    }
}
