package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.command.PointInTime;
import io.quorate.command.Progress;
import io.quorate.protocol.txn.TxnHeader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Replays a backup and writes nothing.
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        description = {
            "Replays a backup from beginning to end, as a restore would, and compares the digest of the tree with the"
                    + " leader's after each change. Lists the spans of time that can be restored.",
            "Exit code 0: all of it can be restored."
        })
final class VerifyCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "DIR", description = "The directory of the backup.")
    private Path directory = Path.of("");

    /// The restorable spans. Consecutive chapters without a gap form one span.
    private final List<Span> spans = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        BackupArchive archive = new BackupArchive(directory);
        boolean damaged = false;
        for (Chapter chapter : archive.chapters()) {
            try {
                out.println(chapter.name() + ": " + verify(chapter));
            } catch (CommandException e) {
                err.println(chapter.name() + ": " + e.sentence());
                damaged = true;
            }
        }
        spans.forEach(span -> out.println("Can be restored " + span));
        out.flush();
        if (spans.isEmpty() && !damaged) {
            err.println(archive.noBackup().sentence());
        }
        return damaged || spans.isEmpty() ? 1 : 0;
    }

    /// @return a summary
    private String verify(Chapter chapter) throws IOException, CommandException {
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
