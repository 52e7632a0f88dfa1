package io.quorate.shell.session;

import java.util.List;

/// One command of the shell.
///
/// @param syntax the arguments; also printed when they are wrong
/// @param required the least number of words that are not flags
/// @param maxWords the largest number of them; {@link #ANY} in commands that ignore further ones
/// @param examples lines to type, for the help
public record Command(
        String name,
        String syntax,
        String meaning,
        int required,
        int maxWords,
        List<Flag> flags,
        List<String> examples,
        Action action) {
    public static final int ANY = Integer.MAX_VALUE;

    /// What a command does. Failures are a {@link CommandFailedException} or come from the client.
    public interface Action {
        void run(Arguments arguments, ShellSession shell) throws InterruptedException;
    }

    public Command {
        flags = List.copyOf(flags);
        examples = List.copyOf(examples);
    }

    public Command(String name, String syntax, String meaning, int required, List<Flag> flags, Action action) {
        this(name, syntax, meaning, required, ANY, flags, List.of(), action);
    }

    /// The same with a largest number of words and examples.
    public Command with(int mostWords, String... lines) {
        return new Command(name, syntax, meaning, required, mostWords, flags, List.of(lines), action);
    }

    /// Name and syntax on one line.
    public String usage() {
        return name + " " + syntax;
    }
}
