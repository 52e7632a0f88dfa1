package io.quorate.shell.commands;

import io.quorate.command.CommandException;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The data in the arguments of a command: a word, a file or standard input.
final class DataArgument {
    /// No server accepts more.
    private static final int MAX_BYTES = 64 * 1024 * 1024;

    static final List<Flag> FLAGS = List.of(
            new Flag("f", "file", "take the data from a file; - is standard input"),
            Flag.of("b", "the data are base64"));

    private DataArgument() {}

    /// @param index of the word, unless there is a file
    /// @return null if there is neither
    static byte @Nullable [] read(Arguments arguments, int index, ShellSession shell) {
        String file = arguments.value("f");
        String word = arguments.wordOrNull(index);
        if (file == null) {
            return word == null ? null : decoded(arguments, word.getBytes(StandardCharsets.UTF_8), shell);
        }
        try (InputStream in = open(file, "set PATH -f -", shell)) {
            byte[] data = in.readNBytes(MAX_BYTES + 1);
            if (data.length > MAX_BYTES) {
                throw new CommandException(file + " is larger than any znode can be.");
            }
            return decoded(arguments, data, shell);
        } catch (IOException e) {
            throw Failures.ofFile("read", file, e);
        }
    }

    /// Opens a file, or standard input for `-`.
    ///
    /// @param example of a command that reads standard input
    static InputStream open(String file, String example, ShellSession shell) throws IOException {
        if (!file.equals("-")) {
            return Files.newInputStream(Path.of(file));
        }
        if (shell.history().count() > 0) {
            throw new CommandException(
                    "Standard input is where the commands come from. Put the data into a file, or run `quorate shell "
                            + example + "` by itself.");
        }
        return System.in;
    }

    private static byte[] decoded(Arguments arguments, byte[] data, ShellSession shell) {
        if (!arguments.has("b")) {
            return data;
        }
        try {
            return (shell.isZkCli() ? Base64.getDecoder() : Base64.getMimeDecoder()).decode(data);
        } catch (IllegalArgumentException e) {
            throw new CommandException("The data are not base64: " + e.getMessage());
        }
    }

    /// An error for data that were typed as several words.
    static CommandException tooManyWords(String command, Arguments arguments) {
        if (arguments.has("f")) {
            return arguments.wrong("Too many words: the data come from a file.");
        }
        List<String> words = arguments.from(1);
        String data = String.join(" ", words);
        String quote = data.indexOf('\'') < 0 ? "'" : "\"";
        return new CommandException("Too many words. Quote data that contain blanks: " + command + " "
                + arguments.word(0) + " " + quote + data + quote);
    }
}
