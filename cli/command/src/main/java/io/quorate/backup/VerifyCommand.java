package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.command.PointInTime;
import io.quorate.command.Progress;
import io.quorate.command.Subcommand;
import io.quorate.protocol.txn.TxnHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Replays a backup and writes nothing.
@Command(
        name = "verify",
        description = {
            "Replays a backup from beginning to end, as a restore would, and compares the digest of the tree with the"
                    + " leader's after each change. Lists the spans of time that can be restored.",
            "Exit code 0: all of it can be restored."
        })
final class VerifyCommand extends Subcommand {
    @Parameters(paramLabel = "DIR", description = "The directory of the backup.")
    private Path directory = Path.of("");

    /// The restorable spans. Consecutive chapters without a gap form one span.
    private final List<Span> spans = new ArrayList<>();

    @Override
    protected int run() throws IOException {
        BackupArchive archive = new BackupArchive(directory);
        boolean damaged = false;
        for (Chapter chapter : archive.chapters()) {
            try {
                say(chapter.name() + ": " + verify(chapter));
            } catch (CommandException e) {
                warn(chapter.name() + ": " + e.sentence());
                damaged = true;
            }
        }
        spans.forEach(span -> say("Can be restored " + span));
        if (spans.isEmpty() && !damaged) {
            warn(archive.noBackup().sentence());
        }
        return damaged || spans.isEmpty() ? 1 : 0;
    }

    /// @return a summary
    private String verify(Chapter chapter) throws IOException {
        Span indexed = chapter.index().span();
        if (indexed == null) {
            return "empty";
        }
        ChapterReplay.Result result;
        try (Progress progress = Progress.onTerminal()) {
            result = ChapterReplay.of(chapter, indexed, PointInTime.END, progress);
        }
        if (result.span() != null) {
            add(result.span());
        }
        if (result.fault() != null) {
            throw new CommandException(result.fault());
        }
        TxnHeader last = result.lastTxn();
        return result.tree().znodeCount() + " znodes at " + result.tree().zxid()
                + (last == null ? "" : ", " + Instant.ofEpochMilli(last.timeMillis()));
    }

    private void add(Span next) {
        boolean continues = !spans.isEmpty()
                && spans.getLast().last().equals(next.first())
                && spans.getLast().untilMillis() >= next.fromMillis();
        spans.add(continues ? spans.removeLast().extendedTo(next.last(), next.untilMillis()) : next);
    }
}
