package io.quorate.runtime.survivor;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.model.Zxid;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.lifecycle.ComponentStartException;
import io.quorate.runtime.lifecycle.FailureKind;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.zab.quorum.EnsembleConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Refuses the start of a server that has lost its data, but still has the only vote that a recovery gave it. It would
/// serve an empty tree, perhaps beside the leader of the other servers.
public final class EmptiedSurvivor {
    private EmptiedSurvivor() {}

    /// `directory` need not be loaded.
    ///
    /// @throws ComponentStartException if this server must not start
    public static void check(ServerConfig config, DataDirectory directory) {
        ServerConfig.Membership membership = config.membership();
        EnsembleConfig members = membership.ensemble();
        Path own = config.file();
        if (own == null || members.members().size() < 2 || !members.isQuorum(List.of(membership.self()))) {
            return;
        }
        try {
            if (!isEmpty(directory)) {
                return;
            }
            Path rewritten = membership.rewritten();
            Path list = rewritten != null && Files.exists(rewritten) ? rewritten.toAbsolutePath() : own.toRealPath();
            // One voter with observers can also be the operator's choice, so only the recovery's copy tells.
            Optional<Path> copy = FormerMembersFile.latestOf(directory.disk(), list);
            if (copy.isPresent()) {
                throw refusal("Put the former members back, and start it again: `mv " + quoted(copy.get()) + " "
                        + quoted(list) + "`. To begin without znodes as the only voter, delete "
                        + FormerMembersFile.prefixOf(list)
                        + "* instead.");
            }
            if (!RecoveredMembers.beforeRecovery(members).equals(members)) {
                throw refusal("Delete the lines group.* and weight.* in the dynamic file that " + list
                        + " names, and start it again.");
            }
        } catch (IOException e) {
            throw new StorageFailure(
                    StorageFailure.Kind.DIRECTORY, "cannot list the data, or the files beside " + own, e);
        }
    }

    private static boolean isEmpty(DataDirectory directory) throws IOException {
        return LogFile.in(directory.disk(), directory.logDirectory()).isEmpty()
                && SnapshotFile.in(directory.disk(), directory.snapshotDirectory()).stream()
                        .allMatch(snapshot -> snapshot.zxid().equals(Zxid.ZERO));
    }

    private static ComponentStartException refusal(String advice) {
        return new ComponentStartException(
                FailureKind.INVALID_CONFIGURATION,
                new IllegalStateException("This server does not start: it has no data, but still has the only vote, as"
                        + " `quorate recover` has left it. It would serve an empty tree alone. " + advice));
    }
}
