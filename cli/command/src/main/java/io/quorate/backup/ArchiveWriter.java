package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.model.Zxid;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Holds the last chapter of an archive open, begins the next ones, and deletes those that are too old.
final class ArchiveWriter implements AutoCloseable {
    /// @param chapterBytes how many bytes of txns a chapter has before the next one begins
    /// @param keep for how long each moment must stay restorable; null for ever
    record Limits(long chapterBytes, @Nullable Duration keep) {}

    /// Only whole chapters are deleted, so a quiet ensemble must begin new ones too.
    private static final int CHAPTERS_PER_KEEP = 4;

    private final BackupArchive archive;
    private final Limits limits;
    private final BackupReport report;
    private ChapterWriter chapter;

    ArchiveWriter(BackupArchive archive, Limits limits, BackupReport report) throws IOException {
        this.archive = archive;
        this.limits = limits;
        this.report = report;
        Chapter last = archive.last();
        report.progress().show(() -> "Reading " + last.name());
        try {
            chapter = ChapterWriter.open(last);
        } catch (CommandException damage) {
            chapter = ChapterWriter.open(archive.begin());
            report.warn(last.name() + " cannot be continued (" + damage.sentence() + "): "
                    + chapter.chapter().name() + " begins.");
        } finally {
            report.progress().hide();
        }
    }

    ChapterWriter chapter() {
        return chapter;
    }

    boolean isChapterFull() {
        Duration keep = limits.keep();
        return chapter.isFull(limits.chapterBytes())
                || (keep != null && chapter.hasChangedOver(keep.dividedBy(CHAPTERS_PER_KEEP)));
    }

    void beginAfterGap(String why) throws IOException {
        Zxid last = chapter.last();
        ChapterWriter next = ChapterWriter.open(archive.begin());
        chapter.close();
        chapter = next;
        report.warn("The ensemble's history does not continue " + last + " (" + why + "): "
                + next.chapter().name() + " begins. The time in between cannot be restored.");
    }

    void continueInNewChapter() throws IOException {
        try (ChapterWriter full = chapter) {
            chapter = ChapterWriter.open(archive.begin());
            String name = chapter.chapter().name();
            report.progress().show(() -> "Writing the snapshot of " + name);
            chapter.continueAfter(full);
            report.tell(full.chapter().name() + " is full: " + name + " continues it.");
        }
    }

    /// The chapter's snapshot ends with a txn of this time.
    void dateSnapshot(long millis) throws IOException {
        try {
            Span before = archive.spanBefore(chapter.chapter());
            // If the ensemble went back to an older state, it has not been in that state ever since the txn's time.
            if (before == null || (chapter.last().isAfter(before.last()) && millis > before.untilMillis())) {
                chapter.backdate(millis);
            }
        } catch (CommandException ignored) {
            // The previous chapter is damaged, which `verify` reports. Keep the arrival time of the snapshot.
        }
    }

    /// Call only when the open chapter is up to date, and so is known to be restorable.
    void prune() throws IOException {
        Duration keep = limits.keep();
        if (keep != null) {
            for (Chapter old : archive.supersededAt(System.currentTimeMillis() - keep.toMillis())) {
                archive.delete(old);
                report.tell("Deleted " + old.name() + ", which is older than --keep.");
            }
        }
    }

    @Override
    public void close() {
        chapter.close();
    }
}
