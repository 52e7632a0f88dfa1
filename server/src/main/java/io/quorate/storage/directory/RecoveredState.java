package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.protocol.txn.LoggedTxn;
import java.util.List;

/// The result of recovery.
///
/// @param state the newest usable snapshot, with the later txns replayed
/// @param recent the last consecutive txns of the log, oldest first, ending at `lastLogged`; may be empty
/// @param lastLogged the end of the history; {@link Zxid#UNKNOWN} if the directory is empty and was not declared new
/// @param mayVote false for an empty directory that was not declared new
/// @param replayedTxns how many txns were replayed after the snapshot
public record RecoveredState<T extends SnapshotSource>(
        T state, List<LoggedTxn> recent, Zxid lastLogged, boolean mayVote, long replayedTxns) {}
