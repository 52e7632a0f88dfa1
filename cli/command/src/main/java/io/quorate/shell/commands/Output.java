package io.quorate.shell.commands;

import io.quorate.shell.format.JsonLine;
import io.quorate.shell.format.TerminalText;
import io.quorate.shell.session.ShellSession;

/// Prints results: as text for people and scripts, as JSON for programs.
record Output(ShellSession shell) {
    void line(String text) {
        shell.out().println(shell.isTerminal() ? TerminalText.of(text) : text);
    }

    void result(String text, JsonLine.Content json) {
        if (shell.printsJson()) {
            shell.say(json);
        } else {
            line(text);
        }
    }

    /// The success of a command that prints nothing else.
    void silent(JsonLine.Content json) {
        if (shell.printsJson()) {
            shell.say(json);
        }
    }

    /// What a command has changed. The text goes to stderr, so that stdout holds results only.
    void done(String text, JsonLine.Content json) {
        if (shell.printsJson()) {
            shell.say(json);
        } else {
            note(text);
        }
    }

    void note(String text) {
        shell.err().println(TerminalText.of(text));
    }

    /// On stderr, like an error.
    void warning(String text) {
        note(shell.printsJson() ? JsonLine.line(json -> json.text("warning", text)) : text);
    }

    /// Data as stored. On a terminal control characters are shown as text, and a line end follows.
    ///
    /// @param ends whether a line end always follows, unless the shell prints raw data
    void data(byte[] data, boolean ends) {
        if (shell.isTerminal() && !shell.printsRaw()) {
            String text = TerminalText.of(data);
            shell.out().print(text.endsWith("\n") && !ends ? text : text + System.lineSeparator());
        } else {
            shell.out().write(data, 0, data.length);
            if (ends && !shell.printsRaw()) {
                shell.out().println();
            }
        }
        shell.out().flush();
    }
}
