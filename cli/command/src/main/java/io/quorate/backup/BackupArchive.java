package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.command.LocalFiles;
import io.quorate.command.PointInTime;
import io.quorate.command.ProgressLine;
import io.quorate.model.ZnodePath;
import io.quorate.storage.RestrictedFiles;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The backup of one ensemble, in chapters, each with a history without gaps.
///
/// A new chapter begins when the last one is full or damaged, and when the ensemble's history does not continue it.
record BackupArchive(Path directory) implements StoredHistory {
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

    /// Servers that came back empty or with damaged files are backed up too, and their state is then the newest.
    ///
    /// @param newestTree the state at the end of the newest chapter
    /// @throws CommandException if that chapter begins before the end of an older one, or has no znode from
    ///     before a gap
    void requireOneEnd(Tree newestTree) throws IOException {
        List<Span> spans = new ArrayList<>();
        for (Chapter chapter : chapters()) {
            try {
                Optional.ofNullable(chapter.index().span()).ifPresent(spans::add);
            } catch (CommandException ignored) {
                // A damaged chapter is no choice.
            }
        }
        long oldestMillis = oldestZnodeMillis(newestTree);
        for (int i = spans.size() - 2; i >= 0; i--) {
            Span older = spans.get(i);
            Span next = spans.get(i + 1);
            if (older.last().isAfter(spans.getLast().first())
                    || (!older.last().equals(next.first()) && oldestMillis > older.untilMillis())) {
                throw new CommandException("Nothing was changed: the servers may have lost data between " + older.end()
                        + " and " + next.beginning() + ". For the state before that, add --at "
                        + Instant.ofEpochMilli(older.untilMillis()) + ". For the newest state, add --at end.");
            }
        }
    }

    /// No znode is older than its parent.
    private static long oldestZnodeMillis(Tree tree) {
        long oldest = Long.MAX_VALUE;
        for (Znode top : Objects.requireNonNull(tree.find(ZnodePath.ROOT)).childZnodes()) {
            if (!top.nameString().equals("zookeeper")) {
                oldest = Math.min(oldest, top.stat().ctime());
            }
        }
        return oldest;
    }

    @Override
    public RestoredState stateAt(PointInTime moment, ProgressLine progress) throws IOException {
        return RestoredState.of(this, moment, progress);
    }

    @Override
    public List<Part> parts() throws IOException {
        List<Part> parts = new ArrayList<>();
        for (Chapter chapter : chapters()) {
            Span span = chapter.index().span();
            if (span != null) {
                parts.add(new Part(chapter.snapshot(), chapter.logs(), span.last()));
            }
        }
        return parts;
    }

    @Override
    public String name() {
        return directory.toString();
    }

    @Override
    public long highestEpoch() throws IOException {
        long highest = 0;
        for (Chapter chapter : chapters()) {
            highest = Math.max(highest, Chapter.highestEpoch(chapter.files()));
        }
        return highest;
    }

    /// The chapters before the one that had begun at that time. Its end does not make a chapter old: after a long
    /// gap, it may have the last state before a loss.
    List<Chapter> supersededAt(long millis) throws IOException {
        List<Chapter> chapters = chapters();
        int count = 0;
        for (int i = 0; i < chapters.size(); i++) {
            try {
                Span span = chapters.get(i).index().span();
                if (span != null && span.fromMillis() > millis) {
                    break;
                }
                count = span == null ? count : i;
            } catch (CommandException ignored) {
                // A damaged chapter supersedes no other.
            }
        }
        return chapters.subList(0, count);
    }

    /// An interruption leaves no partial chapter.
    void delete(Chapter chapter) throws IOException {
        Path doomed = directory.resolve(DataDirectory.UNFINISHED_PREFIX + "deletion");
        LocalFiles.deleteAll(doomed);
        Chapter.DISK.rename(chapter.directory(), doomed);
        Chapter.DISK.syncDirectory(directory);
        LocalFiles.deleteAll(doomed);
    }

    /// Earlier releases have left their chapters readable by all users.
    void restrict() throws IOException {
        for (Chapter chapter : chapters()) {
            var _ = RestrictedFiles.restrict(chapter.directory());
        }
    }

    CommandException noBackup() {
        return new CommandException("There is no backup in " + directory + ".");
    }
}
