package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.DataForms;
import io.quorate.shell.format.DataText;
import io.quorate.shell.format.StatTable;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.CommandFailedException;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/// `get` and `cat` of `quorate shell`.
final class DataCommands {
    private DataCommands() {}

    static List<Command> all() {
        Flag unpack = Flag.of("z", "unpack gzip and zlib data");
        return List.of(
                new Command(
                                "get",
                                "[-s] [-R] [-b|-x|-j] [-z] [-w] path...",
                                "show the data of znodes",
                                1,
                                List.of(
                                        Flag.of("s", "show the stat too"),
                                        Flag.of("R", "also of all znodes below them"),
                                        Flag.of("b", "as base64"),
                                        Flag.of("x", "as a hexadecimal dump"),
                                        Flag.of("j", "format JSON data"),
                                        unpack,
                                        Flag.of("w", "leave a watch")),
                                DataCommands::get)
                        .with(Command.ANY, "get /app/greeting", "get -s /app/greeting", "get -R /app"),
                new Command(
                                "cat",
                                "[-z] path...",
                                "write the data of znodes exactly as stored, one after another",
                                1,
                                List.of(unpack),
                                (arguments, shell) ->
                                        Failures.forEachPath(arguments, 0, shell, path -> cat(path, arguments, shell)))
                        .with(Command.ANY, "cat /app/config > app.properties"));
    }

    private static void get(Arguments arguments, ShellSession shell) throws InterruptedException {
        boolean titled = arguments.has("R") || arguments.count() > 1;
        Failures.forEachPath(arguments, 0, shell, path -> {
            if (arguments.has("R")) {
                getAll(path, arguments, shell);
                return;
            }
            Response.Data found = shell.await(shell.client().getData(path, arguments.has("w")));
            show(path, bytes(found), found.stat(), arguments, titled, shell);
        });
    }

    private static void getAll(String top, Arguments arguments, ShellSession shell) throws InterruptedException {
        Client client = shell.client();
        Omissions omissions = new Omissions();
        ZnodeReader reader = new ZnodeReader(client, top, ZnodeReader.Scope.DATA, omissions);
        for (ZnodeCopy znode = reader.next(); znode != null; znode = reader.next()) {
            show(znode.path(), znode.data(), znode.stat(), arguments, true, shell);
        }
        omissions.report();
    }

    private static byte[] bytes(Response.Data found) {
        return found.data() == null ? new byte[0] : found.data();
    }

    /// @param titled whether the path is printed above the data, as head(1) does for several files
    private static void show(
            String path, byte[] stored, Stat stat, Arguments arguments, boolean titled, ShellSession shell) {
        byte[] data = arguments.has("z") ? unpacked(path, stored) : stored;
        if (shell.printsJson()) {
            shell.say(json -> json.text("path", path).data(data).stat(stat));
            return;
        }
        Output output = new Output(shell);
        if (titled && !shell.printsRaw()) {
            output.line("==> " + path + " <==");
        }
        if (arguments.has("x")) {
            output.line(DataText.hex(data));
        } else if (arguments.has("b")) {
            output.line(Base64.getEncoder().encodeToString(data));
        } else if (arguments.has("j")) {
            output.data(DataForms.formattedJson(data).getBytes(StandardCharsets.UTF_8), true);
        } else {
            output.data(data, true);
        }
        if (arguments.has("s")) {
            output.line(StatTable.of(path, stat, System.currentTimeMillis()));
        }
    }

    private static byte[] unpacked(String path, byte[] data) {
        byte[] unpacked = DataForms.unpacked(data);
        if (unpacked == null) {
            throw new CommandFailedException("The data of " + path + " are damaged, or too large when unpacked.");
        }
        return unpacked;
    }

    private static void cat(String path, Arguments arguments, ShellSession shell) throws InterruptedException {
        Response.Data found = shell.await(shell.client().getData(path, false));
        byte[] data = arguments.has("z") ? unpacked(path, bytes(found)) : bytes(found);
        if (shell.printsJson()) {
            shell.say(json -> json.text("path", path).data(data));
        } else {
            new Output(shell).data(data, false);
        }
    }
}
