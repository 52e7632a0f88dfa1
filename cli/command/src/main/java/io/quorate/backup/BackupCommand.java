package io.quorate.backup;

import io.quorate.command.ClientConfiguration;
import io.quorate.command.ClientOption;
import io.quorate.command.CommandException;
import io.quorate.command.ConfigOption;
import io.quorate.command.LocalFiles;
import io.quorate.command.PointInTime;
import io.quorate.command.Progress;
import io.quorate.command.ServerLogging;
import io.quorate.command.ServerOption;
import io.quorate.command.Subcommand;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.Zxid;
import io.quorate.probe.RunningServer;
import io.quorate.probe.ServerEntry;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.peers.PeerSecurityFactory;
import io.quorate.sasl.LoginFailure;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.tls.UnusableKeysException;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Copies the history of an ensemble, and keeps the copy up to date.
@Command(
        name = "backup",
        description = {
            "Copies everything that a running ensemble has committed into a directory: first all znodes, later only what"
                    + " is new. The servers may be Quorate's or Apache's.",
            "It connects to the leader's quorum port like an observer. 'quorate restore' makes data directories from it."
        },
        subcommands = VerifyCommand.class)
public final class BackupCommand extends Subcommand {
    @Parameters(
            paramLabel = "DIR",
            arity = "0..1",
            description = "The directory of the backup; - writes one snapshot to standard output.")
    private @Nullable Path directory;

    @Mixin
    private ConfigOption configuration = new ConfigOption();

    @Mixin
    private ClientOption client = new ClientOption();

    @Option(
            names = {"--server", "-s"},
            paramLabel = "HOST:PORT[,...]",
            description = "Running servers, in place of --config; they must allow the word conf.")
    private @Nullable String servers;

    @Option(names = "--follow", description = "Keep running and copy each change within moments, until Ctrl-C.")
    private boolean follow;

    @Option(
            names = "--chapter-size",
            paramLabel = "MIB",
            description =
                    "Begin a new chapter after so many MiB of changes, or twice the size of the tree if that is more"
                            + " (default: 256).")
    private int chapterMib = 256;

    @Override
    protected int run() throws IOException, InterruptedException {
        try {
            if (directory == null) {
                throw new CommandException("Where to? quorate backup DIR --config ZOO_CFG");
            }
            ServerLogging.turnOff();
            if (directory.toString().equals("-")) {
                stream();
            } else {
                say("Complete up to " + write(new BackupArchive(directory), this::say) + " in " + directory + ".");
            }
            return 0;
        } catch (StorageFailure e) {
            return fail(1, String.valueOf(e.getMessage()));
        }
    }

    /// @return the last zxid in the archive
    private Zxid write(BackupArchive archive, Consumer<String> news) throws IOException, InterruptedException {
        if (chapterMib < 1) {
            throw new CommandException("--chapter-size is " + chapterMib + ", expected 1 or more.");
        }
        ClientConfiguration secured = client.read();
        Path file = configuration.file();
        ConfiguredServer configured = file == null ? null : ConfiguredServer.read(file, null, null);
        List<ServerEntry> members = configured == null ? askMembers(secured) : configured.servers();
        Path log = configured == null ? null : configured.log();
        BackupWriter.Source source = new BackupWriter.Source(
                quorumPorts(members),
                security(secured),
                log == null ? null : log.resolve(DataDirectory.VERSION_DIRECTORY));
        try (BackupWriter writer = new BackupWriter(archive, source, (long) chapterMib << 20, news)) {
            return writer.write(follow);
        }
    }

    /// Writes the current state as one snapshot that any server can start with.
    private void stream() throws IOException, InterruptedException {
        if (follow) {
            throw new CommandException("--follow cannot write a snapshot to standard output: name a directory.");
        }
        Path temporary = Files.createTempDirectory("quorate-backup-");
        try (Progress progress = Progress.onTerminal()) {
            BackupArchive archive = new BackupArchive(temporary);
            // Only the snapshot may be written to standard output.
            Zxid unused = write(archive, this::warn);
            Tree tree = RestoredState.of(archive, PointInTime.END, progress).tree();
            Path file = temporary.resolve("snapshot");
            progress.show(() -> "Writing the snapshot");
            SnapshotFile.writeBesideLog(Chapter.DISK, file, tree, SnapshotForm.PLAIN);
            progress.hide();
            Files.copy(file, System.out);
            System.out.flush();
        } finally {
            LocalFiles.deleteAll(temporary);
        }
    }

    private static List<InetSocketAddress> quorumPorts(List<ServerEntry> members) {
        if (members.isEmpty()) {
            throw new CommandException(
                    "No servers are known. Name a configuration that lists them (--config ZOO_CFG), or"
                            + " running servers that allow the word conf (--server HOST:PORT). A standalone server has no quorum"
                            + " port: copy its data directory.");
        }
        return members.stream()
                .filter(member -> !member.observer())
                .map(member -> InetSocketAddress.createUnresolved(member.host(), member.quorumPort()))
                .toList();
    }

    /// Returns the TLS and SASL settings that the configured servers use between themselves.
    private PeerSecurity security(ClientConfiguration secured) {
        Path config = configuration.file() != null ? configuration.file() : secured.file();
        if (config == null) {
            return PeerSecurity.NONE;
        }
        try {
            return PeerSecurityFactory.of(
                    ConfigReader.peerTls(config), ConfigReader.peerSasl(config), Set::of, this::say);
        } catch (InvalidConfigException | UnusableKeysException | LoginFailure e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    private List<ServerEntry> askMembers(ClientConfiguration secured) throws InterruptedException {
        if (servers == null) {
            return List.of();
        }
        List<RunningServer> asked = RunningServer.ask(ServerOption.parse(servers), secured.probe());
        for (RunningServer server : asked) {
            if (!server.members().isEmpty()) {
                return server.members();
            }
        }
        if (!RunningServer.refusals(asked).isEmpty()) {
            throw new CommandException(String.join("\n", RunningServer.refusals(asked)));
        }
        return List.of();
    }
}
