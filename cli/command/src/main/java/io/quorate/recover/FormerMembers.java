package io.quorate.recover;

import io.quorate.command.CommandException;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.Zxid;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.storage.RealDisk;
import io.quorate.zab.quorum.EnsembleConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/// Undoes a {@link MembersChange}.
///
/// @param file the file that the recovery may have changed
record FormerMembers(Path file, Path copy, Step step) {
    enum Step {
        NONE,
        MOVE_COPY,
        /// The recovery has written the first file in `reconfigDirectory`.
        DELETE
    }

    /// @throws CommandException if this server is a quorum alone, and the copy is gone
    static FormerMembers of(ConfiguredServer server, ServerConfig config, long epoch) {
        Path own = Path.of(server.name());
        Path file = ConfiguredServer.withMembers(own, server.entries());
        // The recovery changes a static file behind its link.
        if (!Files.exists(MembersChange.copyOf(file, epoch))) {
            file = behindLink(file);
        }
        Path copy = MembersChange.copyOf(file, epoch);
        EnsembleConfig members = config.membership().ensemble();
        if (Files.exists(copy)) {
            return new FormerMembers(file, copy, Step.MOVE_COPY);
        }
        if (!file.equals(behindLink(own))
                && members.version() == Zxid.startOf(epoch).value()) {
            return new FormerMembers(file, copy, Step.DELETE);
        }
        if (members.isQuorum(List.of(config.membership().self()))) {
            throw new CommandException(copy + " is missing. Put the ensemble's server.N lines back into " + file
                    + ", and run the command again.");
        }
        return new FormerMembers(file, copy, Step.NONE);
    }

    private static Path behindLink(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException e) {
            throw new CommandException("Cannot use " + file + ": " + e);
        }
    }

    Optional<String> plan() {
        return switch (step) {
            case NONE -> Optional.empty();
            case MOVE_COPY -> Optional.of(copy + " replaces " + file + ", so the former members apply.");
            case DELETE -> Optional.of(file + " is deleted, so the former members apply.");
        };
    }

    /// Returns when the change is durable.
    void putBack() throws IOException {
        switch (step) {
            case NONE -> {
                return;
            }
            case MOVE_COPY -> Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
            case DELETE -> Files.delete(file);
        }
        new RealDisk().syncDirectory(file.toAbsolutePath().resolveSibling("."));
    }
}
