package io.quorate.shell.commands;

import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.ShellSession;
import java.util.Set;
import java.util.regex.Pattern;

/// Command lines of ZooKeeper 3.4 that `zkCli.sh` and Quorate 0.1.0 accept: a last word that is a version or asks for
/// a watch. `quorate shell` would otherwise take that word for a relative path or for data.
final class OlderForms {
    private static final Pattern VERSION = Pattern.compile("-?\\d{1,9}");
    private static final Set<String> WATCHES = Set.of("true", "false", "watch");

    private OlderForms() {}

    /// `arguments` in today's form, with a warning if they were in an older one.
    static Arguments translate(String command, Arguments arguments, ShellSession shell) throws InterruptedException {
        if (shell.isZkCli()) {
            return inZkCli(command, arguments, shell);
        }
        // Scripts with these forms know neither `cd` nor relative paths.
        if (!"/".equals(shell.currentZnode())
                || arguments.count() < 2
                || !arguments.word(0).startsWith("/")) {
            return arguments;
        }
        return switch (command) {
            case "get", "ls", "stat" -> withWatch(command, arguments, shell);
            case "delete" -> withoutVersion(arguments, shell);
            case "set" -> withVersion(arguments, shell);
            default -> arguments;
        };
    }

    /// ZooKeeper's command line ignores extra words, except that any second word of a read sets a watch.
    private static Arguments inZkCli(String command, Arguments arguments, ShellSession shell) {
        Arguments first = arguments.firstWords(1);
        String old = arguments.count() < 2 ? "" : command;
        return switch (old) {
            case "get" -> deprecated("get path [watch]", "get [-s] [-w] path", first.with("w", ""), shell);
            case "stat" -> deprecated("stat path [watch]", "stat [-w] path", first.with("w", ""), shell);
            case "ls" ->
                arguments.has("R") ? first : deprecated("ls path [watch]", "ls [-w] path", first.with("w", ""), shell);
            case "delete" -> deprecated("delete path [version]", "delete [-v version] path", first, shell);
            case "getAcl", "deleteall" -> first;
            case "set", "setAcl" -> arguments.firstWords(2);
            default -> arguments;
        };
    }

    private static Arguments deprecated(String old, String better, Arguments translated, ShellSession shell) {
        shell.err().println("'" + old + "' has been deprecated. Please use '" + better + "' instead.");
        return translated;
    }

    /// Each of the words sets a watch in ZooKeeper, even `false`.
    private static Arguments withWatch(String command, Arguments arguments, ShellSession shell)
            throws InterruptedException {
        if (arguments.count() != 2 || !WATCHES.contains(arguments.word(1)) || exists(arguments.path(1), shell)) {
            return arguments;
        }
        new Output(shell)
                .warning("`" + command + " PATH " + arguments.word(1) + "` is deprecated. Use `" + command + " -w "
                        + arguments.word(0) + "`.");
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

    /// ZooKeeper ignores this version, and so did all releases of Quorate. A znode of that name is never deleted.
    private static Arguments withoutVersion(Arguments arguments, ShellSession shell) {
        if (arguments.count() != 2 || !VERSION.matcher(arguments.word(1)).matches()) {
            return arguments;
        }
        String version = arguments.word(1);
        new Output(shell)
                .warning(version + " is ignored. To check the version, use `delete -v " + version + " "
                        + arguments.word(0) + "`; to delete a second znode, write /" + version + ".");
        return arguments.firstWords(1);
    }

    /// ZooKeeper ignores this version, too. Here it must match, as the number may be a part of unquoted data.
    private static Arguments withVersion(Arguments arguments, ShellSession shell) {
        if (arguments.count() != 3
                || arguments.has("v")
                || arguments.has("f")
                || arguments.has("p")
                || !VERSION.matcher(arguments.word(2)).matches()) {
            return arguments;
        }
        String version = arguments.word(2);
        new Output(shell)
                .warning(version + " is taken for the version. Use `set -v " + version + " " + arguments.word(0)
                        + " DATA`, and quote data that contain blanks.");
        return arguments.firstWords(2).with("v", version);
    }
}
