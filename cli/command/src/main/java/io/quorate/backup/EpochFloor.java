package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.survivor.RestoredDirectory;
import io.quorate.storage.log.LogFile;
import io.quorate.zab.quorum.Configurations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// The lowest epoch at which a restore may begin. Below it, zxids would repeat or fall, and older data or an older
/// member list would win against the restored ones.
///
/// @param holder what has reached the epoch
/// @param isUsed whether the epoch has txns. An unused one may be that of the same restore, on this or another server
record EpochFloor(String holder, long reached, boolean isUsed) {
    static EpochFloor of(List<RestoreTarget> targets, List<ServerConfig> servers, RunningMembers running)
            throws IOException {
        List<EpochFloor> floors = new ArrayList<>(List.of(new EpochFloor("", 0, false)));
        for (RestoreTarget target : targets) {
            for (Path files : target.formerDirectories()) {
                floors.add(new EpochFloor(files.toString(), Chapter.highestEpoch(files), false));
                for (TxnHeader txn :
                        Chapter.firstAndLastTxn(LogFile.in(Chapter.DISK, files).reversed())) {
                    floors.add(new EpochFloor(files.toString(), txn.zxid().epoch(), true));
                }
            }
        }
        for (ServerConfig server : servers) {
            Configurations lists = server.membership().configurations();
            Zxid version = new Zxid(
                    Math.max(lists.current().version(), lists.lastSeen().version()));
            floors.add(new EpochFloor("the version of the member list", version.epoch(), true));
        }
        running.replies()
                .forEach((server, reply) -> floors.add(new EpochFloor(
                        "the running server " + server, epochOf(reply), reply.state() != ServerState.LOOKING)));
        return Collections.max(floors, Comparator.comparingLong(EpochFloor::lowest));
    }

    private static long epochOf(ElectionNotification reply) {
        HistorySummary history = reply.report().history();
        return Math.max(
                reply.vote().peerEpoch(), history == null ? 0 : Math.max(history.epoch(), history.knownEpoch()));
    }

    private long lowest() {
        return isUsed ? reached + 1 : reached;
    }

    /// An epoch that is high enough, and on which runs on other machines agree. If another server has already been
    /// restored with `--epoch`, it is that epoch.
    long proposal() {
        long step = RestoredDirectory.epochAbove(0);
        return !isUsed && reached % step == 0 ? reached : RestoredDirectory.epochAbove(reached);
    }

    /// @throws CommandException if `epoch` is too low
    void check(long epoch) {
        if (epoch < lowest()) {
            throw new CommandException("Nothing was changed: " + holder + " has reached epoch " + reached
                    + ", but the restore would begin at epoch " + epoch + ". Zxids must keep rising.\n"
                    + "Stop all servers, and restore each of them with --epoch " + proposal()
                    + ", also those that you have already restored with another epoch.");
        }
    }
}
