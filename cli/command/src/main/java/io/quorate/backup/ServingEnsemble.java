package io.quorate.backup;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Progress;
import io.quorate.runtime.survivor.RestoredDirectory;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The quorum that a restored server would join.
///
/// @param replies empty if no quorum has a leader
record ServingEnsemble(Map<ServerId, ElectionNotification> replies) {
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
                .toList();
        if (!starts.isEmpty()) {
            return starts.stream().anyMatch(start -> start.after().equals(restored));
        }
        // ZooKeeper does not report how its epochs began.
        return replies.values().stream()
                .map(reply -> reply.vote().peerEpoch())
                .anyMatch(epoch -> epoch >= restored.epoch() && epoch < RestoredDirectory.epochAbove(restored.epoch()));
    }

    private static Progress progressOf(ElectionNotification reply) {
        Progress progress = reply.report().progress();
        return progress == null ? Progress.NONE : progress;
    }

    String refusal() {
        return "Nothing was changed: the ensemble serves other data (" + names()
                + "), and would not take the restored data.\n"
                + "To give this server the ensemble's data, you need no restore: start it with an empty data directory.\n"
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
