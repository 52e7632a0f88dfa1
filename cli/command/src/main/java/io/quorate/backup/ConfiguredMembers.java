package io.quorate.backup;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.command.CommandException;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.ServerId;
import io.quorate.probe.ServerEntry;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.survivor.FormerMembersFile;
import io.quorate.runtime.survivor.RecoveredMembers;
import io.quorate.zab.quorum.EnsembleConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The member list with which a restored server will start. It comes from the server's files, not from the backup.
final class ConfiguredMembers {
    private ConfiguredMembers() {}

    /// Empty for a standalone server, and for a file with which no server would start.
    ///
    /// @throws CommandException if the list is still that of a recovery. Its voter would serve alone, and restored
    ///     servers with the former list would elect a second leader
    static Optional<ServerConfig> checked(Path file) throws IOException {
        ConfiguredServer server = ConfiguredServer.read(file, null, null);
        ServerConfig config = configOf(server);
        if (config == null || config.membership().standalone()) {
            return Optional.empty();
        }
        EnsembleConfig members = config.membership().ensemble();
        Path list = ConfiguredServer.withMembers(file, server.entries()).toRealPath();
        String refusal = "Nothing was changed: the member list of " + file
                + " gives one server the only vote, as 'quorate recover' has left it. That server would serve alone.\n";
        if (!RecoveredMembers.beforeRecovery(members).equals(members)) {
            throw new CommandException(
                    refusal + "On each server that has them, delete the lines group.* and weight.* in "
                            + list.getFileName() + ".dynamic." + Long.toHexString(members.version()) + ", here in "
                            + list.getParent() + ". Then restore again.");
        }
        // One voter with observers can also be the operator's choice, so only the recovery's copy tells.
        boolean hasOnlyVoter =
                members.members().size() > 1 && members.voterIds().size() == 1;
        Path copy =
                hasOnlyVoter ? FormerMembersFile.latestOf(Chapter.DISK, list).orElse(null) : null;
        if (copy != null) {
            throw new CommandException(refusal + "Put the former members back, and restore again:\n  mv " + quoted(copy)
                    + " " + quoted(list) + "\nIf you want to keep the only voter, delete "
                    + FormerMembersFile.prefixOf(list)
                    + "* instead.");
        }
        return Optional.of(config);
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
            } catch (InvalidConfigException _) {
                // The client port may be that of another member.
            }
        }
        return null;
    }
}
