package io.quorate.shell.commands;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/// The error message for a local file.
final class FileFailure {
    private FileFailure() {}

    static CommandException of(String action, String file, IOException e) {
        String reason = switch (e) {
            case NoSuchFileException ignored -> "it does not exist";
            case AccessDeniedException ignored -> "no permission";
            default -> String.valueOf(e.getMessage());
        };
        return new CommandException("Cannot " + action + " " + file + ": " + reason);
    }
}
