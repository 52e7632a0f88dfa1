package io.quorate.recover;

import io.quorate.command.CommandException;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.survivor.UnusedRecovery;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.RejoinMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Gives up a recovery on a stopped server that has never led, so that the server joins the ensemble.
public final class RecoveryUndo {
    private final ServerConfig config;
    private final UnusedRecovery recovery;
    private final FormerMembers members;

    private RecoveryUndo(ServerConfig config, UnusedRecovery recovery, FormerMembers members) {
        this.config = config;
        this.recovery = recovery;
        this.members = members;
    }

    /// Empty unless `server` is the only one that is named, is stopped, and has such a recovery.
    ///
    /// @throws CommandException if its former members are unknown
    public static Optional<RecoveryUndo> of(ConfiguredServer server, List<ServerId> named) {
        ServerConfig config = server.config();
        if (config == null
                || config.membership().standalone()
                || !named.equals(List.of(config.membership().self()))
                || !Files.isDirectory(config.directories().snapshots())
                || StoppedServer.openClientPort(config).isPresent()) {
            return Optional.empty();
        }
        try (DataDirectory directory = StoppedServer.open(config)) {
            return UnusedRecovery.in(directory)
                    .map(found -> new RecoveryUndo(config, found, FormerMembers.of(server, config, found.epoch())));
        } catch (StorageFailure e) {
            throw failure(e);
        }
    }

    public List<String> plan() {
        List<String> lines = new ArrayList<>();
        Zxid last = recovery.lineage().ancestry().partedAt();
        lines.add("Server " + config.membership().self() + " is stopped. It was recovered at epoch " + recovery.epoch()
                + (last.equals(Zxid.ZERO) ? "" : " with the writes up to zxid " + last)
                + ", and has not served since.");
        lines.add("What will be done:");
        members.plan().ifPresent(line -> lines.add("  " + line));
        lines.add("  At its next start, it takes the data of the other servers. Its files stay, as replaced-*.");
        return lines;
    }

    /// The marker comes first: with it, the server has no vote under either member list. A repetition is harmless.
    public void run() throws IOException {
        try (DataDirectory directory = StoppedServer.open(config)) {
            if (!UnusedRecovery.in(directory).equals(Optional.of(recovery))) {
                throw new CommandException("The server has run in the meantime. Nothing was done.");
            }
            directory.saveRejoin(RejoinMarker.SUPERSEDED);
            members.putBack();
        } catch (StorageFailure e) {
            throw failure(e);
        }
    }

    private static CommandException failure(StorageFailure cause) {
        return new CommandException("Cannot use the files of this server: " + cause.getMessage()
                + ". If it is starting, wait for it. Otherwise run the command as the server's user.");
    }
}
