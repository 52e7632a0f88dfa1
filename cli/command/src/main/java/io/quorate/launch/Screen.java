package io.quorate.launch;

import java.util.List;

/// The output of `up`. Thread-safe: the shutdown hook prints too.
sealed interface Screen permits LiveScreen, PlainScreen {
    /// Prints a line.
    void print(String line);

    /// Shows the current status of the servers.
    ///
    /// @param nextSteps lines about what the user can do
    void showServers(List<ServerTable.Row> rows, List<String> nextSteps);

    /// The user has pressed Enter, which moved the cursor.
    default void lineTyped() {}

    /// Removes the table, if there is one.
    default void end() {}
}
