package io.quorate.shell.commands;

import io.quorate.command.Sentences;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ShellStyle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The commands of `quorate shell` by purpose, for its help.
final class CommandGroups {
    private record Group(String title, List<String> names) {}

    private static final int COLUMNS = 80;

    private static final List<Group> ALL = List.of(
            group("Read", "ls tree get cat stat find grep du who getAllChildrenNumber getEphemerals"),
            group("Write", "create set put touch edit rm delete deleteall cp mv txn"),
            group("Watch", "watch addWatch removewatches printwatches"),
            group("Copy", "export import diff mirror"),
            group("Permissions", "getAcl setAcl addauth whoami"),
            group("Quotas", "listquota setquota delquota"),
            group("Ensemble", "config reconfig sync"),
            group("Shell", "cd pwd connect close history redo help version quit exit"));

    private CommandGroups() {}

    private static Group group(String title, String names) {
        return new Group(title, List.of(names.split(" ", -1)));
    }

    /// A title for each group, and a line for each of its commands.
    static String summary() {
        StringBuilder summary = new StringBuilder();
        present().forEach((title, commands) -> {
            summary.append(title).append(System.lineSeparator());
            for (Command command : commands) {
                summary.append(wrapped("  %-21s ".formatted(command.name()), command.meaning()));
            }
        });
        return summary.toString();
    }

    /// A line for each group, short enough for a small terminal.
    static String names() {
        StringBuilder names = new StringBuilder();
        present()
                .forEach((title, commands) -> names.append(wrapped(
                        "%-13s".formatted(title),
                        String.join(" ", commands.stream().map(Command::name).toList()))));
        return names.toString();
    }

    /// All commands by the title of their group.
    private static Map<String, List<Command>> present() {
        Map<String, Command> left = new LinkedHashMap<>();
        Commands.all(ShellStyle.QUORATE).forEach(command -> left.put(command.name(), command));
        Map<String, List<Command>> groups = new LinkedHashMap<>();
        for (Group group : ALL) {
            List<Command> commands = new ArrayList<>();
            for (String name : group.names()) {
                Command command = left.remove(name);
                if (command != null) {
                    commands.add(command);
                }
            }
            groups.put(group.title(), commands);
        }
        if (!left.isEmpty()) {
            groups.put("Others", List.copyOf(left.values()));
        }
        return groups;
    }

    /// Breaks the text between words and indents it as far as its first line.
    private static String wrapped(String first, String text) {
        return String.join(System.lineSeparator(), Sentences.wrap(first, text, COLUMNS - 1)) + System.lineSeparator();
    }
}
