package io.quorate.recover;

import io.quorate.command.CommandException;
import io.quorate.installation.ConfiguredServer;
import io.quorate.runtime.configuration.ConfigText;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.disk.MembershipFiles;
import io.quorate.runtime.survivor.FormerMembersFile;
import io.quorate.runtime.survivor.RecoveredMembers;
import io.quorate.storage.RealDisk;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a recovery changes in the configuration files.
///
/// @param file the `zoo.cfg` that lists the members or names their file; null if no file changes
/// @param dynamic whether the members are in a dynamic file. That file is not replaced, as its name has its version
/// @param shrinks whether this server gets the only vote
record MembersChange(
        ServerConfig.Membership membership, @Nullable Path file, boolean dynamic, boolean shrinks, long epoch) {

    /// @throws CommandException if the change is not possible
    static MembersChange of(ConfiguredServer server, ServerConfig config, boolean keepsMembers, long epoch)
            throws IOException {
        ServerConfig.Membership membership = config.membership();
        Path own = config.file();
        if (keepsMembers && !membership.standalone() && !membership.ensemble().mayLead(membership.self())) {
            throw new CommandException("This server is an observer or has the weight 0, so it cannot lead with these"
                    + " members. Run the command without --keep-members.");
        }
        boolean shrinks = !keepsMembers && membership.ensemble().members().size() > 1;
        if (own == null || membership.standalone() || (!shrinks && membership.rewritten() == null)) {
            return new MembersChange(membership, null, false, false, epoch);
        }
        Path file = membership.rewritten() != null
                ? membership.rewritten()
                : ConfiguredServer.withMembers(own, server.entries());
        boolean dynamic = membership.rewritten() != null || namesDynamicFile(file);
        // A server replaces a link to its zoo.cfg in a reconfiguration; a static file stays behind its link.
        file = dynamic ? file.toAbsolutePath() : file.toRealPath();
        if (!Files.isWritable(file.resolveSibling("."))) {
            throw new CommandException("Cannot write to the directory of " + file + ". Run the command as its owner"
                    + (membership.rewritten() == null ? ", or add --keep-members and start replacements." : "."));
        }
        return new MembersChange(membership, file, dynamic, shrinks, epoch);
    }

    private static boolean namesDynamicFile(Path file) {
        try {
            return !ConfigText.read(file)
                    .entries()
                    .getOrDefault("dynamicConfigFile", "")
                    .isEmpty();
        } catch (InvalidConfigException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /// Whether the members can be changed with `reconfig`.
    boolean isReconfigurable() {
        return membership.rewritten() != null;
    }

    /// Where the former content of {@link #file} is kept.
    Path copy() {
        return copyOf(Path.of(String.valueOf(file)), epoch);
    }

    static Path copyOf(Path file, long epoch) {
        return FormerMembersFile.of(file, epoch);
    }

    /// Durable, and harmless if it is repeated.
    ///
    /// @throws UncheckedIOException if a file cannot be written
    void save() {
        if (file == null) {
            return;
        }
        EnsembleConfig after = after();
        try {
            keepCopy(file);
            MembershipFiles files = new MembershipFiles(new RealDisk(), membership.self(), file);
            if (dynamic) {
                files.save(Configurations.of(after));
            } else {
                files.saveStatic(after);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    EnsembleConfig after() {
        if (!shrinks) {
            return RecoveredMembers.unchanged(membership.ensemble(), epoch);
        }
        return isReconfigurable()
                ? RecoveredMembers.withOnlyWeight(membership.self(), membership.ensemble(), epoch)
                : RecoveredMembers.withOnlyVoter(membership.self(), membership.ensemble(), epoch);
    }

    /// Whether an earlier run has changed the file, and its change still stands.
    private boolean isSaved() {
        EnsembleConfig now = membership.ensemble();
        return shrinks ? now.isQuorum(List.of(membership.self())) : now.version() == after().version();
    }

    /// An abandoned recovery with the same epoch leaves a copy, which lacks all later edits.
    private void keepCopy(Path original) throws IOException {
        if (Files.exists(original) && !(Files.exists(copy()) && isSaved())) {
            Path unfinished = Path.of(copy() + ".tmp");
            Files.copy(original, unfinished, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            try (FileChannel content = FileChannel.open(unfinished)) {
                content.force(true);
            }
            Files.move(unfinished, copy(), StandardCopyOption.ATOMIC_MOVE);
            new RealDisk().syncDirectory(copy().resolveSibling("."));
        }
    }
}
