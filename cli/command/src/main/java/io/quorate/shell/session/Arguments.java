package io.quorate.shell.session;

import io.quorate.client.Client;
import io.quorate.client.ZnodePath;
import io.quorate.command.CommandException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The words after the name of a command. Flags can be anywhere before a word `--`.
public final class Arguments {
    private final Command command;
    private final @Nullable String currentZnode;
    private final Map<String, String> flags = new HashMap<>();
    private final List<String> words = new ArrayList<>();

    private Arguments(Command command, @Nullable String currentZnode) {
        this.command = command;
        this.currentZnode = currentZnode;
    }

    /// @param currentZnode to which paths are relative; null: only absolute paths are valid
    /// @throws CommandException with the error and the usage of the command
    public static Arguments parse(Command command, List<String> words, @Nullable String currentZnode) {
        Arguments arguments = new Arguments(command, currentZnode);
        arguments.read(words.iterator());
        int count = arguments.words.size();
        Command.WordLimits limits = command.words();
        if (count < limits.min()) {
            throw currentZnode == null
                    ? new CommandException(command.usage())
                    : arguments.wrong("`" + command.name() + "` needs more arguments.");
        }
        if (count > limits.max() && currentZnode != null) {
            throw arguments.tooMany();
        }
        return arguments;
    }

    /// The words for which the command has no use. Only `zkCli.sh` gets this far with such words.
    public List<String> surplus() {
        return from(command.words().max());
    }

    /// The error for {@link #surplus} words.
    public CommandException tooMany() {
        return wrong(
                "Too many arguments: " + String.join(" ", surplus()) + ". Quote an argument that contains blanks.");
    }

    /// The same with at most `count` words.
    public Arguments firstWords(int count) {
        Arguments shorter = new Arguments(command, currentZnode);
        shorter.flags.putAll(flags);
        shorter.words.addAll(words.subList(0, Math.min(count, words.size())));
        return shorter;
    }

    /// @param value empty for a flag that has none
    public Arguments with(String flag, String value) {
        Arguments more = firstWords(count());
        more.flags.put(flag, value);
        return more;
    }

    public Arguments withWord(String word) {
        Arguments more = firstWords(count());
        more.words.add(word);
        return more;
    }

    public boolean has(String flag) {
        return flags.containsKey(flag);
    }

    @Nullable
    public String value(String flag) {
        return flags.get(flag);
    }

    /// The flags and their values, as words of a command.
    public List<String> flagWords() {
        List<String> typed = new ArrayList<>();
        for (Flag flag : command.flags()) {
            String value = flags.get(flag.name());
            if (value != null) {
                typed.addAll(flag.takesValue() ? List.of("-" + flag.name(), value) : List.of("-" + flag.name()));
            }
        }
        return typed;
    }

    /// A version that must match, from `-v`.
    public int version() {
        return number("v", Client.ANY_VERSION);
    }

    /// The value of a flag as a number.
    public int number(String flag, int absent) {
        String text = flags.get(flag);
        return text == null ? absent : parse(text, Integer::valueOf, "-" + flag + " argument must be an int value");
    }

    public static <N> N parse(String text, Function<String, N> parser, String otherwise) {
        try {
            return parser.apply(text);
        } catch (NumberFormatException ignored) {
            throw new CommandException(otherwise);
        }
    }

    public int count() {
        return words.size();
    }

    public String word(int index) {
        return words.get(index);
    }

    /// The words from `index` on.
    public List<String> from(int index) {
        return List.copyOf(words.subList(Math.min(index, words.size()), words.size()));
    }

    /// Null if there are fewer words.
    @Nullable
    public String wordOrNull(int index) {
        return index < words.size() ? words.get(index) : null;
    }

    /// The word at `index` as a path.
    public String path(int index) {
        return path(RelativePath.resolve(currentZnode, words.get(index)));
    }

    public static String path(String word) {
        return checked(word, ZnodePath::check);
    }

    /// The word at `index` as the beginning of a sequential znode's path.
    public String pathPrefix(int index) {
        return checked(RelativePath.resolvePrefix(currentZnode, words.get(index)), ZnodePath::checkPrefix);
    }

    private static String checked(String path, Consumer<String> check) {
        try {
            check.accept(path);
            return path;
        } catch (IllegalArgumentException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /// The usage of the command.
    public String usage() {
        return command.usage();
    }

    /// An exception with an error and the usage of the command.
    public CommandException wrong(String what) {
        if (currentZnode == null) {
            return new CommandException(what + System.lineSeparator() + command.usage());
        }
        List<String> lines =
                new ArrayList<>(List.of(what, "Usage: " + command.usage().strip()));
        command.examples().forEach(example -> lines.add("Example: " + example));
        return new CommandException(String.join(System.lineSeparator(), lines));
    }

    private void read(Iterator<String> from) {
        while (from.hasNext()) {
            String word = from.next();
            if (word.equals("--")) {
                from.forEachRemaining(words::add);
            } else if (looksLikeFlags(word)) {
                readFlags(word, from);
            } else {
                words.add(word);
            }
        }
    }

    /// A negative number is a value, unless the command has a flag for the digit.
    private boolean looksLikeFlags(String word) {
        return word.length() > 1
                && word.charAt(0) == '-'
                && (command.flag(word.substring(1, 2)) != null || !Character.isDigit(word.charAt(1)));
    }

    /// Flags of one letter can share a dash, and a value can follow its flag without a blank (`-sR`, `-v5`).
    private void readFlags(String word, Iterator<String> following) {
        int length = command.flag(word.substring(1)) == null ? 1 : word.length() - 1;
        for (int i = 1; i < word.length(); i += length) {
            Flag flag = command.flag(word.substring(i, i + length));
            if (flag == null) {
                throw wrong(
                        currentZnode == null
                                ? "Unrecognized option: " + word
                                : "There is no option " + word + ". Before data that begin with a dash, type --");
            }
            if (flag.takesValue()) {
                String rest = word.substring(i + length);
                if (rest.isEmpty() && !following.hasNext()) {
                    throw wrong("Missing argument for option: " + flag.name());
                }
                put(flag, rest.isEmpty() ? following.next() : rest.replaceFirst("^=", ""));
                return;
            }
            put(flag, "");
        }
    }

    /// The values of a repeated flag are joined by a comma.
    private void put(Flag flag, String value) {
        flags.merge(flag.name(), value, (first, second) -> first.isEmpty() ? second : first + "," + second);
    }
}
