package io.quorate.shell.session;

import java.util.ArrayList;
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

    public static Builder named(String name, String syntax) {
        return new Builder(name, syntax);
    }

    /// Name and syntax on one line.
    public String usage() {
        return name + " " + syntax;
    }

    /// By default, a command has no flags and takes any number of words.
    public static final class Builder {
        private final String name;
        private final String syntax;
        private final List<Flag> flags = new ArrayList<>();
        private List<String> examples = List.of();
        private int required;
        private int maxWords = ANY;

        private Builder(String name, String syntax) {
            this.name = name;
            this.syntax = syntax;
        }

        public Builder words(int count) {
            return words(count, count);
        }

        public Builder words(int min, int max) {
            required = min;
            maxWords = max;
            return this;
        }

        public Builder flag(String letter, String meaning) {
            return flag(letter, "", meaning);
        }

        public Builder flag(String letter, String value, String meaning) {
            return flag(new Flag(letter, value, meaning));
        }

        public Builder flag(Flag flag) {
            return flags(List.of(flag));
        }

        public Builder flags(List<Flag> more) {
            flags.addAll(more);
            return this;
        }

        public Builder examples(String... lines) {
            examples = List.of(lines);
            return this;
        }

        public Command does(String meaning, Action action) {
            return new Command(name, syntax, meaning, required, maxWords, flags, examples, action);
        }
    }
}
