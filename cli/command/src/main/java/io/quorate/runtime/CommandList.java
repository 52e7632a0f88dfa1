package io.quorate.runtime;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;

/// The text of `quorate help`. Scripts rely on each entry beginning with `quorate NAME`.
final class CommandList {
    private CommandList() {}

    static String of(List<Class<?>> commands) {
        TextTable table = TextTable.forColumns(
                Help.defaultColorScheme(Ansi.OFF),
                new Column(21, 0, Column.Overflow.SPAN),
                new Column(99, 0, Column.Overflow.WRAP));
        table.indentWrappedLines = 0;
        for (Class<?> type : commands) {
            Command command = type.getAnnotation(Command.class);
            table.addRowValues("quorate " + command.name(), command.description()[0]);
        }
        // These have their own main classes, which the script starts.
        table.addRowValues("quorate shell", "Reads and changes znodes, interactively or from a script.");
        table.addRowValues("quorate server", "Runs one server in the foreground: quorate server zoo.cfg");
        table.addRowValues(
                "quorate test-server", "Runs an ensemble for tests in any language, with faults on request.");
        return table + "\nEach command explains its options with --help.\n";
    }
}
