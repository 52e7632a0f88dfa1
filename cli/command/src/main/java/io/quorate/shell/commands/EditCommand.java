package io.quorate.shell.commands;

import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.DataForms;
import io.quorate.shell.format.FailureText;
import io.quorate.shell.format.JsonLine;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.ExportWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// `edit`: the data of a znode in a text editor. ZooKeeper's command line does not have it.
final class EditCommand {
    private static final String EDITOR = "vi";

    private EditCommand() {}

    static List<Command> all() {
        return List.of(Command.named("edit", "path")
                .examples("edit /app/config")
                .does("change the data of a znode in $EDITOR", EditCommand::edit));
    }

    private static void edit(Arguments arguments, ShellSession shell) throws InterruptedException {
        String path = arguments.path(0);
        Response.Data found = shell.await(shell.client().getData(path, false));
        byte[] before = found.data() == null ? new byte[0] : found.data();
        if (ExportWriter.textOrNull(before) == null) {
            throw new CommandException(
                    "The data of " + path + " are not text. Write them to a file with `cat`, and back with `set -f`.");
        }
        boolean json = DataForms.isJson(before);
        try {
            Path file = Files.createTempFile("znode-", json ? ".json" : ".txt");
            Files.write(file, before);
            open(file);
            byte[] after = withoutAddedLineEnd(before, Files.readAllBytes(file));
            if (Arrays.equals(before, after)) {
                Files.delete(file);
                new Output(shell).note("Nothing has changed.");
                return;
            }
            if (json && !DataForms.isJson(after) && !shell.confirms("This is no valid JSON any more. Save it?")) {
                throw new CommandException("Nothing was changed. Your text is in " + file + ".");
            }
            save(path, after, found.stat(), file, shell);
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use a temporary file for the editor", e);
        }
    }

    /// Editors end the last line of a file. Most data have no line end there.
    private static byte[] withoutAddedLineEnd(byte[] before, byte[] after) {
        boolean hadOne = before.length > 0 && before[before.length - 1] == '\n';
        boolean hasOne = after.length > 0 && after[after.length - 1] == '\n';
        return hasOne && !hadOne ? Arrays.copyOf(after, after.length - 1) : after;
    }

    private static void save(String path, byte[] data, Stat read, Path file, ShellSession shell)
            throws InterruptedException {
        try {
            // The versions of a znode that was deleted and created again begin at 0 again.
            if (shell.await(shell.client().getData(path, false)).stat().czxid() != read.czxid()) {
                throw new CommandException(
                        "Another client has replaced " + path + " meanwhile. Your text is in " + file + ".");
            }
            Stat stat = shell.await(shell.client().setData(path, data, read.version()));
            new Output(shell).done("Changed " + path, JsonLine.znode(path, stat));
        } catch (RequestException e) {
            if (e.is(Failure.BAD_VERSION)) {
                throw new CommandException(
                        "Another client has changed " + path + " meanwhile. Your text is in " + file + ".");
            }
            throw new CommandException(FailureText.of(e) + System.lineSeparator() + "Your text is in " + file + ".");
        }
    }

    private static void open(Path file) throws IOException, InterruptedException {
        String editor = Optional.ofNullable(System.getenv("VISUAL"))
                .or(() -> Optional.ofNullable(System.getenv("EDITOR")))
                .orElse(EDITOR);
        // The variables may contain options.
        Process process = new ProcessBuilder("/bin/sh", "-c", editor + " \"$1\"", "edit", file.toString())
                .inheritIO()
                .start();
        if (process.waitFor() != 0) {
            Files.delete(file);
            throw new CommandException(
                    "The editor `" + editor + "` has failed; nothing was changed. EDITOR chooses another one.");
        }
    }
}
