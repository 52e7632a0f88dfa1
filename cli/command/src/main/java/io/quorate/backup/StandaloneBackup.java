package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.command.PointInTime;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Copies the history of a standalone server from its files, as it has no quorum port. Such a server commits all that
/// it logs. It may be running or stopped.
final class StandaloneBackup {
    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);

    /// Each round reads the newest log file again, so the pause is this many times as long as the round.
    private static final int PAUSE_FACTOR = 10;

    /// A file that is being written or purged can look damaged for a moment.
    private static final int ATTEMPTS = 3;

    private final ArchiveWriter archive;
    private final ConfiguredServer server;
    private final ServerHistory files;
    private final BackupReport report;

    /// Whether the log has shown that it belongs to the chapter's history.
    private boolean isSameHistory;

    private @Nullable String fault;

    StandaloneBackup(ArchiveWriter archive, ConfiguredServer server, ServerHistory files, BackupReport report) {
        this.archive = archive;
        this.server = server;
        this.files = files;
        this.report = report;
    }

    /// Blocks until all txns up to now are written; with `follow`, for ever.
    Zxid write(boolean follow) throws IOException, InterruptedException {
        while (true) {
            long beganNanos = System.nanoTime();
            copyPatiently();
            archive.prune();
            if (archive.isChapterFull()) {
                archive.continueInNewChapter();
            }
            if (!follow) {
                return archive.chapter().last();
            }
            Thread.sleep(MIN_PAUSE.plusNanos(PAUSE_FACTOR * (System.nanoTime() - beganNanos)));
            requireSameDirectories();
        }
    }

    /// The former files would pass for those of a server without writes.
    private void requireSameDirectories() throws IOException {
        Path file = server.file();
        ConfiguredServer now = file == null ? server : ConfiguredServer.read(file, null, null);
        if (!Stream.of("dataDir", "dataLogDir")
                .allMatch(key ->
                        Objects.equals(now.entries().get(key), server.entries().get(key)))) {
            throw new CommandException(
                    "The backup has stopped, as " + file + " now names other directories. Start it again.");
        }
    }

    private void copyPatiently() throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                copy();
                return;
            } catch (CommandException | NoSuchFileException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                Thread.sleep(MIN_PAUSE);
            }
        }
    }

    private void copy() throws IOException {
        long beganMillis = System.currentTimeMillis();
        StoredHistory.Part part = files.parts().getFirst();
        files.requireLog(part);
        if (archive.chapter().isEmpty() || !continues(part)) {
            copyState(part.last(), beganMillis);
        }
        List<String> damage = part.read(part.last(), ignored -> {});
        // A log that has grown beyond that place was only being written.
        boolean isDamaged = !damage.isEmpty() && files.parts().getFirst().last().equals(part.last());
        archive.chapter().confirm(isDamaged ? 0 : beganMillis, List.of());
        if (isDamaged) {
            throw new CommandException("The backup ends at " + part.last() + ", as the server's log is damaged: "
                    + damage.getFirst() + ". Run 'quorate doctor'.");
        }
    }

    /// Appends the new txns, and returns whether the chapter then has all.
    private boolean continues(StoredHistory.Part part) throws IOException {
        ChapterWriter chapter = archive.chapter();
        isSameHistory = false;
        fault = null;
        try {
            // Damage shows as missing txns.
            var _ = part.read(new Zxid(Math.max(0, chapter.last().value() - 1)), txn -> append(chapter, txn));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return fault == null && isSameHistory && chapter.last().equals(part.last());
    }

    private void append(ChapterWriter chapter, LoggedTxn txn) {
        try {
            if (fault == null && txn.zxid().equals(chapter.last())) {
                isSameHistory = chapter.history().endsWith(txn);
                fault = isSameHistory ? null : "the server has another txn " + txn.zxid();
            } else if (fault == null) {
                fault = chapter.append(txn, true);
                isSameHistory |= HistoryReplay.hasDigest(txn);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void copyState(Zxid last, long millis) throws IOException {
        if (!archive.chapter().isEmpty()
                && (fault != null || !last.equals(archive.chapter().last()))) {
            // First, so that only one tree is in memory.
            archive.beginAfterGap(Objects.requireNonNullElse(fault, "the server's files end at " + last));
        }
        RestoredState state = files.stateAt(new PointInTime(last, null), report.progress());
        if (!archive.chapter().isEmpty()) {
            if (archive.chapter().history().tree().digest().equals(state.tree().digest())) {
                return;
            }
            archive.beginAfterGap("the server has other data");
        }
        archive.chapter().install(state.tree(), millis);
        archive.dateSnapshot(state.since().toEpochMilli());
        report.tell("Copied " + state.tree().znodeCount() + " znodes as they were at " + last + " from " + files.name()
                + ".");
    }
}
