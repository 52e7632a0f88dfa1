package io.quorate.shell.commands;

import io.quorate.command.Sentences;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ShellStyle;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The commands of `quorate shell` by purpose, for its help.
final class CommandGroups {
    private record Group(String title, String names) {
        List<Command> commands() {
            return Stream.of(names.split(" ", -1))
                    .map(name -> Objects.requireNonNull(Commands.find(name, ShellStyle.QUORATE), name))
                    .toList();
        }
    }

    private static final int COLUMNS = 80;

    private static final List<Group> ALL = List.of(
            new Group("Read", "ls tree get cat stat find grep du who getAllChildrenNumber getEphemerals"),
            new Group("Write", "create set put touch edit rm delete deleteall cp mv txn"),
            new Group("Watch", "watch addWatch removewatches printwatches"),
            new Group("Copy", "export import diff mirror"),
            new Group("Permissions", "getAcl setAcl addauth whoami"),
            new Group("Quotas", "listquota setquota delquota"),
            new Group("Ensemble", "config reconfig sync"),
            new Group("Shell", "cd pwd connect close history redo help version quit exit"));

    private CommandGroups() {}

    /// A title for each group, and a line for each of its commands.
    static String summary() {
        StringBuilder summary = new StringBuilder();
        for (Group group : ALL) {
            summary.append(group.title()).append(System.lineSeparator());
            for (Command command : group.commands()) {
                summary.append(wrapped("  %-21s ".formatted(command.name()), command.meaning()));
            }
        }
        return summary.toString();
    }

    /// A line for each group, short enough for a small terminal.
    static String names() {
        StringBuilder names = new StringBuilder();
        for (Group group : ALL) {
            names.append(wrapped("%-13s".formatted(group.title()), group.names()));
        }
        return names.toString();
    }

    /// Breaks the text between words and indents it as far as its first line.
    private static String wrapped(String first, String text) {
        return String.join(System.lineSeparator(), Sentences.wrap(first, text, COLUMNS - 1)) + System.lineSeparator();
    }
}
