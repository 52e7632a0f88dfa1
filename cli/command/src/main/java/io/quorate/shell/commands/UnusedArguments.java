package io.quorate.shell.commands;

import io.quorate.command.CommandException;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.ShellSession;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Refuses words and flags that a command would not use. ZooKeeper's command line ignores them, so `zkCli.sh` only
/// warns where that cannot change the wrong znode or store the wrong data.
final class UnusedArguments {
    /// The commands of ZooKeeper that change no znode.
    private static final Set<String> HARMLESS = Set.of(
            ("addWatch close config connect exit get getAcl getAllChildrenNumber getEphemerals help history listquota ls"
                            + " printwatches quit redo removewatches stat sync version whoami")
                    .split(" ", -1));

    /// By command: a flag, a colon, and the flags that have no effect beside it.
    private static final Map<String, List<String>> OVERRIDES = Map.of(
            "get", List.of("R:w", "x:bj", "b:j"),
            "ls", List.of("R:stSr", "l:sw", "t:sw", "S:swt"),
            "setAcl", List.of("R:s"),
            "removewatches", List.of("c:dpra", "d:pra", "p:ra", "r:a"));

    private UnusedArguments() {}

    /// @return `arguments` without the words that may be ignored
    /// @throws CommandException if an argument would be dropped
    static Arguments check(String command, Arguments arguments, ShellSession shell) {
        for (String rule : OVERRIDES.getOrDefault(command, List.of())) {
            checkFlags(rule.substring(0, 1), rule.substring(2), arguments, shell);
        }
        List<String> surplus = arguments.surplus();
        if (surplus.isEmpty()) {
            return arguments;
        }
        if (!HARMLESS.contains(command) && !surplus.getFirst().equals("#")) {
            throw command.equals("set") || command.equals("create")
                    ? DataArgument.tooManyWords(command, arguments, shell)
                    : arguments.tooMany();
        }
        new Output(shell).warning("Warning: `" + command + "` ignores " + String.join(" ", surplus));
        return arguments.firstWords(arguments.count() - surplus.size());
    }

    private static void checkFlags(String flag, String overridden, Arguments arguments, ShellSession shell) {
        for (String other : overridden.split("", 0)) {
            if (arguments.has(flag) && arguments.has(other)) {
                if (!shell.isZkCli()) {
                    throw arguments.wrong("-" + flag + " and -" + other + " exclude each other.");
                }
                new Output(shell).warning("Warning: -" + other + " has no effect beside -" + flag + ".");
            }
        }
    }
}
