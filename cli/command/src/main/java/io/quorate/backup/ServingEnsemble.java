package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.probe.ServerEntry;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Progress;
import io.quorate.recover.MemberSurvey;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The quorum that a restored server would join. Only the voters in that server's configuration are
/// asked, never those that the backup names.
///
/// @param replies empty if no quorum has a leader
record ServingEnsemble(Map<ServerId, ElectionNotification> replies) {
    /// @param restored the servers that are being restored, as far as their ids are known
    /// @throws CommandException if the voters run, but cannot be asked
    static ServingEnsemble of(Path file, Set<ServerId> restored) throws IOException, InterruptedException {
        ServerConfig config = configOf(ConfiguredServer.read(file, null, null));
        return new ServingEnsemble(config == null ? Map.of() : MemberSurvey.servingQuorum(config, restored));
    }

    /// A new disk has no `myid`. Any id with which the file is valid gives the same members.
    private static @Nullable ServerConfig configOf(ConfiguredServer server) {
        if (server.config() != null) {
            return server.config();
        }
        for (ServerEntry member : server.servers()) {
            try {
                return ConfigReader.of(
                        new ServerId(member.id()),
                        server.entries(),
                        server.flags().properties());
            } catch (InvalidConfigException ignored) {
                // The client port may be that of another member.
            }
        }
        return null;
    }

    /// An ensemble to which no client has written yields to a restore. ZooKeeper does not report that.
    boolean keepsItsData() {
        return replies.values().stream().anyMatch(reply -> {
            HistorySummary history = reply.report().history();
            return history == null || history.written();
        });
    }

    /// Whether the ensemble may have begun with the restore that has this zxid.
    boolean mayStemFrom(Zxid restored) {
        List<Progress.EpochStart> starts = replies.values().stream()
                .map(ServingEnsemble::progressOf)
                .flatMap(progress -> progress.epochs().stream())
                .filter(start -> start.after().epoch() <= restored.epoch())
                .toList();
        if (!starts.isEmpty()) {
            return starts.stream().anyMatch(start -> start.after().equals(restored));
        }
        // ZooKeeper does not report how its epochs began, and Quorate reports only the latest ones.
        return replies.values().stream().anyMatch(reply -> reply.vote().peerEpoch() >= restored.epoch());
    }

    private static Progress progressOf(ElectionNotification reply) {
        Progress progress = reply.report().progress();
        return progress == null ? Progress.NONE : progress;
    }

    String warning() {
        return "The ensemble is serving (" + names() + "). This server will join it, and discard the restored data.\n"
                + "If a disk was lost, you need no restore: start the server with an empty data directory.\n"
                + "To restore the ensemble, first stop all servers. Restore each of them, and only then start them.";
    }

    String note() {
        return "The ensemble already serves restored data (" + names()
                + "). This server will join it, and get its current state.";
    }

    private String names() {
        return replies.keySet().stream()
                .sorted()
                .map(server -> "server " + server)
                .collect(Collectors.joining(", "));
    }
}
