package io.quorate.shell.commands;

import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.ShellSession;
import java.util.Set;
import java.util.regex.Pattern;

/// Command lines of ZooKeeper 3.4, which tutorials still teach: a last word that is a version or asks for
/// a watch. `quorate shell` would otherwise take that word for a relative path or for data.
final class OlderForms {
    private static final Pattern VERSION = Pattern.compile("-?\\d{1,9}");
    private static final Set<String> WATCHES = Set.of("true", "false", "watch");

    private OlderForms() {}

    /// `arguments` in today's form, with a warning if they were in an older one.
    static Arguments translate(String command, Arguments arguments, ShellSession shell) throws InterruptedException {
        if (arguments.count() < 2 || !arguments.word(0).startsWith("/")) {
            return arguments;
        }
        return switch (command) {
            case "get", "ls", "stat" ->
                shell.isZkCli() ? withWatchInZkCli(command, arguments, shell) : withWatch(command, arguments, shell);
            case "delete" -> deleteWithVersion(arguments, shell);
            case "set" -> setWithVersion(arguments, shell);
            // ZooKeeper uses the first word of an ACL only.
            case "setAcl" ->
                arguments.from(1).stream().allMatch(AclArgument::looksLikeAcl)
                        ? arguments.firstWords(1).withWord(String.join(",", arguments.from(1)))
                        : arguments;
            default -> arguments;
        };
    }

    /// In ZooKeeper's command line, any second word of a read sets a watch.
    private static Arguments withWatchInZkCli(String command, Arguments arguments, ShellSession shell) {
        if (arguments.has("R")) {
            return arguments;
        }
        Arguments watching = arguments.firstWords(1).with("w", "");
        for (String word : arguments.from(2)) {
            watching = watching.withWord(word);
        }
        return deprecated(
                command + " path [watch]",
                command + (command.equals("get") ? " [-s]" : "") + " [-w] path",
                watching,
                shell);
    }

    private static Arguments deprecated(String old, String better, Arguments translated, ShellSession shell) {
        shell.err().println("'" + old + "' has been deprecated. Please use '" + better + "' instead.");
        return translated;
    }

    /// Each of the words sets a watch in ZooKeeper, even `false`.
    private static Arguments withWatch(String command, Arguments arguments, ShellSession shell)
            throws InterruptedException {
        // Scripts with this form know neither `cd` nor relative paths.
        if (!"/".equals(shell.currentZnode())
                || arguments.count() != 2
                || !WATCHES.contains(arguments.word(1))
                || exists(arguments.path(1), shell)) {
            return arguments;
        }
        new Output(shell)
                .warning("`" + command + " PATH " + arguments.word(1) + "` is deprecated. Use `" + command + " -w "
                        + shell.quoted(arguments.word(0)) + "`.");
        return arguments.firstWords(1).with("w", "");
    }

    private static boolean exists(String path, ShellSession shell) throws InterruptedException {
        try {
            return shell.await(shell.client().exists(path, false)).isPresent();
        } catch (RequestException e) {
            if (e.is(Failure.NO_AUTH)) {
                return true;
            }
            throw e;
        }
    }

    /// ZooKeeper has ignored this version since 3.5, and deletes what the caller wanted to keep. A znode with the
    /// number as its name is never deleted.
    private static Arguments deleteWithVersion(Arguments arguments, ShellSession shell) {
        if (arguments.count() != 2
                || arguments.has("v")
                || !VERSION.matcher(arguments.word(1)).matches()) {
            return arguments;
        }
        String version = arguments.word(1);
        Arguments checked = arguments.firstWords(1).with("v", version);
        if (shell.isZkCli()) {
            return deprecated("delete path [version]", "delete [-v version] path", checked, shell);
        }
        new Output(shell)
                .warning(version + " is taken for the version. Use `delete -v " + version + " "
                        + shell.quoted(arguments.word(0)) + "`; for a second znode, write ./" + version + ".");
        return checked;
    }

    /// ZooKeeper ignores this version, too.
    private static Arguments setWithVersion(Arguments arguments, ShellSession shell) {
        if (arguments.count() != 3
                || arguments.has("v")
                || arguments.has("f")
                || arguments.has("p")
                || !VERSION.matcher(arguments.word(2)).matches()) {
            return arguments;
        }
        String version = arguments.word(2);
        new Output(shell)
                .warning(version + " is taken for the version. Use `set -v " + version + " "
                        + shell.quoted(arguments.word(0)) + " DATA`, and quote data that contain blanks.");
        return arguments.firstWords(2).with("v", version);
    }
}
