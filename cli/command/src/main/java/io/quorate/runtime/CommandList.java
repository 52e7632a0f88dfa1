package io.quorate.runtime;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;

/// The text of `quorate help`. Scripts rely on each entry beginning with `quorate NAME`.
final class CommandList {
    /// These have their own main classes, which the script starts.
    private static final Map<String, String> OF_SCRIPT = Map.of(
            "shell", "Reads and changes znodes, interactively or from a script.",
            "server", "Runs one server in the foreground: quorate server zoo.cfg",
            "test-server", "Runs an ensemble for tests in any language, with faults on request.");

    /// The commands for one task.
    record Group(String title, List<Class<?>> commands, List<String> ofScript) {}

    private CommandList() {}

    static String of(List<Group> groups) {
        return groups.stream().map(CommandList::of).collect(Collectors.joining())
                + "Each command explains its options with --help.\n";
    }

    private static String of(Group group) {
        TextTable table = TextTable.forColumns(
                Help.defaultColorScheme(Ansi.OFF),
                new Column(21, 0, Column.Overflow.SPAN),
                new Column(99, 0, Column.Overflow.WRAP));
        table.indentWrappedLines = 0;
        for (Class<?> type : group.commands()) {
            Command command = type.getAnnotation(Command.class);
            table.addRowValues("quorate " + command.name(), command.description()[0]);
        }
        group.ofScript().forEach(name -> table.addRowValues("quorate " + name, OF_SCRIPT.get(name)));
        return group.title() + ":\n" + table + "\n";
    }
}
