package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.command.CommandException;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ShellSession;
import java.util.List;

/// The commands for the current znode, to which paths are relative. Only `quorate shell` has one.
final class ZnodeCommands {
    private ZnodeCommands() {}

    static List<Command> all() {
        return List.of(
                Command.named("cd", "[path]")
                        .examples("cd /app", "cd ..", "cd")
                        .does("change the current znode", ZnodeCommands::changeZnode),
                Command.named("pwd", "")
                        .does(
                                "show the current znode",
                                (ignored, shell) -> new Output(shell).path(String.valueOf(shell.currentZnode()))));
    }

    private static void changeZnode(Arguments arguments, ShellSession shell) throws InterruptedException {
        String path = arguments.count() == 0 ? "/" : arguments.path(0);
        Client client = shell.client();
        if (shell.await(client.exists(path, false)).isEmpty()) {
            throw new CommandException("There is no znode " + path + ".");
        }
        shell.changeZnode(path);
    }
}
