package io.quorate.backup;

import static io.quorate.runtime.survivor.RestoredDirectory.epochAbove;

import io.quorate.command.CommandException;
import io.quorate.command.LocalFiles;
import io.quorate.command.PointInTime;
import io.quorate.command.ProgressLine;
import io.quorate.command.ServerLogging;
import io.quorate.command.Subcommand;
import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.Installation;
import io.quorate.installation.ServerProcessFinder;
import io.quorate.model.ServerId;
import io.quorate.model.ShellWord;
import io.quorate.model.Zxid;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.storage.StorageFailure;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// Makes data directories from a backup, or from the files of a server.
@Command(
        name = "restore",
        description = {
            "Makes data directories for servers of Quorate or Apache ZooKeeper, with all znodes as they were at a point in"
                    + " time. A moment that the backup does not have is refused.",
            "For an ensemble, stop all servers and their clients, and restore the same moment for each server."
                    + " The command refuses while the other servers serve other data."
        })
public final class RestoreCommand extends Subcommand {
    @Parameters(paramLabel = "DIR", description = "The backup: " + StoredHistory.KINDS + ".")
    private Path directory = Path.of("");

    @Option(
            names = "--log",
            paramLabel = "LOG_DIR",
            description = "If DIR has the files of a server with a dataLogDir: the directory of its txn log.")
    private @Nullable Path log;

    @Option(
            names = "--at",
            paramLabel = "MOMENT",
            description = "A zxid (0x10000002a), a time (2026-12-19T22:00:00), or end (default).")
    private @Nullable String at;

    @Option(
            names = "--before",
            paramLabel = "MOMENT",
            description = "The last state before a zxid or a time, such as one that 'quorate history' shows.")
    private @Nullable String before;

    @Option(
            names = {"--config", "-c"},
            paramLabel = "ZOO_CFG",
            description =
                    "Restore into the dataDir and dataLogDir of this stopped server (default: that of this installation). Can be given several times.")
    private List<Path> configs = List.of();

    @Option(
            names = "--to",
            paramLabel = "DATA_DIR",
            description = "The dataDir of a stopped server. Can be given several times. If the server has a"
                    + " dataLogDir, move its version-2 away, too.")
    private List<Path> directories = List.of();

    @Option(
            names = "--myid",
            paramLabel = "ID",
            description = "Write this myid. Give it once for each server, in their order. If you restore all members"
                    + " into new directories, the default is their ids in ascending order.")
    private List<Long> ids = List.of();

    @Option(
            names = "--epoch",
            paramLabel = "EPOCH",
            description = "The epoch at which the restored history begins; the same for all servers. Default: the next"
                    + " multiple of 1000 well above all epochs of the backup.")
    private @Nullable Long epoch;

    @Option(
            names = "--move-aside",
            description = "First rename the server's version-2 directories to version-2.old-TIME.")
    private boolean movesAside;

    @Override
    protected int run() throws IOException, InterruptedException {
        checkArguments();
        try {
            ServerLogging.turnOff();
            restore(before != null ? PointInTime.parse(before).previous() : PointInTime.parse(at == null ? "end" : at));
            return 0;
        } catch (IllegalArgumentException | StorageFailure e) {
            return fail(1, String.valueOf(e.getMessage()));
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            return fail(1, "The restore is not complete: " + e + ". Remove the cause, and run the command again.");
        }
    }

    private void checkArguments() {
        if (configs.isEmpty() && directories.isEmpty()) {
            configs = Installation.zooCfg().stream().toList();
        }
        if (movesAside && !directories.isEmpty()) {
            throw new ParameterException(
                    commandLine(), "--move-aside needs --config, as --to does not name the dataLogDir.");
        }
        int servers = configs.size() + directories.size();
        if (servers == 0) {
            throw new ParameterException(
                    commandLine(), "Where to? Name each server with --config ZOO_CFG or --to DATA_DIR.");
        }
        if (at != null && before != null) {
            throw new ParameterException(commandLine(), "Give --at or --before, not both.");
        }
        if (!ids.isEmpty() && (ids.size() != servers || (!configs.isEmpty() && !directories.isEmpty()))) {
            throw new ParameterException(commandLine(), "Give --myid once for each --config, or once for each --to.");
        }
    }

    private void restore(PointInTime moment) throws IOException, InterruptedException {
        List<RestoreTarget> targets = targets();
        List<ServerConfig> servers = new ArrayList<>();
        for (Path config : configs) {
            ConfiguredMembers.checked(config).ifPresent(servers::add);
        }
        StoredHistory history = StoredHistory.at(directory, log);
        try (ProgressLine progress = ProgressLine.onTerminal()) {
            RestoredState state = history.stateAt(moment, progress);
            progress.hide();
            if (at == null && before == null && history instanceof BackupArchive archive) {
                archive.requireOneEnd(state.tree());
            }
            List<Long> newIds = newIds(targets, state.servers());
            Zxid zxid = state.tree().zxid();
            RunningMembers running = runningMembers(targets, newIds, servers);
            EpochFloor floor = EpochFloor.of(targets, servers, running);
            boolean restoresAll = state.servers().size() > 1
                    && targets.size() >= state.servers().size();
            long firstEpoch = firstEpoch(Math.max(history.highestEpoch(), zxid.epoch()), floor, restoresAll);
            // The zxid is above the backup's history, so no server replays that log on top of the restored
            // tree or sends it a DIFF. The zxid's counter distinguishes restores to different points in time.
            Tree restored = withoutMembers(state.tree(), servers).withZxid(Zxid.of(firstEpoch, zxid.counter()));
            ServingEnsemble ensemble = new ServingEnsemble(running.servingQuorum());
            if (ensemble.mayStemFrom(restored.zxid())) {
                // These members have gone on from this very restore.
                EpochFloor.of(targets, servers, RunningMembers.NONE).check(firstEpoch);
                say(ensemble.note());
            } else if (ensemble.keepsItsData()) {
                throw new CommandException(ensemble.refusal());
            } else {
                floor.check(firstEpoch);
            }
            for (RestoreTarget target : targets) {
                target.markUnfinished();
            }
            for (int i = 0; i < targets.size(); i++) {
                RestoreTarget target = targets.get(i);
                progress.show(() -> "Writing " + target.data());
                List<Path> former = target.write(restored, movesAside);
                progress.hide();
                former.forEach(files -> say("The former files are in " + files + "."));
                say(target.data() + ": " + restored.znodeCount() + " znodes as of " + zxid);
                identify(target, newIds.isEmpty() ? null : newIds.get(i));
            }
            say("Restored the state of " + state.since() + ", zxid " + zxid + ". The new history begins at epoch "
                    + firstEpoch + ".");
            if (history instanceof ServerHistory && moment.zxid() == null && zxid.epoch() > 0) {
                warn("Each server's files may end at another txn. Restore all members of an ensemble with --at " + zxid
                        + ".");
            }
            state.shortfall(moment).ifPresent(this::warn);
        }
    }

    /// A member replaces the backup's member list when it starts. A standalone server would keep the list, and Curator
    /// would follow it to the ensemble of the backup.
    private static Tree withoutMembers(Tree tree, List<ServerConfig> members) {
        return members.isEmpty() && !tree.configText().isEmpty() ? tree.withConfig("", 0, 0) : tree;
    }

    private RunningMembers runningMembers(List<RestoreTarget> targets, List<Long> newIds, List<ServerConfig> servers)
            throws InterruptedException {
        Set<ServerId> own = Stream.concat(
                        newIds.stream().map(ServerId::new),
                        targets.stream().flatMap(target -> Stream.ofNullable(target.id())))
                .collect(Collectors.toSet());
        return servers.isEmpty() ? RunningMembers.NONE : RunningMembers.of(servers.getFirst(), own);
    }

    /// @throws CommandException if one of them is not empty
    private List<RestoreTarget> targets() throws IOException {
        List<RestoreTarget> targets = new ArrayList<>();
        for (Path config : configs) {
            targets.add(RestoreTarget.ofConfig(config));
            Optional<String> running =
                    movesAside ? ServerProcessFinder.of(ConfiguredServer.read(config, null, null)) : Optional.empty();
            if (running.isPresent()) {
                throw new CommandException(
                        "Nothing was changed: " + running.get() + " uses the files of " + config + ". Stop it first.");
            }
        }
        directories.forEach(data -> targets.add(new RestoreTarget(data, data)));
        List<Path> occupied = new ArrayList<>();
        List<Path> named = new ArrayList<>();
        for (RestoreTarget target : targets) {
            Path data = target.data().toAbsolutePath().normalize();
            if (named.contains(data)) {
                throw new CommandException(data + " is named twice. For servers on other machines, restore there.");
            }
            named.add(data);
            occupied.addAll(target.occupied());
        }
        for (Path files : occupied) {
            boolean isLink = Files.isSymbolicLink(files);
            if (isLink || !LocalFiles.shareFileSystem(files, files.resolveSibling("."))) {
                throw new CommandException(files + (isLink ? " is a link" : " is a mount point")
                        + ", and a new directory would be on another disk. Move its content away yourself.");
            }
        }
        if (!occupied.isEmpty() && !movesAside) {
            throw new CommandException(occupied.stream()
                    .map(files -> files + " exists. Move it away first; it may be needed.")
                    .collect(Collectors.joining("\n", "", directories.isEmpty() ? " --move-aside does that." : "")));
        }
        return targets;
    }

    /// One for each target; empty if no `myid` is to be written.
    private List<Long> newIds(List<RestoreTarget> targets, List<Long> members) {
        boolean allNew = true;
        for (int i = 0; i < targets.size(); i++) {
            ServerId present = targets.get(i).id();
            allNew &= present == null;
            if (present != null && !ids.isEmpty() && present.value() != ids.get(i)) {
                throw new CommandException(targets.get(i).data() + " has the myid " + present.value() + ", not "
                        + ids.get(i) + ". Check the order of --myid, or delete the file.");
            }
        }
        return ids.isEmpty() && allNew && members.size() == targets.size() ? members : ids;
    }

    private void identify(RestoreTarget target, @Nullable Long id) throws IOException {
        if (target.id() != null) {
            return;
        }
        if (id == null) {
            warn(target.data() + " has no myid. A member of an ensemble needs one: echo ID > "
                    + ShellWord.quoted(target.data().resolve("myid")));
        } else {
            target.writeId(id);
            say(target.data() + ": myid is " + id);
        }
    }

    /// @param restoresAll whether this run restores every member, so that no other run has to choose the same epoch
    private long firstEpoch(long known, EpochFloor floor, boolean restoresAll) {
        if (epoch == null) {
            return restoresAll ? Math.max(epochAbove(known), floor.proposal()) : epochAbove(known);
        }
        if (epoch <= known || epoch >= Integer.MAX_VALUE) {
            throw new CommandException("--epoch is " + epoch + ", expected more than " + known
                    + ", the highest epoch of the backup, and less than " + Integer.MAX_VALUE + ".");
        }
        return epoch;
    }
}
