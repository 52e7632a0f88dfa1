package io.quorate.toolkit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Rewrites the arguments of ZooKeeper's toolkits for picocli, if {@link #MARK} comes first.
///
/// Those toolkits take a long option with one dash or abbreviated, use the first value of a repeated
/// option, and ignore surplus words. The commands of `quorate` stay strict.
class ZooKeeperSyntax implements IParameterPreprocessor {
    /// The scripts and the main classes with ZooKeeper's names add it.
    static final String MARK = "--zookeeper-syntax";

    /// `zkSnapShotToolkit.sh` rejects a second file.
    static final class OneFile extends ZooKeeperSyntax {
        @Override
        boolean ignoresSurplusWords() {
            return false;
        }
    }

    boolean ignoresSurplusWords() {
        return true;
    }

    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface
    public boolean preprocess(
            Stack<String> arguments, CommandSpec command, @Nullable ArgSpec unused, Map<String, Object> info) {
        if (!arguments.isEmpty() && arguments.peek().equals(MARK)) {
            arguments.pop();
            List<String> rewritten = rewrite(new ArrayDeque<>(arguments.reversed()), command);
            arguments.clear();
            arguments.addAll(rewritten.reversed());
        }
        return false;
    }

    private List<String> rewrite(Deque<String> words, CommandSpec command) {
        Map<String, String> options = new LinkedHashMap<>();
        List<String> files = new ArrayList<>();
        while (!words.isEmpty()) {
            String word = words.remove();
            if (word.equals("--")) {
                files.addAll(words);
                words.clear();
            } else if (word.length() > 1 && word.startsWith("-")) {
                readOption(word, words, command, options);
            } else {
                files.add(word);
            }
        }
        int expected = command.positionalParameters().size();
        while (ignoresSurplusWords() && files.size() > expected) {
            command.commandLine().getErr().println("The argument " + files.remove(expected) + " is ignored.");
        }
        if (options.containsKey("--chop") && !options.containsKey("--zxid")) {
            command.commandLine().getErr().println("--chop is ignored without --zxid.");
            options.remove("--chop");
        }
        List<String> rewritten = new ArrayList<>(options.values());
        rewritten.add("--");
        rewritten.addAll(files);
        return rewritten;
    }

    /// @param options receives the option's word for picocli, by its longest name
    private static void readOption(String word, Deque<String> rest, CommandSpec command, Map<String, String> options) {
        int equals = word.indexOf('=');
        OptionSpec option = named(equals < 0 ? word : word.substring(0, equals), command);
        String value = equals < 0 ? null : word.substring(equals + 1);
        if (option == null) {
            // Letters share a dash, and a value may follow its letter: -ry, -cz5.
            option = command.optionsMap().get(word.substring(0, 2));
            if (option == null) {
                // Picocli reports it.
                options.put(word, word);
                return;
            }
            value = takesValue(option) ? word.substring(2) : null;
            if (value == null) {
                rest.push("-" + word.substring(2));
            }
        }
        if (value == null && takesValue(option)) {
            value = rest.poll();
        }
        options.putIfAbsent(option.longestName(), option.longestName() + (value == null ? "" : "=" + value));
    }

    private static @Nullable OptionSpec named(String name, CommandSpec command) {
        OptionSpec exact = command.optionsMap().get(name);
        if (exact != null || name.length() <= 2) {
            return exact;
        }
        String beginning = name.startsWith("--") ? name : "-" + name;
        // ZooKeeper has no --version, so --ver is --verbose.
        List<OptionSpec> matching = command.options().stream()
                .filter(option -> !option.versionHelp() && option.longestName().startsWith(beginning))
                .toList();
        return matching.size() == 1 ? matching.getFirst() : null;
    }

    private static boolean takesValue(OptionSpec option) {
        return option.arity().min() > 0;
    }
}
