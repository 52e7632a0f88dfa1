package io.quorate.recover;

import io.quorate.command.CommandException;
import io.quorate.command.ConfigOption;
import io.quorate.command.LocalFiles;
import io.quorate.command.ProgressLine;
import io.quorate.command.ServerLogging;
import io.quorate.command.Subcommand;
import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.Installation;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.replica.voting.Answer;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.survivor.RecoveryEpochs;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.storage.RealDisk;
import io.quorate.storage.StorageFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Continues from one surviving server.
@Command(
        name = "recover",
        description = {
            "Continues from a surviving server when the majority of an ensemble is lost for good. Writes that only the"
                    + " lost servers had are lost, and all sessions end.",
            "Stop one survivor, and run this there. It asks the other members, shows what it has and what may be lost,"
                    + " and asks before it changes anything."
        })
public final class RecoverCommand extends Subcommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "ZOO_CFG",
            description = "The configuration of this stopped server, as with --config.")
    private Path file = Path.of("");

    @Mixin
    private ConfigOption configOption = new ConfigOption();

    @Option(
            names = "--keep-members",
            description = "Keep the voters as they are: the server then serves only when a quorum runs, such as"
                    + " replacements or damaged servers. Default: it becomes the only voter.")
    private boolean keepsMembers;

    @Option(names = "--allow-empty", description = "If no data can be read on this server, begin without znodes.")
    private boolean allowsEmpty;

    @Option(
            names = "--lost",
            paramLabel = "ID",
            split = ",",
            description = "This server is lost, although its election port accepts connections.")
    private List<Long> lost = List.of();

    @Option(
            names = "--epoch",
            paramLabel = "EPOCH",
            description = "The epoch at which the new history begins. Default: at least 50000 above all known ones.")
    private @Nullable Long requestedEpoch;

    @Option(
            names = {"--yes", "-y"},
            description = "Do not ask.")
    private boolean yes;

    @Override
    protected int run() throws InterruptedException {
        ServerLogging.turnOff();
        if (file.toString().isEmpty()) {
            file = Optional.ofNullable(configOption.file())
                    .or(Installation::zooCfg)
                    .orElseThrow(() -> new CommandException("Which server? quorate recover ZOO_CFG", INVALID));
        }
        try {
            ConfiguredServer server = ConfiguredServer.read(file, null, null);
            ServerConfig config = configOf(server);
            if (!Files.isDirectory(config.directories().snapshots())) {
                throw noData(config.directories().snapshots() + " does not exist");
            }
            try (Survivor survivor = open(config)) {
                return survivor.isRefused()
                        ? recoverAgain(server, config, survivor)
                        : recover(server, config, survivor);
            }
        } catch (IOException e) {
            return fail(1, "Cannot use the files of " + file + ": " + e);
        }
    }

    private ServerConfig configOf(ConfiguredServer server) {
        ServerConfig config = server.config();
        if (config == null) {
            throw new CommandException(server.configError().orElse(file + " cannot be read."));
        }
        return config;
    }

    private static CommandException noData(String why) {
        return new CommandException("This server has no data to continue from: " + why
                + ". Run the command on a server that has data, or restore a backup with 'quorate restore'.");
    }

    private static Survivor open(ServerConfig config) {
        ServerConfig.Directories directories = config.directories();
        if (!Files.isDirectory(directories.logs())) {
            throw new CommandException(directories.logs() + " does not exist. Mount it, or if the txn log is lost,"
                    + " create it empty to continue from the last snapshot.");
        }
        try (ProgressLine progress = ProgressLine.onTerminal()) {
            progress.show(() -> "Reading " + directories.data());
            return Survivor.open(
                    new RealDisk(),
                    directories.data(),
                    directories.log(),
                    StoppedServer.settings(config),
                    config.znodes().ttlForms());
        } catch (StorageFailure e) {
            throw new CommandException("Cannot recover from this server: " + e.getMessage() + ". "
                    + (e.kind() == StorageFailure.Kind.DIRECTORY
                            ? "The server must be stopped, and its files writable."
                            : "Otherwise use another server, or a backup with 'quorate restore'."));
        }
    }

    /// The checks, the printed steps and the kept copy need the members from before the refused recovery. The server
    /// starts with neither list.
    private int recoverAgain(ConfiguredServer server, ServerConfig config, Survivor survivor)
            throws IOException, InterruptedException {
        FormerMembers former = FormerMembers.of(server, config, survivor.currentEpoch());
        Optional<String> plan = former.plan();
        if (plan.isPresent()) {
            say("Before the recovery is repeated, " + plan.get());
            if (!yes && !confirms()) {
                return fail(1, "Nothing was done.");
            }
            former.putBack();
        }
        ConfiguredServer before = ConfiguredServer.read(file, null, null);
        return recover(before, configOf(before), survivor);
    }

    private int recover(ConfiguredServer server, ServerConfig config, Survivor survivor)
            throws IOException, InterruptedException {
        ServerConfig.Membership membership = config.membership();
        Zxid last = survivor.history().tree().zxid();
        if (last.equals(Zxid.ZERO) && !allowsEmpty) {
            List<String> damage = survivor.history().damage();
            throw noData(
                    damage.isEmpty()
                            ? "no txn can be read in " + config.directories().logs()
                            : damage.getFirst());
        }
        checkStopped(config);
        Set<ServerId> lostIds = lostIds(membership);
        List<MemberState> others = MemberSurvey.of(config, lostIds);
        RecoveryText text = new RecoveryText(config, survivor, this::say);
        text.findings(others);
        check(membership, survivor, others);
        long epoch = epoch(membership.self(), survivor, others);
        MembersChange change = MembersChange.of(server, config, keepsMembers, epoch);
        checkFreeSpace(config, survivor);
        text.plan(change, others);
        if (!yes) {
            if (!confirms()) {
                return fail(1, "Nothing was done.");
            }
            // The lost servers may have returned while the question was open.
            others = MemberSurvey.of(config, lostIds);
            check(membership, survivor, others);
            if (epoch(membership.self(), survivor, others) != epoch) {
                return fail(1, "Another server has reported a higher epoch. Nothing was done. Run the command again.");
            }
        }
        try {
            survivor.recover(epoch, ensembleOf(membership, others), System.currentTimeMillis(), change::save);
        } catch (StorageFailure | UncheckedIOException e) {
            return fail(
                    1,
                    "The recovery is not complete: " + e.getMessage()
                            + ". Remove the cause, and run the command again; until then the server does not start.");
        }
        text.nextSteps(file, change);
        return 0;
    }

    private static Survivor.Ensemble ensembleOf(ServerConfig.Membership membership, List<MemberState> others) {
        long seenEpoch = others.stream().mapToLong(MemberState::epoch).max().orElse(0);
        List<Long> seenIds = others.stream()
                .map(MemberState::answer)
                .filter(Objects::nonNull)
                .filter(Answer::hasHistory)
                .map(answer -> answer.lineage().id())
                .toList();
        return new Survivor.Ensemble(membership.self(), membership.ensemble(), seenEpoch, seenIds);
    }

    private static void checkStopped(ServerConfig config) {
        StoppedServer.openClientPort(config).ifPresent(own -> {
            throw new CommandException(
                    "A server listens on the client port " + own.port() + ". Stop this server first.");
        });
    }

    private Set<ServerId> lostIds(ServerConfig.Membership membership) {
        for (long id : lost) {
            ServerId server = new ServerId(id);
            if (server.equals(membership.self()) || membership.configurations().member(server) == null) {
                throw new CommandException("--lost is " + id + ", expected the id of another member.");
            }
        }
        return lost.stream().map(ServerId::new).collect(Collectors.toSet());
    }

    private static void check(ServerConfig.Membership membership, Survivor survivor, List<MemberState> others) {
        boolean mayVote = survivor.mayVote();
        MemberState own = MemberState.of(membership.self(), survivor);
        Optional<String> objection = Objections.to(own, mayVote, others, membership.configurations());
        if (objection.isPresent()) {
            throw new CommandException(objection.get()
                    + (survivor.isInterrupted()
                            ? " As a recovery was begun here, move this server's version-2 aside before you start it."
                            : ""));
        }
    }

    private long epoch(ServerId self, Survivor survivor, List<MemberState> others) {
        long elsewhere =
                others.stream().mapToLong(MemberState::highestEpoch).max().orElse(0);
        long known = Math.max(elsewhere, survivor.highestEpoch());
        long usual = survivor.nextEpoch(self, elsewhere);
        long epoch = requestedEpoch == null ? usual : requestedEpoch;
        if (epoch > RecoveryEpochs.MAX || (epoch != usual && epoch <= known)) {
            throw new CommandException("The new epoch is " + epoch + ", expected more than " + known
                    + ", the highest known one, and at most " + RecoveryEpochs.MAX + ". Choose it with --epoch.");
        }
        return epoch;
    }

    private static void checkFreeSpace(ServerConfig config, Survivor survivor) throws IOException {
        Path directory = config.directories().snapshots();
        long needed = survivor.history().tree().approximateSnapshotBytes();
        long free = LocalFiles.freeBytes(directory);
        if (free < needed) {
            throw new CommandException("The new snapshot needs about " + needed + " bytes in " + directory
                    + ", but only " + free + " are free. Free some space, such as with 'quorate cleanup'.");
        }
    }
}
