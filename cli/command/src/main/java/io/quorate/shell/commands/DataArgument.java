package io.quorate.shell.commands;

import io.quorate.command.CommandException;
import io.quorate.command.SavedText;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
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
            return word == null ? null : decoded(arguments, word.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream in = open(file, "set PATH -f -", shell)) {
            byte[] data = in.readNBytes(MAX_BYTES + 1);
            if (data.length > MAX_BYTES) {
                throw new CommandException(file + " is larger than any znode can be.");
            }
            return decoded(arguments, data);
        } catch (IOException e) {
            throw Failures.ofFile("read", file, e);
        }
    }

    /// The text of a file with commands or settings.
    static String text(String file, String example, ShellSession shell) {
        try (InputStream in = open(file, example, shell)) {
            return SavedText.of(in.readAllBytes())
                    .orElseThrow(() -> new CommandException(file + " is not valid UTF-8. Save it as UTF-8."));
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

    private static byte[] decoded(Arguments arguments, byte[] data) {
        if (!arguments.has("b")) {
            return data;
        }
        try {
            // The decoder for MIME would skip every invalid character, not only line ends.
            return Base64.getDecoder().decode(new String(data, StandardCharsets.ISO_8859_1).replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new CommandException("The data are not base64: " + e.getMessage());
        }
    }

    /// An error for data that were typed as several words.
    static CommandException tooManyWords(String command, Arguments arguments, ShellSession shell) {
        if (arguments.has("f")) {
            return arguments.wrong("Too many words: the data come from a file.");
        }
        List<String> words = arguments.from(1);
        // Without its flags or its ACL, an advised command would do something else.
        boolean hasAcl = command.equals("create") && AclArgument.looksLikeAcl(words.getLast());
        String data = String.join(" ", hasAcl ? words.subList(0, words.size() - 1) : words);
        List<String> advised = new ArrayList<>(arguments.flagWords());
        if (data.startsWith("-")) {
            advised.add("--");
        }
        advised.addAll(List.of(arguments.word(0), data));
        if (hasAcl) {
            advised.add(words.getLast());
        }
        return new CommandException("Too many words. Quote data that contain blanks: " + command + " "
                + advised.stream().map(shell::quoted).collect(Collectors.joining(" ")));
    }
}
