package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.command.LocalFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The backup of one ensemble, in chapters, each with a history without gaps.
///
/// A new chapter begins when the last one is full or damaged, and when the ensemble's history does not continue it.
record BackupArchive(Path directory) {
    private static final String CHAPTER = "chapter-";

    /// The oldest first.
    List<Chapter> chapters() throws IOException {
        return LocalFiles.list(directory).stream()
                .filter(path -> path.getFileName().toString().matches(CHAPTER + "\\d{1,9}"))
                .map(Chapter::new)
                .sorted(Comparator.comparingInt(BackupArchive::number))
                .toList();
    }

    private static int number(Chapter chapter) {
        return Integer.parseInt(chapter.name().substring(CHAPTER.length()));
    }

    /// The chapter that is being written.
    Chapter last() throws IOException {
        List<Chapter> chapters = chapters();
        return chapters.isEmpty() ? begin() : chapters.getLast();
    }

    Chapter begin() throws IOException {
        List<Chapter> chapters = chapters();
        Path next = directory.resolve(CHAPTER + (chapters.isEmpty() ? 1 : number(chapters.getLast()) + 1));
        Chapter.DISK.createDirectories(next);
        ChapterIndex.EMPTY.write(next);
        return new Chapter(next);
    }

    /// Returns the span of the last non-empty chapter before `chapter`, or null if there is none.
    @Nullable
    Span spanBefore(Chapter chapter) throws IOException {
        for (Chapter earlier : chapters().reversed()) {
            Span span = number(earlier) < number(chapter) ? earlier.index().span() : null;
            if (span != null) {
                return span;
            }
        }
        return null;
    }

    long highestEpoch() throws IOException {
        long highest = 0;
        for (Chapter chapter : chapters()) {
            highest = Math.max(highest, Chapter.highestEpoch(chapter.files()));
        }
        return highest;
    }

    CommandException noBackup() {
        return new CommandException("There is no backup in " + directory + ".");
    }
}
