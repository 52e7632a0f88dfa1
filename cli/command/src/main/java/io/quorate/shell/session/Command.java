package io.quorate.shell.session;

import io.quorate.command.CommandException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One command of the shell.
///
/// @param syntax the arguments; also printed when they are wrong
/// @param limits null if the syntax shows how many words the command takes
/// @param examples lines to type, for the help
public record Command(
        String name,
        String syntax,
        String meaning,
        @Nullable WordLimits limits,
        List<Flag> flags,
        List<String> examples,
        Action action) {
    public static final int ANY = Integer.MAX_VALUE;

    /// What a command does. Failures are a {@link CommandException} or come from the client.
    public interface Action {
        void run(Arguments arguments, ShellSession shell) throws InterruptedException;
    }

    /// How many words, other than flags, a command takes.
    public record WordLimits(int min, int max) {}

    public static Builder named(String name, String syntax) {
        return new Builder(name, syntax);
    }

    /// Name and syntax on one line.
    public String usage() {
        return name + " " + syntax;
    }

    /// The syntax without flags and their values, such as `path`, `[data]` or `path...`.
    public List<String> wordNames() {
        String words = syntax.replaceAll("\\[-[^]]*]|(?<!\\S)-\\S+ \\S+", "").strip();
        return words.isEmpty() ? List.of() : List.of(words.split(" +", -1));
    }

    WordLimits words() {
        List<String> names = wordNames();
        int required =
                (int) names.stream().filter(word -> !word.startsWith("[")).count();
        return limits != null ? limits : new WordLimits(required, syntax.contains("...") ? ANY : names.size());
    }

    public @Nullable Flag flag(String flagName) {
        for (Flag flag : flags) {
            if (flag.name().equals(flagName)) {
                return flag;
            }
        }
        return null;
    }

    /// By default, a command has no flags.
    public static final class Builder {
        private final String name;
        private final String syntax;
        private final List<Flag> flags = new ArrayList<>();
        private List<String> examples = List.of();
        private @Nullable WordLimits limits;

        private Builder(String name, String syntax) {
            this.name = name;
            this.syntax = syntax;
        }

        /// For a command that takes more or fewer words than its syntax shows.
        public Builder words(int min, int max) {
            limits = new WordLimits(min, max);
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
            return new Command(name, syntax, meaning, limits, List.copyOf(flags), examples, action);
        }
    }
}
